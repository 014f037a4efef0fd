package safeguard

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatARefusalSays(t *testing.T) {
	blocked := scanOf(rootOf(databaseCRD), blocks, database)
	unnamed := scanOf(rootOf(shop), namedLoss, login)
	for name, c := range map[string]struct {
		results []scanResult
		want    string
	}{
		"nothing is in the way":               {nil, "<nil>"},
		"an instance of others exists":        {[]scanResult{blocked}, "is still in use"},
		"a Secret is newer than the plan":     {[]scanResult{unnamed}, "which the plan has not named"},
		"a new plan would not help with both": {[]scanResult{blocked, unnamed}, "is still in use"},
	} {
		g := offlineSafeguard()
		g.wholeComponent = true
		ctx := cluster.Approve(t.Context(), loss.NamedLosses{{ID: testinput.ID(shop)}})
		if err := g.refuse(ctx, c.results); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: got %v, want %q", name, err, c.want)
		}
	}
}

func TestWhenAFailedCheckAdvisesSkipSafeguards(t *testing.T) {
	for err, want := range map[error]bool{
		testinput.ErrForbidden:   true,
		testinput.ErrWebhookDown: true,
		testinput.ErrUnreachable: false,
		testinput.ErrLoggedOut:   false,
		context.Canceled:         false,
		context.DeadlineExceeded: false,
	} {
		explained := offlineSafeguard().explainReadError("it is empty", err)
		if strings.Contains(explained.Error(), "skip_safeguards") != want {
			t.Errorf("%v: got %v", err, explained)
		}
	}
}
