package revision

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// withoutUpgradeHooks returns the recorded revision without the hooks that only upgrades run, if nothing else differs.
//
// With Helm, such a hook sees the cluster before its upgrade. What it would see afterwards, such as the new image or
// the address of a restarted pod, must not begin another upgrade, and repeat a migration.
func withoutUpgradeHooks(v preview.Preview) (_ preview.Preview, ok bool) {
	if !lookupsMayChangeHooks(v) || !hasFinishedItsHooks(v) || v.Desired.Renewed != nil {
		return v, false
	}

	v.Desired.Rendered = withoutUpgradeHooksIn(v.Desired.Rendered)
	if v.Desired.Running != nil {
		v.Desired.Running = withoutUpgradeHooksIn(v.Desired.Running)
	}

	planned, err := preview.Of(v.Request(), v.Desired)
	if err != nil {
		return v, false // The next revision has these objects, too, and reports the error.
	}
	v.Planned = planned.WithNoLongerRendered(v.Baseline)
	return v, v.IsRecordedRevision()
}

// lookupsMayChangeHooks reports whether lookups can explain why the upgrade hooks differ from the recorded ones.
func lookupsMayChangeHooks(v preview.Preview) bool {
	// An installation only has such hooks if a lookup has made it render as an upgrade, which need not look again.
	// After a repair of drift, only the revision still shows that it was an installation.
	isInstallation := v.Baseline.Prior.Private.Install || v.Release.Revision == 1
	return v.Desired.Rendered.LookedUp || isInstallation
}

// hasFinishedItsHooks reports whether all hooks have run for the current chart and inputs.
func hasFinishedItsHooks(v preview.Preview) bool {
	base := v.Baseline
	rendered := v.Desired.Rendered
	if base.IsHelmRelease() {
		return v.Request().IsSameRelease(rendered) && !record.IsUnfinishedUpgrade(base.Record)
	}

	isOwnChart := rendered.Chart && base.HasOwnRecord() && !base.IsTakingOver()
	return isOwnChart && len(base.Record.HookRun.Pending) == 0 && hasRecordedInputs(v)
}

// withoutUpgradeHooksIn returns a copy of a rendering, because the renderer has cached the original.
func withoutUpgradeHooksIn(rendered *desired.Rendered) *desired.Rendered {
	rest := *rendered
	rest.Wants = slices.DeleteFunc(slices.Clone(rendered.Wants), func(want *component.Want) bool {
		return want.Hook != nil && want.Hook.OnlyUpgrades
	})
	return &rest
}
