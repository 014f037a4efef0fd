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
	"github.com/kubewave/terraform-provider-component/internal/testchange"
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

func TestAnotherComponentMayStartAWebhook(t *testing.T) {
	w := offlineWriter()
	w.Peers.Applying.Add(2)
	if got := w.retryPolicy(testchange.Of(decide.Create, web))[cluster.Webhook]; got != cluster.UntilDeadline {
		t.Errorf("a write waits %v", got)
	}
}

func TestWhichObjectsBringAWebhook(t *testing.T) {
	converts := testchange.Manifest("spec: {conversion: {strategy: Webhook}}")
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"a webhook configuration": {
			testchange.Of(decide.Create, "ValidatingWebhookConfiguration.admissionregistration.k8s.io/v"), true,
		},
		"a CRD with a conversion":              {testchange.Of(decide.Create, databaseCRD, converts), true},
		"no other CRD":                         {testchange.Of(decide.Create, databaseCRD), false},
		"no custom resource with such a field": {testchange.Of(decide.Create, database, converts), false},
	} {
		if got := HasWebhooks([]*decide.Change{c.change}); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
