package send

import (
	"errors"
	"strings"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichPendingRemovalsAreBlamed(t *testing.T) {
	const (
		quota    = "ResourceQuota/shop/team"
		limits   = "LimitRange/shop/limits"
		checks   = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/checks"
		injector = "MutatingWebhookConfiguration.admissionregistration.k8s.io/injector"
		binding  = "ValidatingAdmissionPolicyBinding.admissionregistration.k8s.io/tags"
		exceeded = "exceeded quota: team, requested: pods=1"
	)
	for name, c := range map[string]struct {
		removed, said string
		stays, want   bool
	}{
		"a quota that is used up":          {removed: quota, said: exceeded, want: true},
		"a quota that demands limits":      {removed: quota, said: "failed quota: team: must specify limits.cpu", want: true},
		"a quota with a longer name":       {removed: quota, said: "exceeded quota: team-b, requested: pods=1"},
		"a quota of another namespace":     {removed: "ResourceQuota/other/team", said: exceeded},
		"a quota that is orphaned":         {removed: quota, said: exceeded, stays: true},
		"another kind with the same name":  {removed: "ConfigMap/shop/team", said: exceeded},
		"an image that cannot be pulled":   {removed: quota, said: "ImagePullBackOff"},
		"the maximum of a LimitRange":      {removed: limits, said: "maximum memory usage per Container is 1Gi, but limit is 2Gi", want: true},
		"its ratio":                        {removed: limits, said: "cpu max limit to request ratio per Pod is 2", want: true},
		"its default limit":                {removed: limits, said: `"2Gi": must be less than or equal to memory limit of 1Gi`, want: true},
		"a LimitRange beside a quota":      {removed: limits, said: exceeded},
		"a webhook that does not answer":   {removed: injector, said: `failed calling webhook "b.example": no endpoints`, want: true},
		"a webhook that denies":            {removed: checks, said: `admission webhook "a.example" denied the request: no`, want: true},
		"a webhook of somebody else":       {removed: checks, said: `failed calling webhook "c.example": no endpoints`},
		"the binding of a policy":          {removed: binding, said: "Policy 'p' with binding 'tags' denied request: no", want: true},
		"another binding of the same kind": {removed: binding, said: "Policy 'tags' with binding 'b' denied request: no"},
	} {
		item := record.Item{ID: testinput.ID(c.removed), Planned: `{"webhooks": [{"name": "a.example"}, {"name": "b.example"}]}`}
		notReady := &fault.NotReadyError{Lines: []string{" Deployment.apps/shop/web", "   " + c.said}}
		secret := &fault.ObjectError{
			ID:     testinput.ID("Secret/shop/login"),
			Err:    &fault.ServerError{Text: "omitted", Cause: apierrors.NewBadRequest(c.said)},
			Advice: "Other advice.",
		}
		BlamePendingRemovals(errors.Join(notReady, secret), leave.Fates{{Item: item, Action: testchange.OrphanIf(c.stays)}})

		for _, problem := range []error{notReady, secret} {
			if got := strings.Contains(problem.Error(), c.removed+" is in the way"); got != c.want {
				t.Errorf("%s: %v", name, problem)
			}
		}
		if said := secret.Error(); strings.Contains(said, c.said) || !strings.HasSuffix(said, "Other advice.") {
			t.Errorf("%s: %s", name, said)
		}
	}
}
