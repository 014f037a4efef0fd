package acceptance

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	helmrelease "helm.sh/helm/v3/pkg/release"
)

// helmProviderAgent matches the user agents of hashicorp/helm, which sets none for the objects of a release.
var helmProviderAgent = regexp.MustCompile(`^(terraform-provider-helm|Go-http-client/)`)

// lifeExtras are what only some lives have.
type lifeExtras struct {
	// byProvider means that a helm_release installs and upgrades the release. edited means that somebody then edits its objects.
	byProvider, edited bool
	// reinstalls means that a second installation follows the destroy.
	reinstalls bool
	// dice are for these parts, so that the others get the same draws with and without them.
	dice *rand.Rand
}

func (e lifeExtras) String() string {
	return fmt.Sprintf("by helm_release: %t, edited: %t, installed again: %t", e.byProvider, e.edited, e.reinstalls)
}

// drawExtras lets a third of the lives begin with a helm_release, and edits every other one of these. It prefers
// lives that have drawn a moved block anyway. The last third is installed again.
func drawExtras(names []string, seed uint64) map[string]lifeExtras {
	random := rand.New(rand.NewPCG(seed, 0))
	var moved, imported []string
	for _, i := range random.Perm(len(names)) {
		if _, _, moves := drawRelease(names[i], seed); moves {
			moved = append(moved, names[i])
		} else {
			imported = append(imported, names[i])
		}
	}
	extras, third := map[string]lifeExtras{}, (len(names)+2)/3
	for i, name := range slices.Concat(moved, imported) {
		extras[name] = lifeExtras{
			byProvider: i < third, edited: i < third && i%2 == 0, reinstalls: i >= len(names)-third, dice: rand.New(rand.NewPCG(seed, random.Uint64())),
		}
	}
	return extras
}

// makeHistoryWithProvider is makeHistory with the real hashicorp/helm. That has no rollback, so users run Helm's.
func (l *life) makeHistoryWithProvider() {
	l.configureHelm("helm.tf")
	l.applyRelease(0, l.first)
	switch l.past {
	case pastHealthy:
	case pastRolledBack:
		l.applyRelease(0, l.second)
		l.track() // The rollback may remove types.
		l.succeeds(l.helmRollback())
	default:
		event := map[releasePast]helmrelease.HookEvent{pastFailedEarly: helmrelease.HookPreUpgrade, pastFailedLate: helmrelease.HookPostUpgrade}[l.past]
		failing := l.withTemplate(l.second, fmt.Sprintf(failingProbe, event))
		l.expectSays(l.applyRelease(failure, failing), "pod probe-failure failed")
	}
}

func (l *life) applyRelease(exitCode int, chart string) string {
	values := ""
	if l.setup.values != "" {
		values = fmt.Sprintf("file(%q)", l.setup.values)
	}
	l.file("main.tf", fmt.Sprintf(`resource "helm_release" "web" {
  name                       = "web"
  namespace                  = "NAMESPACE"
  chart                      = %q
  values                     = [%s]
  wait                       = false
  timeout                    = 60
  disable_openapi_validation = true
}`, chart, values))
	return l.terraform(exitCode, approved...)
}

// withTemplate returns the folder of a copy of a chart with a further template.
func (l *life) withTemplate(chart, template string) string {
	copied := l.TempDir()
	l.succeeds(os.CopyFS(copied, os.DirFS(chart)))
	l.succeeds(os.WriteFile(filepath.Join(copied, "templates", "life-past.yaml"), []byte(template), 0o600))
	return copied
}

// editRelease makes the edits that old releases have. The takeover must reset them, and so end like the twin.
func (l *life) editRelease(twin, own stepResult) {
	l.troubled = true
	for _, id := range drawObject(l.dice, own, workloadKinds...) {
		if l.dice.IntN(2) == 0 {
			l.setImageBy(editor, id)
		} else {
			l.addVariable("kubectl-set", id, "SET_BY_HAND")
		}
	}
	for _, id := range drawObject(l.dice, own, "ConfigMap") {
		for _, at := range slices.Sorted(maps.Keys(own.objects[id])) {
			// A takeover keeps the live value of what is generated.
			if key, ok := strings.CutPrefix(at, ".data."); ok && own.objects[id][at] == twin.objects[id][at] {
				l.set(id, "edited", "data", key)
				break
			}
		}
	}
}

// liveAgain installs the chart as a component. The create is killed, and continues without one of its objects. Before
// the upgrade, an unknown tool edits a key that then leaves the chart, and objects lose their managedFields. The number
// of objects limits the writes before the kill.
func (l *life) liveAgain(objects int) {
	const early = "{apiVersion: v1, kind: ConfigMap, metadata: {name: probe-early, annotations: {terraform-provider-component/apply-order: '-1'}}}"
	l.troubled = true
	l.vacate()
	l.removeFile("takeover.tf")
	settings := func(data string) string { return strings.Replace(settingsWith(data), "settings", "probe-keys", 1) }
	l.configure(l.withTemplate(l.first, early+"\n---"+settings("stays: a, edited: a, leaves: a")))
	l.killCreate(4 + l.dice.IntN(objects))
	l.configure(l.withTemplate(l.first, settings("stays: a, edited: a, leaves: a")))
	l.applyStep("the resumed create")

	now := l.result()
	l.setBy(unknownManager, "ConfigMap/NAMESPACE/probe-keys", "b", "data", "edited")
	for _, id := range drawObject(l.dice, now, workloadKinds...) {
		l.setImageBy(unknownManager, id)
	}
	for _, id := range slices.Sorted(maps.Keys(now.objects)) {
		if l.dice.IntN(2) == 0 && l.exists(id) {
			l.dropManagers(id)
		}
	}
	l.configure(l.withTemplate(l.third, settings("stays: b")))
	l.applyStep("the upgrade of edited objects")

	l.track()
	l.removeFinalizers()
	l.noteWarnings("the second destroy", l.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve"))
	l.expectGone("Secret/NAMESPACE/component.web", "ConfigMap/NAMESPACE/probe-early", "ConfigMap/NAMESPACE/probe-keys")
}
