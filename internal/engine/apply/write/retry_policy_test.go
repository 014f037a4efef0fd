package write

import (
	"errors"
	"testing"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestRetryPolicy(t *testing.T) {
	s := session.New(session.Options{})
	for name, c := range map[string]struct {
		webhooks, managed, evolving bool
		reason                      cluster.Reason
		want                        time.Duration
	}{
		"a webhook of others may restart":           {reason: cluster.Webhook, want: s.WebhookGrace},
		"a webhook of the component may start late": {webhooks: true, reason: cluster.Webhook, want: cluster.UntilDeadline},
		"a type of others may settle":               {reason: cluster.NotServed, want: settlingGrace},
		"a type of the component may appear late":   {managed: true, reason: cluster.NotServed, want: cluster.UntilDeadline},
		"an invalid object is not retried":          {reason: cluster.Invalid},
		"a changed type may settle":                 {evolving: true, reason: cluster.Invalid, want: settlingGrace},
	} {
		w := Writer{Access: s, Peers: &session.Peers{}, Webhooks: c.webhooks}
		change := &decide.Change{Want: &component.Want{Managed: c.managed}}
		change.AtPlan.Unchecked.CRDChanges = c.evolving
		if got := w.retryPolicy(change)[c.reason]; got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestARecreatedObjectWaitsForItsQuota(t *testing.T) {
	w, change := &Writer{Access: session.New(session.Options{}), Peers: &session.Peers{}}, &decide.Change{Want: &component.Want{}}
	full := cluster.ReasonOf(apierrors.NewForbidden(schema.GroupResource{Resource: "services"}, "s",
		errors.New("exceeded quota: one-service, requested: services=1")))
	if first, again := w.retryPolicy(change)[full], w.retryPolicyAfterDeletion(change)[full]; first != 0 || again != quotaGrace {
		t.Errorf("a create waits %v, and one after a deletion %v", first, again)
	}
}
