package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestControllersShareWhatTheyHaveExtended(t *testing.T) {
	type entries = []metav1.ManagedFieldsEntry
	s := session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}})
	ours, controller := managing(session.DefaultFieldManager, "list"), managing("operator", "list")
	for name, c := range map[string]struct {
		before, written entries
		// want is nil if the managers stay as written.
		want entries
	}{
		"the write has taken the list":   {entries{controller}, entries{ours}, entries{ours, controller}},
		"the controller still has it":    {entries{controller}, entries{ours, controller}, nil},
		"the list has left the manifest": {entries{controller}, entries{managing(session.DefaultFieldManager, "other")}, nil},
		"a person gets nothing back":     {entries{managing("kubectl-edit", "list")}, entries{ours}, nil},
		"the controller keeps its other fields": {
			entries{controller}, entries{ours, managing("operator", "other")}, entries{ours, managing("operator", "list other")},
		},
	} {
		t.Run(name, func(t *testing.T) {
			change, written := updateOf(t, aDeployment, "", ""), objectOf(t, aDeployment, "")
			change.Preserved.Additions = []fields.Addition{{Path: fields.PathOf("/spec/list")}}
			change.Live.SetManagedFields(c.before)
			written.SetManagedFields(c.written)
			got, err := withControllers(s, change, written)
			changed := !got.Equal(fieldmanager.Read(written))
			if err != nil || changed != (c.want != nil) {
				t.Fatalf("changed: %v, error: %v", changed, err)
			}
			if diff := cmp.Diff(c.want, got.Entries()); changed && diff != "" {
				t.Error(diff)
			}
		})
	}
}
