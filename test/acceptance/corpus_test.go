package acceptance

import (
	"fmt"
	"hash/crc32"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// sampledLives are the charts and values of the short run. They stay in their namespace, so they can use the shared cluster.
var sampledLives = map[string]string{"podinfo": "prod", "bitnami-postgresql": "default"}

// Each public chart has a whole life. Helm installs it, and a seed draws its history. Then come a takeover, an upgrade,
// edits by hand and a destroy. The oracle is a twin that stays with Helm, and lives first under the same name.
// After each step, both have run the same hooks and have the same objects. A third of the lives begin with a
// helm_release. Another third go on with a second installation, which has a troubled past and only the judge as its oracle.
// In the long run, each life also draws a circumstance.
//
// A comment with "Difference" marks each exception, which the guides state. COMPONENT_TEST_SEED repeats a run.
func TestAccHelmReleaseOfTheCorpus(t *testing.T) {
	testneed.Slow(t)
	acceptance(t)
	charts, seeds := corpusSetups(t), testneed.Seeds(2, 1)
	seed, names := seeds[len(seeds)-1], slices.Sorted(maps.Keys(sampledLives))
	if testneed.IsLong() {
		names = slices.Sorted(maps.Keys(charts))
	}
	pool, report, extras := clusterPool{owner: t, idle: make(chan string, len(names))}, newLivesReport(), drawExtras(names, seed)
	t.Cleanup(func() { report.log(t) })
	for _, name := range names {
		t.Run(name, func(t *testing.T) {
			l, setups := drawLife(newStory(t, "corpus"), name, seed, extras[name], report), charts[name]
			t.Cleanup(func() { report.add(name, l.circumstances[0], t.Failed()) })
			if l.alone {
				l.circumstances = drawCircumstances(name, seed)
				l.story = l.at(pool.borrow(t))
				l.provider(`config_path = "KUBECONFIG"`)
				defer func() {
					l.vacate()
					l.removeAll(l.prepared)
					pool.idle <- l.kubeconfig
				}()
			} else {
				setups = slices.DeleteFunc(setups, func(setup corpusSetup) bool { return setup.variant != sampledLives[name] })
			}
			l.live(fullestFirst(setups))
		})
	}
}

// releasePast is what has happened to a release between its installation and its takeover.
type releasePast string

const (
	pastHealthy     releasePast = "healthy"
	pastFailedEarly releasePast = "an upgrade failed before its rollout"
	pastFailedLate  releasePast = "an upgrade failed after its rollout"
	pastRolledBack  releasePast = "rolled back"
)

func (p releasePast) hasFailed() bool { return p == pastFailedEarly || p == pastFailedLate }

// life is the story of one chart.
type life struct {
	*story
	name   string
	report *livesReport
	seed   uint64
	random *rand.Rand
	past   releasePast
	// moved means that the takeover begins with a helm_release instead of an import.
	moved bool
	lifeExtras
	// alone means that no other test uses the cluster.
	alone bool
	// waits means that the component waits for its workloads.
	waits bool

	// circumstances begins with that of the life. A second one is for a chart that Helm cannot install under the first.
	circumstances []circumstance
	needs         footprint
	// helmUser is Helm's kubeconfig.
	helmUser string

	setup corpusSetup
	// first, second and third are the folders of the chart's versions. Only the history upgrades to the second.
	first, second, third string
	// definitions are those in the folders crds.
	definitions []*unstructured.Unstructured

	audit *testcluster.Audit
	// tracked are the objects of the release, and prepared those that it needs, by ID.
	tracked, prepared map[string]trackedObject
	// hooks has "KIND/NAME" for each hook that Helm has rendered.
	hooks map[string]bool
	// servesAPI means that the chart has an APIService.
	servesAPI bool
	// warned is the text of all warnings so far.
	warned string
	// troubled means that the current step follows a past about which its plan should warn.
	troubled bool
}

func drawLife(s *story, name string, seed uint64, extras lifeExtras, report *livesReport) *life {
	random, past, moved := drawRelease(name, seed)
	return &life{
		story: s, name: name, report: report, random: random, past: past, moved: moved || extras.byProvider, lifeExtras: extras,
		alone: testneed.IsLong(), tracked: map[string]trackedObject{}, prepared: map[string]trackedObject{}, hooks: map[string]bool{},
		circumstances: []circumstance{clusterAdmin}, seed: seed,
	}
}

// drawRelease makes the first draws of a life. Keep their order, so that the warnings for a seed can be compared between commits.
func drawRelease(name string, seed uint64) (random *rand.Rand, past releasePast, moved bool) {
	random = rand.New(rand.NewPCG(seed, uint64(crc32.ChecksumIEEE([]byte(name)))))
	pasts := []releasePast{pastHealthy, pastHealthy, pastFailedEarly, pastFailedLate, pastRolledBack, pastRolledBack}
	past = pasts[random.IntN(len(pasts))]
	return random, past, random.IntN(2) == 0
}

// live uses the first setup with which Helm itself gets through the life.
func (l *life) live(setups []corpusSetup) {
	l.Logf("seed %d: %s, moved: %v, %s", l.seed, l.past, l.moved, l.lifeExtras)
	l.audit = testcluster.OpenAudit(l.T, l.kubeconfig)
	l.makeNamespace()
	l.eventually("pods can be created", func() bool { return l.exists("ServiceAccount/NAMESPACE/default") })
	for _, setup := range setups {
		l.setup, l.definitions = setup, l.folderDefinitions(setup.chart)
		l.first, l.second, l.third = l.copyOfChart(setup.first, ""), l.copyOfChart(setup.chart, "998.0.0"), l.copyOfChart(setup.chart, "999.0.0")
		if l.alone {
			l.prepare()
		}
		twin, err := l.liveTwin()
		if err == nil {
			l.Logf("Helm gets through with %s; circumstance: %s", setup, l.circumstances[0])
			l.withComponent(twin)
			// A takeover creates few objects, so it does not show that a tenant can install the chart.
			if l.reinstalls || l.circumstances[0] == namespaceAdmin {
				l.liveAgain(len(twin.history.objects))
			}
			return
		}
		l.Logf("Helm fails with %s: %v", setup, err)
		l.removeAll(l.prepared)
	}
	l.Fatal("Helm fails with all values")
}

// makeHistory installs the release, and gives it its past.
func (l *life) makeHistory() error {
	if err := l.helmInstall(); err != nil || l.past == pastHealthy {
		return err
	}
	if l.past == pastFailedEarly {
		return l.helmUpgradeFails(helmrelease.HookPreUpgrade)
	}
	if l.past == pastFailedLate {
		return l.helmUpgradeFails(helmrelease.HookPostUpgrade)
	}
	if err := l.helmUpgrade(l.loadChart(l.second)); err != nil {
		return err
	}
	l.track() // The rollback may remove types.
	return l.helmRollback()
}

// twinResults are the results of the steps with Helm.
type twinResults struct{ history, takeover, upgrade, destroy stepResult }

// withHelm is the life of the twin. In place of the takeover, it repeats a failed upgrade, or else does nothing.
func (l *life) withHelm() (twin twinResults, err error) {
	if err := l.makeHistory(); err != nil {
		return twin, err
	}
	twin.history = l.result()
	twin.takeover.objects = twin.history.objects
	if l.past.hasFailed() {
		if err := l.helmUpgrade(l.loadChart(l.second)); err != nil {
			return twin, err
		}
		twin.takeover = l.result()
	}
	if err := l.helmUpgrade(l.loadChart(l.third)); err != nil {
		return twin, err
	}
	twin.upgrade = l.result()
	l.removeFinalizers()
	err = l.helmUninstall()
	twin.destroy = l.result()
	return twin, err
}

func (l *life) withComponent(twin twinResults) {
	if l.byProvider {
		l.makeHistoryWithProvider()
	} else {
		l.succeeds(l.makeHistory())
	}
	released := l.result()
	random := exceptRandom(twin.history, released)

	if l.edited {
		l.editRelease(twin.history, released)
	}
	l.takeOver()
	l.troubled = false
	l.expectResult("the takeover", twin.takeover, l.resultOfApply(), random)
	if left := l.releases(); left > 0 {
		l.Errorf("%d records of Helm are left", left)
	}

	l.configure(l.third)
	l.applyStep("the upgrade")
	upgraded := l.resultOfApply()
	l.expectResult("the upgrade", twin.upgrade, upgraded, random)

	// Difference: repairing drift is no upgrade, and runs no hook. So it must restore the result of the last step.
	deleted := l.editByHand(upgraded)
	l.applyStep("the repair")
	l.expectResult("the repair", stepResult{created: deleted, objects: upgraded.objects}, l.resultOfApply(), exactly)

	l.removeFinalizers()
	said := l.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	l.noteWarnings("the destroy", said)
	wanted := twin.destroy.withoutHookObjects()
	left := l.result().withoutKeptPasswords(said, wanted).withoutDataOfRelease(said, twin)
	l.expectResult("the destroy", wanted, left, random)
	l.expectGone("Secret/NAMESPACE/component.web")
}

func (l *life) takeOver() {
	if l.moved {
		if !l.byProvider {
			l.helmRelease()
			l.terraform(0, "import", "-no-color", "-input=false", "helm_release.web", l.namespace+"/web")
		}
		l.removeFile("helm.tf")
		l.file("takeover.tf", movedRelease)
	} else {
		l.file("takeover.tf", "import {\n  to = component.web\n  id = \"helm:NAMESPACE/web\"\n}\n")
	}
	if l.past.hasFailed() {
		l.configure(l.second)
	} else {
		l.configure(l.first)
	}
	l.under(l.circumstances[0], l.seed+uint64(crc32.ChecksumIEEE([]byte(l.name))), l.needs)
	l.applyStep("the takeover")
}

// configure writes the component. Like the twin, a public chart does not wait for workloads: the cluster has one node and no operators.
func (l *life) configure(chart string) {
	settings := []string{`ready_timeout = "2m"`}
	if !l.waits {
		settings = append(settings, `wait = "Applied"`)
	}
	if l.setup.values != "" {
		settings = append(settings, fmt.Sprintf("values = [file(%q)]", l.setup.values))
	}
	for _, o := range l.tracked {
		l.servesAPI = l.servesAPI || o.kind == "APIService"
	}
	if l.servesAPI {
		// Simulated pods serve no API.
		settings = append(settings, `ready_when = { "APIService.apiregistration.k8s.io/*" = "true" }`)
	}
	l.file("main.tf", webComponent(fmt.Sprintf("source = { helm_chart = { path = %q } }", chart), settings...))
}

// applyStep applies the configuration. It must write what the plan has announced, and leave nothing to do.
// Only an error of the apply ends the life.
func (l *life) applyStep(step string) {
	l.Helper()
	audit, before := testcluster.OpenAudit(l.T, l.kubeconfig), l.changes()["component.web"]
	config := l.configObjects()
	said := l.terraform(0, approved...)
	l.Cleanup(func() {
		if l.Failed() {
			l.Logf("%s has printed:\n%.20000s", step, said)
		}
	})
	l.noteWarnings(step, said)
	after := l.changes()["component.web"]
	announced := testcluster.Announced(before.Changes, after.Changes, before.Objects, after.Objects)
	audit.ExpectAnnounced(l.T, before.Changes, announced, changedInEmptyFields(before, after)...)
	l.expectKeptUnchanged(step, config, after)
	next := l.runAsSet("plan", "-no-color", "-input=false", "-detailed-exitcode")
	if next.ExitCode != nothingToDo {
		l.Errorf("the plan after %s is not empty:\n%s%s", step, next.Stdout, next.Stderr)
	}
	l.noteWarnings("the plan after "+step, strippedOfOverrides(next.Stdout))
}

// editByHand changes an image and an entry of a ConfigMap, and deletes an object, as far as the chart has them.
// It returns what it has deleted.
func (l *life) editByHand(now stepResult) (deleted []string) {
	for _, id := range drawObject(l.random, now, workloadKinds...) {
		l.setImageBy(editor, id)
	}
	for _, id := range drawObject(l.random, now, "ConfigMap") {
		for _, at := range slices.Sorted(maps.Keys(now.objects[id])) {
			if key, ok := strings.CutPrefix(at, ".data."); ok {
				l.set(id, "edited", "data", key)
				break
			}
		}
	}
	deleted = drawObject(l.random, now, "Role", "RoleBinding", "ClusterRoleBinding", "NetworkPolicy", "PodDisruptionBudget", "Ingress", "ServiceMonitor")
	for _, id := range deleted {
		l.delete(id)
	}
	return deleted
}

var workloadKinds = []string{"Deployment", "StatefulSet", "DaemonSet"}

// drawObject returns at most one object of these kinds. It is neither a hook nor immutable.
func drawObject(random *rand.Rand, now stepResult, kinds ...string) []string {
	ids := slices.DeleteFunc(slices.Sorted(maps.Keys(now.objects)), func(id string) bool {
		fields := now.objects[id]
		return !slices.Contains(kinds, fields[".kind"]) || fields[".metadata.annotations.helm.sh/hook"] != "" || fields[".immutable"] == "true"
	})
	if len(ids) == 0 {
		return nil
	}
	return []string{ids[random.IntN(len(ids))]}
}
