package engine_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestEditsDuringTheWait(t *testing.T) {
	t.Parallel()
	const respelled = "spec: {cpu: '1', paused: null, weight: null, tolerate: null}"
	for name, c := range map[string]struct{ id, byOperator, byHand, warning string }{
		"a controller respells":         {"Blob.GROUP", respelled, "{}", ""},
		"a removal beside a controller": {"Blob.GROUP", respelled, "spec: {image: null}", ".spec.image\n"},
		"a removed empty map":           {"Blob.GROUP", "{}", "spec: {tolerate: null}", ".spec.tolerate\n"},
		"ignored and added fields":      {"Blob.GROUP", "{}", "spec: {size: 2, more: 1, tolerate: {all: true}}", ""},
		"a secret":                      {"Secret", "{}", "data: {k: dHdv}", ".data.k (by kubectl-edit)\n"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.blobStory("{}")
			s.component.IgnoreFields = component.FieldPaths{"Blob.*/*/x": {"/spec/size"}}
			s.write(gated(blobWith("{cpu: 1000m, paused: false, weight: 0, tolerate: {}, image: web, size: 1}")+
				"\n---\n{apiVersion: v1, kind: Secret, metadata: {name: x}, data: {k: b25l}}", 1))
			r.duringWait("1", func() {
				r.editAs("operator", c.id+"/x", r.asJSON(c.byOperator))
				r.edit(c.id+"/x", r.asJSON(c.byHand))
			})
			result, err := s.apply()
			r.must(err)
			want := ""
			if c.warning != "" {
				want = r.place("1 object of component NAMESPACE/c was edited during the apply\n " + c.id + "/NAMESPACE/x: " + c.warning)
			}
			said, _, _ := strings.Cut(text(result.Warnings), " These fields")
			r.compare(want, said)
			r.compare(want == "", s.mustPlan().NothingToDo)
		})
	}
}

func TestEditsAroundAFailedApplyAreDrift(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", gated(twoMaps+"\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: large}, data: {k: '"+longText+"'}}", 1))
	s.withinReapplyInterval()
	r.duringWait("failed", func() { r.edit("ConfigMap/large", `{"data": {"k": "by hand"}}`) })
	_, err := s.apply()
	r.wantError(err, "ConfigMap/NAMESPACE/gate")
	r.compare(1, len(s.drift("ConfigMap/NAMESPACE/large")))

	// The apply that finishes the work does not write this object again.
	r.editAs("gatekeeper", "ConfigMap/gate", `{"data": {"answer": "1"}}`)
	approved := s.mustPlan().Preview.Planned.Objects
	r.edit("ConfigMap/two", `{"data": {"k": "by hand"}}`)
	_, err = s.execute(t.Context(), approved)
	r.must(err)
	r.compare([]string{`.data.k: "1" -> "by hand"`}, s.drift("ConfigMap/NAMESPACE/two"))
}

func TestAToolMayRespellOnlyWhatItOperates(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		writer, reporter string
		settles          bool
	}{
		{"helm-controller", "helm-controller", true},
		{"helm-controller", "operator", false},
		{"kubectl-edit", "kubectl-edit", false},
	} {
		t.Run(c.writer+" beside "+c.reporter, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(strings.Replace(typedWidgets, "storage: true,", "storage: true, subresources: {status: {}},", 1))
			blob := blobWith("{interval: 5m, suspend: false, retries: 0}")
			r.parse(blob) // waits until the type is served
			s := r.story("c", gated(blob, 1))
			r.duringWait("1", func() {
				r.editAs(c.writer, "Blob.GROUP/x", r.asJSON("spec: {interval: 5m0s, suspend: null, retries: null}"))
				live := r.mustLive("Blob.GROUP/x")
				live.Object["status"] = map[string]any{"seen": true}
				_, err := r.client(live).UpdateStatus(t.Context(), live, metav1.UpdateOptions{FieldManager: c.reporter})
				r.must(err)
			})
			_, err := s.apply()
			r.must(err)
			r.compare(c.settles, s.mustPlan().NothingToDo)
		})
	}
}

func TestTheEditOfAHookStaysIfItIsIgnored(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.chartStory("c", strings.Replace(gated(twoMaps, 1), `terraform-provider-component/apply-order: "9"`, "helm.sh/hook: post-install", 1))
	r.duringWait("1", func() { r.editAs("kubectl-patch", "ConfigMap/two", `{"data": {"k": "by the hook"}}`) })
	result, err := s.apply()
	r.must(err)
	r.offeredIn(text(result.Warnings), "ignore_fields. Do that if a hook")
	r.compare(false, s.mustPlan().NothingToDo)

	s.component.IgnoreFields = component.FieldPaths{"ConfigMap/*/two": {"/data/k"}}
	s.mustApply()
	r.compare("by the hook", r.field("ConfigMap/two", "data.k"))
}

func TestAnEntryInAnEmptyMapIsOnlyAnEditOfASelector(t *testing.T) {
	t.Parallel()
	const id = "NetworkPolicy.networking.k8s.io/x"
	for patch, edited := range map[string]bool{"metadata: {annotations: {a: b}}": false, "spec: {podSelector: {matchLabels: {a: b}}}": true} {
		t.Run(patch, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", gated("{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: x, annotations: {}}, spec: {podSelector: {}}}", 1))
			r.duringWait("1", func() { r.edit(id, r.asJSON(patch)) })
			result, err := s.apply()
			r.must(err)
			r.compare(edited, strings.Contains(text(result.Warnings), "edited during the apply"))
			r.compare(edited, !s.mustPlan().NothingToDo)
		})
	}
}

// Charts print "annotations: {}". The controller of a Deployment counts its revisions there.
func TestAnAdditionToAnEmptyMapIsNoEdit(t *testing.T) {
	t.Parallel()
	const id = "Deployment.apps/web"
	for name, past := range map[string]string{"healthy": "{}", "without managedFields": `{"metadata": {"managedFields": [{}]}}`} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			web := strings.Replace(everydayWeb, "{name: web}", "{name: web, annotations: {}}", 1)
			s := newRig(t).story("c", web)
			s.mustApply()
			s.editAs("backup-tool", id, past)
			s.write(strings.Replace(web, "web:1", "web:2", 1))
			s.compare("", text(s.mustApply().Warnings))
		})
	}
}
