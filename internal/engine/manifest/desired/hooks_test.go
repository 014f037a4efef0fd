package desired

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestInstallHooks(t *testing.T) {
	for name, c := range map[string]struct {
		installed, recorded, skip bool
		shown, want               string
	}{
		"an unfinished installation runs it":               {want: "active"},
		"it has run":                                       {installed: true, recorded: true, shown: "{}", want: "dormant"},
		"it is new, or Helm has run it under another name": {installed: true, want: "omitted"},
		"a deletion has removed it":                        {installed: true, recorded: true, want: "active"},
		"it is skipped":                                    {skip: true, want: "omitted"},
		"it is skipped after it has run":                   {skip: true, recorded: true, shown: "{}", want: "dormant"},
	} {
		var req Request
		req.Component.SkipHooks = c.skip
		req.Prior = &record.Prior{State: record.State{Objects: map[string]string{"init": c.shown}}, Private: record.Private{Installed: c.installed}}
		if c.recorded {
			req.Prior.Private.Inventory = []record.PrivateItem{{Key: "init"}}
		}
		hook := &component.Want{Key: "init", Hook: &object.Hook{}, Policies: component.Policies{Reconcile: component.ReconcileOnce}}
		got := "omitted"
		for _, want := range (Rendered{Wants: []*component.Want{hook}}).WithHooksFor(req).Wants {
			got = map[bool]string{true: "dormant", false: "active"}[want.IsInactiveHook()]
		}
		if got != c.want || hook.IsInactiveHook() {
			t.Errorf("%s: the hook is %s, want %s and an unchanged original", name, got, c.want)
		}
	}
}
