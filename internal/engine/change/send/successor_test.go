package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
)

func TestFieldsOfASuccessorReturnToTheirManagers(t *testing.T) {
	type entries = fieldmanager.Owners
	manages := func(manager string, names ...string) fieldmanager.Owner {
		set := fieldpath.NewSet()
		for _, name := range names {
			set.Insert(fieldpath.MakePathOrDie("spec", name))
		}
		return fieldmanager.Owner{Entry: fieldmanager.Entry{Manager: manager}}.With(set)
	}
	former := entries{manages("ours", "a", "b"), manages("autoscaler", "replicas")}
	for name, test := range map[string]struct{ live, want entries }{
		"nobody has written since the create": {entries{manages(successorManager, "a", "b", "replicas", "default")}, former},
		"a changed field stays with its new manager": {
			entries{manages(successorManager, "a", "b"), manages("kubectl", "replicas")},
			entries{manages("kubectl", "replicas"), manages("ours", "a", "b")},
		},
		"a field that was applied unchanged is shared": {
			entries{manages(successorManager, "a", "b", "replicas"), manages("other", "a")},
			append(entries{manages("other", "a")}, former...),
		},
		"a former manager keeps its new fields": {
			entries{manages(successorManager, "a", "b", "replicas"), manages("autoscaler", "c")},
			entries{manages("autoscaler", "c", "replicas"), manages("ours", "a", "b")},
		},
	} {
		got, err := returnedManagers(former, test.live)
		if diff := cmp.Diff(test.want.Entries(), got.Entries()); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
