package send

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestWhoKeepsWhichFields(t *testing.T) {
	s := session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}, AdoptedFieldManagers: []string{"helm"}})
	for name, c := range map[string]struct {
		policy                    component.UpdatePolicy
		ignored                   string
		adopted                   bool
		ours, taken, held, former string
		losers                    []string
	}{
		"an override takes manual edits": {
			policy: component.UpdateSSAOverride, ours: "applied", taken: "edited", held: "injected installed", losers: []string{"kubectl-edit"},
		},
		"a merge takes nothing": {
			policy: component.UpdateSSAMerge, adopted: true, ours: "applied", held: "edited injected installed",
		},
		"ignored fields stay, whoever has set them": {
			policy: component.UpdateSSAOverride, ignored: "applied edited", held: "applied edited injected installed",
		},
		"the tool that had an adopted object yields": {
			policy: component.UpdateSSAOverride, adopted: true,
			ours: "applied", taken: "edited", held: "injected installed", former: "installed", losers: []string{"kubectl-edit"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			change := updateOf(t, aDeployment, "", "")
			change.Policies.Update, change.Preserved.Fields = c.policy, specFields(c.ignored)
			change.Live.SetManagedFields([]metav1.ManagedFieldsEntry{
				managing(session.DefaultFieldManager, "applied"), managing("kubectl-edit", "edited"),
				managing("operator", "injected"), managing("helm", "installed"),
			})
			if c.adopted {
				s.OwnerLabels().Adopt(change.Live)
			}
			own, err := ownershipOf(s, change)
			if err != nil {
				t.Fatal(err)
			}
			wantFields(t, "ours", own.ours, c.ours)
			wantFields(t, "taken", own.taken, c.taken)
			wantFields(t, "held", own.heldByOthers, c.held)
			wantFields(t, "former", own.heldByFormerTools, c.former)
			if diff := cmp.Diff(c.losers, ManagersToTakeOver(s, change)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAListItemLeavesWithItsLastField(t *testing.T) {
	port := func(name string, below ...any) fieldpath.Path {
		return fieldpath.MakePathOrDie(append([]any{"ports", fieldpath.KeyByFields("name", name)}, below...)...)
	}
	for name, c := range map[string]struct {
		kept fieldpath.Path
		want bool
	}{
		"only another item is kept": {port("https", "port"), true},
		"another field is kept":     {port("http", "protocol"), false},
		"the item itself is kept":   {port("http"), false},
	} {
		if got := withWholeItems(fieldpath.NewSet(port("http", "port")), fieldpath.NewSet(c.kept)); got.Has(port("http")) != c.want {
			t.Errorf("%s: these fields leave: %s", name, got)
		}
	}
}

func TestHelmLosesTheFieldsOfAHookThatBecomesARegularObject(t *testing.T) {
	change := updateOf(t, aDeployment, "", "")
	if got := AdoptionOf(change); got != observe.NoAdoption {
		t.Errorf("a regular object has the adoption %d", got)
	}
	change.Live.SetAnnotations(map[string]string{"helm.sh/hook": "pre-install"})
	if got := AdoptionOf(change); got != observe.AfterTakeover {
		t.Errorf("a former hook has the adoption %d", got)
	}
}
