package prune

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/safeguard"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestAfterWhichStagesNobodyLooksForInstances(t *testing.T) {
	definition := leave.Fates{removalOf(databaseCRD, deleted)}
	for name, c := range map[string]struct{ stage, remaining leave.Fates }{
		"the last one":               {stage: leave.Fates{removalOf(database, record.Traits{Managed: true})}},
		"one without a managed type": {leave.Fates{removalOf(web, deleted)}, definition},
	} {
		r := offlineRemover()
		// With additional managed types, any look is a request.
		rec := &record.Record{ManagedTypes: []string{"Db.example.org"}}
		r.Guard = safeguard.NewDeletionSafeguard(r.Access, &session.Peers{}, r.Owner, component.Component{}, rec)
		if err := r.awaitInstancesAfter(t.Context(), c.stage, c.remaining); err != nil {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func TestHowAWaitForInstancesEndsAtItsDeadline(t *testing.T) {
	remaining := lingering{testinput.ID(database): {}}
	for name, c := range map[string]struct {
		found lingering
		err   error
		want  string
	}{
		"all are gone":              {want: "<nil>"},
		"one remains":               {found: remaining, want: "has not finished the deletion of " + database},
		"only some could be listed": {remaining, testinput.ErrForbidden, "is forbidden"},
	} {
		err := offlineRemover().awaitLingering(t.Context(), func() (lingering, error) { return c.found, c.err })
		if !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}
