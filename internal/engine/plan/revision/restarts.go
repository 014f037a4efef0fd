package revision

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// withRestarts generates the random or timed annotation of a pod template again, if the pods would otherwise miss a
// changed ConfigMap or Secret. With Helm, each upgrade does that.
//
// A chart can derive a password from the same value, and no search finds that. So each value is tried in a rendering of
// its own, and is only replaced if nothing but annotations of pods changes with it.
func (pv Previewer) withRestarts(ctx context.Context, v preview.Preview) (preview.Preview, error) {
	beginsRevision := v.Baseline.Prior != nil && v.Release.Revision > v.Baseline.Prior.Revision
	if !beginsRevision || v.Continued || !v.Baseline.HasOwnRecord() || len(v.Baseline.Record.Generated) == 0 {
		return v, nil
	}

	kept := v.Baseline.Record.Generated
	stale := staleWorkloads(v)
	for _, id := range slices.Sorted(maps.Keys(kept)) {
		hasValue := func(want *component.Want) bool {
			return generated.HasRestartAnnotation(want, component.Generated{id: kept[id]}, nil)
		}
		if !slices.ContainsFunc(stale, hasValue) {
			continue
		}

		fewer := maps.Clone(kept)
		delete(fewer, id)
		next := v
		next.Release.Generated = fewer
		next, err := pv.renderRevision(ctx, next)
		if err != nil {
			// To go on without the restart could make Terraform's two plans differ.
			return v, err
		}

		restartsOne := slices.ContainsFunc(stale, func(want *component.Want) bool { return next.Planned.UnknownContent[want.Key] })
		if restartsOne && slices.EqualFunc(v.Desired.Rendered.Wants, next.Desired.Rendered.Wants, differOnlyInRestart) {
			next.Release.Generated = v.Release.Generated
			next.Planned = preview.Describe(next)
			v = next
			kept = fewer
			stale = staleWorkloads(v)
		}
	}
	return v, nil
}

// staleWorkloads returns the workloads that keep their pods, although these read changed data.
func staleWorkloads(v preview.Preview) []*component.Want {
	return slices.DeleteFunc(slices.Clone(v.Desired.Rendered.Wants), func(want *component.Want) bool {
		return want.Hook != nil || !v.KeepsRunningPods(want) || len(v.ChangedConfigOf(want)) == 0
	})
}

// differOnlyInRestart reports whether two renderings of an object are equal, apart from the annotations of a workload's
// pods, and from the fields that were new in each rendering before.
func differOnlyInRestart(before, after *component.Want) bool {
	free := slices.Clone(before.NondeterministicFields)
	if object.RollsOut(before.Object.Object) {
		free = append(free, "/spec/template/metadata/annotations")
	}

	// A field with today's date is equal now, but not if the apply runs tomorrow.
	isNewlyGenerated := func(pointer string) bool {
		return !slices.ContainsFunc(free, func(outer string) bool { return jsonvalue.Covers(outer, pointer) })
	}
	return !slices.ContainsFunc(after.NondeterministicFields, isNewlyGenerated) &&
		reflect.DeepEqual(jsonvalue.Without(before.Object.Object, free), jsonvalue.Without(after.Object.Object, free))
}
