package check

import (
	"context"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// checkCRD compares the manifest of an existing CRD with the live one and its stored objects.
// It does nothing for other kinds.
//
// Helm never updates the CRDs in crds/, so they cannot block the way back to a former chart. The
// provider updates them, but holds one back if it would take away a stored version or a value. A held
// CRD gets the digest of its manifest. So later applies leave it alone until the manifest changes.
func (x objectChecker) checkCRD(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	// An object can be checked more than once, as after a conflict.
	change.AtPlan.HeldBack = decide.NotHeldBack
	if !changesCRDInPlace(change) {
		return nil, nil
	}
	// Only a CRD from crds/ is held back for being older, and only if the live one is somebody else's work.
	if change.Origin.Folder != object.ChartCRDs || !x.isInstalledByOthers(change) {
		return x.checkStored(ctx, change)
	}

	// The chart's CRD meets one that somebody else has installed, such as the Gateway API of the platform.
	if err := x.holdBackDowngrade(ctx, change); err != nil {
		return nil, err
	}
	if change.IsHeldBack() {
		return notice.LiveCRDIsNewer(change), nil
	}

	notices, err := x.checkStored(ctx, change)
	return append(notices, notice.CRDShrinks(change)...), err
}

// checkStored compares the manifest of a CRD with the stored objects. A CRD from crds/ is held back if it would
// take away a stored version or a value. Any other CRD gets an error for the version, and a warning for the value.
func (x objectChecker) checkStored(ctx context.Context, change *decide.Change) ([]notice.Notice, error) {
	mayHoldBack := change.Origin.Folder == object.ChartCRDs
	dropped := crd.DroppedVersions(change.Live, change.Object)
	if len(dropped) > 0 && !mayHoldBack {
		return nil, &fault.ObjectError{
			ID:     change.ID,
			Origin: change.Origin,
			Title:  "CRD drops a stored version",
			Err: fmt.Errorf("the manifest lacks %s, in which the cluster may still store objects (status.storedVersions)",
				strings.Join(dropped, ", ")),
			Advice: migrationAdvice(change),
		}
	}

	question := stored.AllEffects
	if x.owners.options.Apply || x.access.Options.SkipChecks.Has(component.CheckStoredObjects) {
		// No warning about stored objects is wanted. They are only read to find out whether to hold the CRD back.
		question = stored.Losses
		if !mayHoldBack {
			return nil, nil
		}
	}

	update := stored.Update{
		Live:      change.Live,
		Manifest:  change.Object,
		Rewritten: formerManifestsOfUpdated(x.changes),
		OnlyWarns: !mayHoldBack,
	}

	report, err := update.Survey(ctx, x.access, question)
	switch {
	case err != nil:
		return nil, err
	case mayHoldBack && report.TakesAway():
		// This comes first, because a CRD that is held back has no effects to warn of.
		change.AtPlan.HeldBack = decide.TakesAway
		return notice.CRDHeldBack(change, report), refuseIfHeldCRDIsNeeded(change, x.changes, report)
	case question == stored.AllEffects:
		return notice.StoredObjects(change, report), nil
	}
	return nil, nil
}

// changesCRDInPlace reports whether a change gives a CRD new content, while its instances stay.
func changesCRDInPlace(change *decide.Change) bool {
	exists := change.Live != nil && change.Live.GetDeletionTimestamp() == nil
	inPlace := change.Action() == decide.Update || change.Action() == decide.Adopt
	return change.ID.GroupKind() == crd.Kind && exists && inPlace && !change.KeepsContent()
}

// formerManifestsOfUpdated returns the former manifests of the custom objects that the apply updates in full. A
// field that such an object drops together with its CRD is no loss. Hooks, and objects that are written only once
// or have ignored fields, may keep their stored values.
func formerManifestsOfUpdated(changes []*decide.Change) map[object.ID]string {
	former := map[object.ID]string{}
	for _, change := range changes {
		was := change.Recorded
		isCustom := !object.IsBuiltin(change.ID.Group)
		getsNewManifest := was != nil && was.Digest != change.Digest && !was.OwnedByOthers
		mayKeepValues := change.Hook != nil || change.Policies.Reconcile.WritesOnce() || len(change.Ignored) > 0
		if isCustom && getsNewManifest && !mayKeepValues {
			former[change.ID] = was.Planned
		}
	}
	return former
}

// refuseIfHeldCRDIsNeeded returns an error if an object of the component needs the CRD that is held back.
func refuseIfHeldCRDIsNeeded(held *decide.Change, changes []*decide.Change, report stored.Report) error {
	for _, change := range changes {
		if change.ID.GroupKind() != crd.DefinedKind(held.Object) {
			continue
		}
		// A CRD fits an object if it serves its version, and knows all of its fields.
		fitsOnlyChartCRD := !stored.Fits(held.Live, change.Object) && stored.Fits(held.Object, change.Object)
		if !fitsOnlyChartCRD {
			continue
		}

		advice := "Remove these fields from the objects, and plan again. To give up their values instead, " +
			"apply the chart's file with kubectl apply --server-side --force-conflicts."
		if len(report.Dropped) > 0 {
			advice = migrationAdvice(held)
		}

		return &fault.ObjectError{
			ID:     held.ID,
			Origin: held.Origin,
			Title:  "CRD removes fields or versions that are in use",
			Advice: advice,
			Err: fmt.Errorf("%s needs the CRD of the chart, but the stored objects need the live one:\n   %s",
				change.ID, strings.Join(notice.FirstObjects(report.Obstacles()), "\n   ")),
		}
	}
	return nil
}

// migrationAdvice says how to move the stored objects out of the versions that a CRD drops.
func migrationAdvice(change *decide.Change) string {
	commands := crd.MigrationCommands(change.Live, change.Object)
	if commands == nil {
		return "The two CRDs have no version in common. First apply a version of the source whose CRD has both the old and the new version."
	}
	return "Migrate the stored objects with these commands, and plan again. Stop if one fails, or objects can become unreadable.\n\n   " +
		strings.Join(commands, "\n   ")
}
