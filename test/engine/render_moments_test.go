package engine_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// clusterState is "new" in an installation, as for the members of etcd.
const clusterState = `{{ ternary "new" "existing" .Release.IsInstall }}`

// storeWithVariable returns a Deployment whose pods get a text.
func storeWithVariable(text string) string {
	return deploymentOf("store", "env: [{name: TEXT, value: '"+text+"'}]")
}

func TestWhichChangesBeginTheFirstUpgrade(t *testing.T) {
	t.Parallel()
	converts := func(condition string) string {
		return settings + "{{ if and (" + condition + ") .Values.convert }}" + notedMap("convert", "") + "{{ end }}"
	}
	setValue := func(s *story) { s.setValues(map[string]any{"convert": true}) }
	// The provider gets the inputs from the configuration, and the files from wherever they point.
	chartVersion := func(version string) map[string]any {
		return map[string]any{"source": map[string]any{"helm_chart": map[string]any{"version": version}}}
	}

	for name, c := range map[string]struct {
		template string
		change   func(*story)
		upgrades bool
	}{
		"a value adds an object that only upgrades have": {converts(".Release.IsUpgrade"), setValue, true},
		"the chart asks for the revision instead":        {converts("gt .Release.Revision 1"), setValue, true},
		"the chart refuses an upgrade with revision 1": {
			converts(".Release.IsUpgrade") + `{{ if and .Release.IsUpgrade (eq .Release.Revision 1) }}{{ fail "no" }}{{ end }}`, setValue, true,
		},
		"the value is sensitive": {converts(".Release.IsUpgrade"), func(s *story) {
			s.component.Sensitive = map[string]any{"convert": "yes-please"}
		}, true},
		"the value has changed during a suspension": {converts(".Release.IsUpgrade"), func(s *story) {
			s.component.Suspend = true
			setValue(s)
			s.mustApplyAgain()
			s.component.Suspend = false
		}, true},
		"another version of the chart adds such an object": {converts(".Release.IsUpgrade"), func(s *story) {
			s.component.Inputs = chartVersion("2")
			s.setFile("values.yaml", "convert: true")
		}, true},
		"a value has no effect, and the pods differ in any upgrade": {storeWithVariable(clusterState), setValue, true},

		"a value has no effect, and nothing differs":     {settings, setValue, false},
		"a value has no effect, and pods print revision": {storeWithVariable("{{ .Release.Revision }}"), setValue, false},
		"a value has no effect, and a name has revision": {regularJobNamed("seed-{{ .Release.Revision }}"), setValue, false},
		"a timeout changes": {storeWithVariable(clusterState), func(s *story) {
			s.component.Inputs["ready_timeout"] = "1h"
		}, false},
		"a template gets a comment": {storeWithVariable(clusterState), func(s *story) {
			s.template(storeWithVariable(clusterState) + "{{/* a comment */}}")
		}, false},
		"a referenced Secret changes a value without effect": {storeWithVariable(clusterState), func(s *story) {
			s.edit("Secret/common", `{"stringData": {"values.yaml": "region: south"}}`)
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", c.template)
			s.create("{apiVersion: v1, kind: Secret, metadata: {name: common}, stringData: {values.yaml: 'region: north'}}")
			s.component.ValuesFrom = []component.Reference{{Kind: "Secret", Namespace: s.namespace, Name: "common"}}
			s.component.Inputs = chartVersion("1")
			s.mustApply()

			c.change(s)
			s.nextProcess()
			s.compare(c.upgrades, !s.mustPlan().NothingToDo)
			s.mustApply()
			s.compare(c.upgrades, s.prior.Revision == 2)
			s.compare(strings.Contains(c.template, "convert"), s.live("ConfigMap/convert") != nil)
		})
	}
}

func TestAKilledFirstUpgradeGoesOn(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+"{{ if and .Release.IsUpgrade .Values.convert }}"+
		notedMap("convert", "")+"---\n"+annotatedMap("later", `terraform-provider-component/apply-order: "1"`, "v")+"{{ end }}")
	s.mustApply()
	before := *s.prior

	s.setValues(map[string]any{"convert": true})
	approved := s.mustPlan().Preview.Planned.Objects
	ctx, kill := context.WithCancel(t.Context())
	defer kill()
	s.wire.ended = kill
	s.wire.refuseAfter(func(q request) bool { return q.writes() && strings.Contains(q.path, "/configmaps") })
	_, err := s.execute(ctx, approved)
	s.wantError(err)
	s.wire.refuseAfter(nil)
	s.compare(true, s.live("ConfigMap/later") == nil)
	s.compare(int64(2), s.record().Revision)

	// Terraform keeps nothing of a process that was killed, but the record already has the new value.
	s.prior = &before
	s.unannounced = strings.Fields(s.place("ConfigMap/NAMESPACE/convert ConfigMap/NAMESPACE/later"))
	s.nextProcess()
	s.mustApply()
	s.mustLive("ConfigMap/convert")
	s.mustLive("ConfigMap/later")
}

// The recipe "Run a migration again" relies on this.
func TestADeletedJobOfTheInstallationRunsAgain(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", settings+"{{ if .Release.IsInstall }}"+regularJobNamed("migrate")+"{{ end }}")
	s.mustApply()

	s.remove("Job.batch/migrate")
	s.eventually("the Job is gone", func() bool { return s.live("Job.batch/migrate") == nil })
	s.compare("migrate", s.createdDuring(func() { s.mustApply() }))
}

const sameAsLastApply = "Source and inputs are those of the last apply"

func TestTheAdviceForAGuardThatRefusesItsOwnUpgrade(t *testing.T) {
	t.Parallel()
	s := newRig(t).chartStory("c", `{{ $known := dig "data" dict (lookup "v1" "ConfigMap" .Release.Namespace "members") }}
{{ range $name, $seed := ternary .Values.members dict .Release.IsUpgrade }}
{{ if not (or $seed (hasKey $known $name)) }}{{ fail "a new member needs a seed" }}{{ end }}
{{ if and $seed (hasKey $known $name) }}{{ fail "a known member cannot be seeded again" }}{{ end }}
{{ end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: members}, data: {{ toJson .Values.members }}}`)
	setMembers := func(members map[string]any) { s.setValues(map[string]any{"members": members}) }
	setMembers(map[string]any{"a": ""})
	s.mustApply()

	// If the user has just changed a value, the chart's own message is enough.
	setMembers(map[string]any{"a": "", "b": ""})
	_, err := s.plan()
	s.wantOmits(s.oneError(err, "needs a seed"), sameAsLastApply)

	setMembers(map[string]any{"a": "", "b": "a"})
	s.mustApplyAgain()
	_, err = s.plan()
	s.oneError(err, "cannot be seeded again", sameAsLastApply, "If a value was only meant for that apply, remove it.")

	setMembers(map[string]any{"a": "", "b": ""})
	s.mustApply()
}

// If the plan kept the state instead, the run would succeed while the application is gone.
func TestAGuardFailsThePlanOfAnUnchangedComponent(t *testing.T) {
	t.Parallel()
	const licence = "{apiVersion: v1, kind: Secret, metadata: {name: licence}}"
	s := newRig(t).chartStory("c", settings+
		`{{ if not (lookup "v1" "Secret" .Release.Namespace "licence") }}{{ fail "the licence is missing" }}{{ end }}`)
	s.create(licence)
	s.mustApply()

	s.remove("Secret/licence")
	s.remove("ConfigMap/settings")
	s.nextProcess()
	s.wantRefused("the licence is missing")

	s.create(licence)
	s.nextProcess()
	s.mustApply()
	s.mustLive("ConfigMap/settings")
}

func TestTheAdviceForAnInstallationThatIsReadyLate(t *testing.T) {
	t.Parallel()
	const notOver = "The installation is not over"
	chart := gated(notedMap("members", clusterState+"-{{ .Values.members }}"), 1) +
		"\n---\n" + annotatedMap("later", `terraform-provider-component/apply-order: "10"`, "v") +
		hookJob("setup", "post-install", "") + hookJob("migrate", "pre-upgrade", "")

	for name, c := range map[string]struct {
		followsAdvice bool
		created, note string
	}{
		"after one more apply, a change is an upgrade": {true, "migrate", "existing-3"},
		"without it, a change is another installation": {false, "later setup", "new-3"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", chart)
			s.setValues(map[string]any{"members": "1"})
			s.component.OnNotReady = component.NotReadyIsWarning
			s.component.ReadyTimeout = time.Second
			var said string
			s.eventually("an apply gets as far as the gate", func() bool {
				result, err := s.apply()
				said = text(result.Warnings)
				return err == nil && s.live("ConfigMap/gate") != nil
			})
			s.wantSays(said, notOver, "apply once before you change the component")

			s.component.ReadyTimeout = patience
			s.editAs("gatekeeper", "ConfigMap/gate", `{"data": {"answer": "1"}}`)
			if c.followsAdvice {
				// The installation still gets its remaining waves and hooks.
				s.compare("later setup", s.createdDuring(func() { s.mustApply() }))
			}

			s.setValues(map[string]any{"members": "3"})
			s.compare(c.created, s.createdDuring(func() { s.mustApply() }))
			s.compare(c.note, s.mustLive("ConfigMap/members").GetAnnotations()["test/note"])
		})
	}
}
