package apply

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichSecretsAReplacementNeeds(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*record.Item)
		want   []string
	}{
		"an applied Secret":       {func(*record.Item) {}, []string{"password", "user"}},
		"a key is left to others": {func(i *record.Item) { i.Ignored = []string{"/data/user"} }, []string{"password"}},
		"a ConfigMap":             {func(i *record.Item) { i.ID.Kind = "ConfigMap" }, nil},
		"it was never applied":    {func(i *record.Item) { i.Planned = "" }, nil},
		"a controller fills it":   {func(i *record.Item) { i.Planned = `{"type": "kubernetes.io/service-account-token"}` }, nil},
		"a hook":                  {func(i *record.Item) { i.Hook = true }, nil},
		"it is purged":            {func(i *record.Item) { i.Phase = record.Completed }, nil},
		"it is postponed":         {func(i *record.Item) { i.Postponed = true }, nil},
		"it is being pruned":      {func(i *record.Item) { i.Phase = record.DeletionScheduled }, nil},
		"it is being deleted":     {func(i *record.Item) { i.Phase = record.ItemDeleting }, nil},
		"it has another owner":    {func(i *record.Item) { i.OwnedByOthers = true }, nil},
	} {
		item := record.Item{
			ID:      object.ID{Kind: "Secret", Namespace: "shop", Name: "login"},
			Phase:   record.ItemReady,
			Planned: `{"data": {"password": "(sensitive, v1)", "user": "(sensitive, v1)"}}`,
		}
		test.change(&item)
		if diff := cmp.Diff(test.want, appliedSecretKeys(item), cmpopts.EquateEmpty()); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
