package engine_test

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestTheProvidersOwnObjectsOutlastTheOutageOfAWebhook(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ operation, resource, method string }{
		"the record is written": {"UPDATE", "secrets", http.MethodPut},
		"the backup is written": {"CREATE", "secrets", http.MethodPost},
		"the backup is deleted": {"DELETE", "secrets", http.MethodDelete},
		"the Lease is taken":    {"CREATE", "leases", http.MethodPost},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", configMap("a"))
			s.component.OnNotReady = component.NotReadyRollsBack
			s.mustApply()
			r.silenceWebhook(test.operation, test.resource)
			const webhook = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE"
			isAttempt := func(q request) bool { return q.method == test.method && strings.Contains(q.path, "/"+test.resource) }
			r.wire.onceBefore(nthRequest(3, isAttempt), func() { r.remove(webhook) })
			s.write(configMap("b"))
			s.mustApply()
			if r.live(webhook) != nil {
				t.Error("the apply has not met the webhook")
			}
		})
	}
}

func TestAWebhookForSecretsStaysSilent(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", configMap("a"))
	manifest := r.silenceWebhook("CREATE, UPDATE", "secrets")

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	var interrupted time.Time
	r.wire.onceBefore(nthRequest(2, writesTo("secrets/component.c")), func() {
		interrupted = time.Now()
		cancel()
	})
	_, err := s.execute(ctx, s.mustPlan().Preview.Planned.Objects)
	if took := time.Since(interrupted); err == nil || took > promptly {
		t.Errorf("the apply ends %v after Ctrl-C, with %v", took, err)
	}

	s.engine.Access().WebhookGrace = 0
	_, err = s.applySoon()
	r.wantError(err, "A webhook for Secrets does not answer", "record Secret/NAMESPACE/component.c", "down.example.org")

	key, value, _ := strings.Cut(r.advised(full(err), `with the label (\S+)\.`), "=")
	r.apply("kubectl", manifest+"  objectSelector: {matchExpressions: [{key: "+key+", operator: NotIn, values: ["+value+"]}]}")
	s.engine.Access().WebhookGrace = patience
	s.mustApply()
}
