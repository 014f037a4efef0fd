package notice

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// An annotation without its prefix has no effect, so users must be able to copy it as it is printed.
func TestWarningsNameAnnotationsWithTheirPrefix(t *testing.T) {
	lost := func(cause leave.Cause) []Notice {
		return Losses(leave.Losses{{Cause: cause}}, nil, "example.com")
	}
	for want, notices := range map[string][]Notice{
		"example.com/delete-policy: delete":       lost(leave.Deletion),
		"example.com/update-policy: ssa-override": lost(leave.Recreation),
		"example.com/purge-order":                 lost(leave.Purge),
		"example.com/reconcile-policy: absent":    Unwanted(object.ID{Kind: "ConfigMap", Name: "old"}, "example.com"),
	} {
		if got := strings.Join(Warnings("shop/web", notices)[0].Lines, "\n"); !strings.Contains(got, want) {
			t.Errorf("the warning does not name %s:\n%s", want, got)
		}
	}
}
