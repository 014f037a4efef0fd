package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/restore"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhichCRDsOfAReleaseLeaveTheStateOfAFailedTakeover(t *testing.T) {
	for name, c := range map[string]struct{ inCRDsFolder, inNewRecord, want bool }{
		"one that skip_crds leaves out": {inCRDsFolder: true, want: true},
		"none that is taken over":       {inCRDsFolder: true, inNewRecord: true},
		"none from templates/":          {},
	} {
		p := updateOf(testchange.Of(decide.Keep, databaseCRD, func(c *decide.Change) { c.Policies.Delete = component.DeleteOrphan }))
		base := p.Preview.Baseline
		base.Record.Release = &record.Release{}
		base.Record.ReleaseCRDs = map[string]bool{databaseCRD: c.inCRDsFolder}
		base.Prior.Objects = map[string]string{databaseCRD: "{}"}
		r := offlineRunner(p)
		if !c.inNewRecord {
			r.ledger.Record().Inventory = nil
		}

		if objects, _ := r.reachedState(); (len(objects) == 0) != c.want {
			t.Errorf("%s: got %v", name, objects)
		}
	}
}

// The cluster has been upgraded since the prior revision was rendered for v1.33.
func TestWhichVersionOfKubernetesTheHooksGoOnSeeing(t *testing.T) {
	for name, c := range map[string]struct {
		vary func(*runner)
		want string
	}{
		"a new revision has that of the cluster": {func(*runner) {}, ""},
		"a rollback keeps the prior one":         {func(r *runner) { r.rolledBack = &restore.Outcome{} }, "v1.33"},
		"so does a suspended component":          {func(r *runner) { r.plan.Suspended = true }, "v1.33"},
		"and a record with the prior manifests": {
			func(r *runner) { r.ledger.Record().ManifestDigests = map[string]string{web: "prior"} }, "v1.33",
		},
		"a suspended create has no prior one": {
			func(r *runner) {
				r.plan.Suspended = true
				r.plan.Preview.Baseline.Prior = nil
			}, "",
		},
	} {
		r := offlineRunner(updateOf())
		r.plan.Preview.Baseline.Prior.Private.FormerKubeVersion = "v1.33"
		c.vary(r)
		if got := r.formerKubeVersion(); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
