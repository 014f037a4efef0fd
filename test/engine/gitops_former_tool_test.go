package engine_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// adoptedFrom returns a story that has adopted the objects which a field manager has created.
func (r *rig) adoptedFrom(manager, former, manifests string) *story {
	r.Helper()
	for _, obj := range r.parse(former) {
		if _, err := r.client(obj).Create(r.Context(), obj, metav1.CreateOptions{FieldManager: manager}); err != nil {
			r.Fatal(err)
		}
	}
	s := r.story("c", manifests)
	s.mustApply()
	return s
}

func TestAFormerToolKeepsNoFieldOfAPod(t *testing.T) {
	t.Parallel()
	web := func(name, pod string) string {
		return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: " + name + "}, spec: {replicas: 0, selector: {matchLabels: {a: b}}, " +
			"template: {metadata: {labels: {a: b}}, spec: {" + pod + "}}}}"
	}
	const plain, own = "containers: [{name: x, image: app}]", "automountServiceAccountToken: true, "
	for name, pod := range map[string]string{
		"a variable":  "containers: [{name: x, image: app, env: [{name: DEBUG, value: all}]}]",
		"a port":      "containers: [{name: x, image: app, ports: [{containerPort: 80}]}]",
		"a probe":     "containers: [{name: x, image: app, livenessProbe: {httpGet: {port: 80}}}]",
		"a container": "containers: [{name: x, image: app}, {name: side, image: app}]",
		"a volume":    plain + ", volumes: [{name: v, configMap: {name: v}}]",
		"an account":  plain + ", serviceAccountName: admin",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.adoptedFrom("HashiCorp", web("web", own+pod), web("web", pod))
			s.write(web("web", plain))
			r.compare("", s.planWarnings())
			s.mustApply()
			r.create(web("fresh", own+plain))
			r.compare(r.field("Deployment.apps/fresh", "spec.template"), r.field("Deployment.apps/web", "spec.template"))
		})
	}
}

func TestAFormerToolAndTheFieldsThatStay(t *testing.T) {
	t.Parallel()
	keys := func(data string) string { return "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}" + data + "}" }
	const both = `{"ours":"a","theirs":"b"}`
	for name, c := range map[string]struct {
		prepare func(*story)
		want    string
	}{
		"its own key":             {func(*story) {}, `{"theirs":"b"}`},
		"ssa-merge":               {func(s *story) { s.component.Defaults.Update = component.UpdateSSAMerge }, both},
		"an ignored key":          {func(s *story) { s.component.IgnoreFields = map[string][]string{"ConfigMap/*/x": {"/data/ours"}} }, both},
		"the key of a controller": {func(s *story) { s.rig.apply("controller", keys(", data: {ours: a}")) }, both},
		"a rollback": {func(s *story) {
			s.component.OnNotReady, s.component.FailedWhen = component.NotReadyRollsBack, map[string]string{"ConfigMap/*/x": "!has(object.data.ours)"}
		}, both},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).adoptedFrom("HashiCorp", keys(", data: "+both), keys(", data: {ours: a}"))
			c.prepare(s)
			s.write(keys(", binaryData: {new: YQ==}"))
			if _, err := s.apply(); (err != nil) != (s.component.FailedWhen != nil) {
				t.Errorf("the apply ends with %v", err)
			}
			s.compare(c.want, canonical(s.field("ConfigMap/x", "data")))
		})
	}
}
