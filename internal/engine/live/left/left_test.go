package left

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestTheCommandAsksForNoMoreThanItsObjects(t *testing.T) {
	for want, keys := range map[string][]string{
		"persistentvolumeclaim,secret -n shop": {"Secret/shop/db", "PersistentVolumeClaim/shop/a", "PersistentVolumeClaim/shop/b"},
		"db.example.org,secret -A":             {"Secret/shop/db", "Db.example.org/other/db"},
		"namespace":                            {"Namespace/shop"},
		"namespace,secret -n shop":             {"Namespace/other", "Secret/shop/db"},
	} {
		var ids []object.ID
		for _, key := range keys {
			ids = append(ids, testinput.ID(key))
		}
		if got := Command("a=b", ids); got != "kubectl get "+want+" -l a=b" {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
}

func TestTheNameOfTheFormerOwner(t *testing.T) {
	labels := component.OwnerLabels{Prefix: "example.com"}
	owner := component.NewOwner("cluster", "shop", "my-db")
	former := component.NewOwner("cluster", "shop", "old")
	released := func(by, successor component.Owner) map[string]string {
		key, value := labels.DisownedAnnotation(by, successor)
		return map[string]string{key: value}
	}
	helm := map[string]string{"meta.helm.sh/release-name": "my-db", "meta.helm.sh/release-namespace": "shop"}

	for name, c := range map[string]struct {
		id                  string
		labels, annotations map[string]string
		isKnown             bool
	}{
		"it has released the object":     {"Secret/other/x", nil, released(owner, component.Owner{}), true},
		"its predecessor has":            {"Secret/other/x", nil, released(former, owner), true},
		"another component has":          {"Secret/other/x", nil, released(former, component.Owner{}), false},
		"Helm's annotations name it":     {"PersistentVolume/x", nil, helm, true},
		"a label names it":               {"Secret/shop/x", map[string]string{"app": "my-db"}, nil, true},
		"the object's name begins so":    {"Secret/shop/my-db-login", nil, nil, true},
		"the hash refutes a likely name": {"Secret/shop/web", map[string]string{"app": "web"}, nil, false},
	} {
		metadata := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Labels: c.labels, Annotations: c.annotations}}
		got := NameOfOwner(labels, "cluster", owner.Hash, []Object{{testinput.ID(c.id), metadata}})
		if want := map[bool]string{true: "shop/my-db"}[c.isKnown]; got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
