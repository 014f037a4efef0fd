package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestOverwrittenMarksKeepTheOwner(t *testing.T) {
	t.Parallel()
	withEachOverwrite(t, func(r *rig, overwrite func(string)) {
		s := r.story("c", serverSecret).withinReapplyInterval()
		s.mustApply()
		overwrite("Secret/server")
		before := r.versions("Secret/server")
		s.wantNothingToDo()
		reports, err := r.engine.Overview(r.Context(), r.namespace, time.Hour)
		if err != nil {
			r.Fatal(err)
		}
		r.compare(health.Healthy, reports[0].Health)
		s.write(serverSecret + slowMap)
		s.mustApply()
		r.compare(before, r.versions("Secret/server"))

		r.edit("Secret/server", `{"stringData": {"k": "edited"}}`)
		r.compare(1, len(s.drift("Secret/NAMESPACE/server")))
		s.mustApply()
		r.compare("b25l", r.field("Secret/server", "data.k"))

		overwrite("Secret/server")
		overwrite("ConfigMap/slow")
		s.write(serverSecret)
		s.mustApply()
		r.compare(true, r.live("ConfigMap/slow") == nil)

		r.editAs("controller", "Secret/server", `{"metadata": {"finalizers": ["example.com/hold"]}}`)
		r.wire.onceBefore(watchesByName("server"), func() { r.editAs("controller", "Secret/server", `{"metadata": {"finalizers": null}}`) })
		s.mustDestroy()
		r.compare(true, r.live("Secret/server") == nil)
	})
}

func watchesByName(name string) func(request) bool {
	return func(q request) bool {
		return strings.Contains(q.query, "watch=true") && strings.Contains(q.query, "name%3D"+name)
	}
}

// Like a record of format 12, the inventory in private state has no UIDs.
func TestOverwrittenMarksWithoutARecordedUID(t *testing.T) {
	t.Parallel()
	withEachOverwrite(t, func(r *rig, overwrite func(string)) {
		s := r.story("c", serverSecret)
		s.mustApply()
		overwrite("Secret/server")
		r.remove("Secret/" + record.SecretName("c"))
		r.compare(0, len(s.drift("Secret/NAMESPACE/server")))
		s.unannounced = []string{r.place("Secret/NAMESPACE/server")}
		s.mustApply()
		r.compare(false, s.record().Inventory[0].Adopted)
	})
}

func TestOverwrittenMarksDuringAnApply(t *testing.T) {
	t.Parallel()
	withEachOverwrite(t, func(r *rig, overwrite func(string)) {
		s := r.story("c", serverSecret+slowMap)
		s.component.OnNotReady = component.NotReadyRollsBack
		s.component.ReadyWhen = map[string]string{"ConfigMap/*/slow": "object.data.k == 'ready'"}
		s.component.FailedWhen = map[string]string{"ConfigMap/*/bad": "true"}
		r.wire.onceBefore(func(q request) bool {
			return strings.Contains(q.query, "watch=true") && strings.HasSuffix(q.path, "configmaps")
		}, func() {
			overwrite("ConfigMap/slow")
			r.editAs("controller", "ConfigMap/slow", `{"data": {"k": "ready"}}`)
		})
		s.mustApply()

		overwrite("Secret/server")
		s.write(strings.Replace(serverSecret, "one", "two", 1) + slowMap +
			"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: bad, annotations: {terraform-provider-component/apply-order: '1'}}}")
		r.wire.onceBefore(writesTo("configmaps/bad"), func() { overwrite("Secret/server") })
		_, err := s.apply()
		r.wantError(err, "was rolled back")
		r.compare("b25l", r.field("Secret/server", "data.k"))
	})
}

func TestOverwrittenMarksOnASecretThatAChartLooksUp(t *testing.T) {
	t.Parallel()
	withEachOverwrite(t, func(r *rig, overwrite func(string)) {
		s := r.story("c", "")
		s.component.Source = source.Files{
			"Chart.yaml": "{apiVersion: v2, name: c, version: 1.0.0}",
			"templates/all.yaml": `{{ $k := dig "data" "k" (randAlphaNum 12 | b64enc) (lookup "v1" "Secret" .Release.Namespace "server") }}
{apiVersion: v1, kind: Secret, metadata: {name: server}, data: {k: {{ quote $k }} }}`,
		}
		s.mustApply()
		overwrite("Secret/server")
		s.wantNothingToDo()
	})
}

func TestOverwrittenMarksOfTheSameComponent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", serverSecret+loginMap)
	s.component.Defaults.Update = component.UpdateRecreate
	s.mustApply()
	r.copyMarks("Secret/server")
	before := r.versions("Secret/server")
	s.write(serverSecret + loginMap + slowMap)
	s.mustApply()
	r.compare(before, r.versions("Secret/server"))
}

func TestOtherChangesOfMarksReleaseAnObject(t *testing.T) {
	t.Parallel()
	const id = "Secret/server"
	takeOver := func(r *rig, manager string) {
		other := r.story("other", serverSecret)
		other.engine = r.newEngine(engine.Options{Settings: session.Options{FieldManager: manager}}, nil)
		other.component.Defaults.Adoption = component.AdoptAlways
		other.mustApply()
	}
	for name, change := range map[string]func(*rig){
		"a controller only removes them":  func(r *rig) { r.editAs("controller", id, noMarks) },
		"a person copies them":            func(r *rig) { r.copyMarksAs("Mozilla", id) },
		"Flux overwrites them":            func(r *rig) { r.copyMarksAs("kustomize-controller", id) },
		"a person sets the controller":    func(r *rig) { r.edit(id, noMarks); r.control("kubectl-edit", id, "") },
		"a person removes the label":      func(r *rig) { r.control("controller", id, ""); r.edit(id, `{"metadata": {"labels": null}}`) },
		"Argo CD deploys it":              func(r *rig) { r.seal(id); r.editAs("argocd-controller", id, `{"stringData": {"a": "b"}}`) },
		"it is replaced":                  func(r *rig) { r.remove(id); r.create(serverSecret); r.seal(id) },
		"another field_manager adopts it": func(r *rig) { takeOver(r, "platform") },
		"a controller hides an adoption":  func(r *rig) { takeOver(r, ""); r.seal(id) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.story("login", loginMap).mustApply()
			s := r.story("c", serverSecret)
			s.mustApply()
			change(r)
			before := r.versions(id)
			s.mustDestroy()
			r.compare(before, r.versions(id))
		})
	}
}
