package safeguard

import (
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhichKeptSecretsGoWithTheirNamespace(t *testing.T) {
	const keptAt = 10
	write := func(manager string, second int64) metav1.ManagedFieldsEntry {
		return metav1.ManagedFieldsEntry{Manager: manager, Time: new(metav1.NewTime(time.Unix(second, 0)))}
	}
	by := func(manager string, second int64) func(*metav1.ObjectMeta) {
		return func(meta *metav1.ObjectMeta) { meta.ManagedFields = append(meta.ManagedFields, write(manager, second)) }
	}
	annotated := func(policy string) func(*metav1.ObjectMeta) {
		return func(meta *metav1.ObjectMeta) { meta.Annotations["example.com/delete-policy"] = policy }
	}
	withoutTime := func(meta *metav1.ObjectMeta) { meta.ManagedFields[0] = metav1.ManagedFieldsEntry{Manager: "kubectl"} }
	untouched := func(*metav1.ObjectMeta) {}

	leftByAnother := func(meta *metav1.ObjectMeta) {
		for key := range meta.Annotations {
			meta.Annotations[key] += "-another"
		}
	}

	for name, test := range map[string]struct {
		kind   string
		change func(*metav1.ObjectMeta)
		want   outcome
	}{
		"nobody has touched it":               {"Secret", untouched, namedLoss},
		"kubectl has rotated it before":       {"Secret", by("kubectl-edit", keptAt-1), namedLoss},
		"Helm has installed it":               {"Secret", by("helm", 0), namedLoss},
		"a controller has written it since":   {"Secret", by("reflector", keptAt+1), namedLoss},
		"its policy allows the deletion":      {"Secret", annotated("delete"), namedLoss},
		"kubectl has written it since":        {"Secret", by("kubectl-edit", keptAt+1), blocks},
		"kubectl has written it in that time": {"Secret", by("kubectl-edit", keptAt), blocks},
		"Argo CD has written it since":        {"Secret", by("argocd-controller", keptAt+1), blocks},
		"Flux has written it since":           {"Secret", by("kustomize-controller", keptAt+1), blocks},
		"somebody has marked it to keep":      {"Secret", annotated("orphan"), blocks},
		"the time of a write is not known":    {"Secret", withoutTime, blocks},
		"it has lost its field managers":      {"Secret", func(meta *metav1.ObjectMeta) { meta.ManagedFields = nil }, blocks},
		"the user has orphaned it":            {"Secret", func(meta *metav1.ObjectMeta) { meta.Annotations = nil }, blocks},
		"a replacement has orphaned it":       {"Secret", func(meta *metav1.ObjectMeta) { meta.Annotations["example.com/adopted"] = "true" }, blocks},
		"it is a PVC":                         {"PersistentVolumeClaim", untouched, blocks},
		"it is of another kind":               {"Service", untouched, blocks},
		"another component has left it":       {"Secret", leftByAnother, namedLoss},

		"pods have required a ConfigMap":      {"ConfigMap", untouched, namedLoss},
		"or a ServiceAccount":                 {"ServiceAccount", untouched, namedLoss},
		"kubectl has written the ConfigMap":   {"ConfigMap", by("kubectl-edit", keptAt+1), blocks},
		"another component has left that one": {"ConfigMap", leftByAnother, blocks},
	} {
		t.Run(name, func(t *testing.T) {
			s := session.New(session.Options{AnnotationPrefix: "example.com", FieldManager: "ours"})
			owner := component.NewOwner("id", "n", "c")
			g := NewSafeguard(s, &session.Peers{}, owner, component.Component{}, nil)
			key, value := s.OwnerLabels().DisownedAnnotation(owner, component.Owner{})
			meta := metav1.ObjectMeta{
				Namespace:     "n",
				Name:          "login",
				Annotations:   map[string]string{key: value},
				ManagedFields: []metav1.ManagedFieldsEntry{write("ours", 1), write("ours", keptAt)},
			}
			test.change(&meta)

			o, err := g.occupantOf(t.Context(), object.ID{Kind: test.kind}.GroupKind(), meta)
			if err != nil {
				t.Fatal(err)
			}
			if got := g.newRule(nil).judge(inNamespace, o); got != test.want {
				t.Errorf("got %s, want %s", got, test.want)
			}
		})
	}
}

func TestWhatAPruneHasLeftForArgoCD(t *testing.T) {
	const options = " annotation:argocd.argoproj.io/sync-options="
	const left = " released:c" + options + "Prune=false"
	for name, c := range map[string]struct {
		scene string
		want  outcome
	}{
		"a ConfigMap":                    {"ConfigMap/n/a" + left, namedLoss},
		"a Service":                      {"Service/n/a" + left, namedLoss},
		"a PVC":                          {pvc + left, blocks},
		"a StatefulSet":                  {"StatefulSet.apps/n/a" + left, blocks},
		"a custom resource":              {"Db.x.io/n/a" + left, blocks},
		"it also has Delete=false":       {"ConfigMap/n/a" + left + ",Delete=false", blocks},
		"it also has a delete policy":    {"Service/n/a" + left + " annotation:example.com/delete-policy=orphan", blocks},
		"somebody has edited it":         {"Service/n/a" + left + " by:kubectl-edit", blocks},
		"another component has left it":  {"Service/n/a released:other" + options + "Prune=false", blocks},
		"a prune deletes the Namespace":  {"ConfigMap/n/a" + left + " pruned", blocks},
		"no component has ever owned it": {"ConfigMap/n/a by:kubectl" + options + "Prune=false", blocks},
	} {
		if got := judgeScene(t, inNamespace, c.scene); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}
