package apply

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// labelAgain gives a CRD our labels and annotations back, which a hook removes if it replaces the CRD with the chart's
// file. The content stays as the hook has written it. before is the CRD as the hook has found it.
func (r *runner) labelAgain(ctx context.Context, change *decide.Change, before *unstructured.Unstructured) error {
	ownerLabels := r.access.OwnerLabels()
	ours := ownerLabels.Put(change.Want, r.plan.Preview.Baseline.Owner)
	ownerLabels.Adopt(ours)

	isOurLabel := func(key, _ string) bool {
		_, has := ours.GetLabels()[key]
		return has
	}
	isOurAnnotation := func(key, value string) bool {
		_, has := ours.GetAnnotations()[key]
		// The user may have protected the live CRD with kubectl annotate. It must not become ours again without that.
		isDeletePolicy := component.DeletePolicyOf(map[string]string{key: value}, r.access.Options.AnnotationPrefix) != ""
		return has || isDeletePolicy
	}

	restore := func() error {
		live, err := r.access.Get(ctx, change.Type, change.ID)
		if err != nil || !hasLostOwner(ownerLabels, before, live) {
			return err
		}
		labels := lostEntries(before.GetLabels(), live.GetLabels(), isOurLabel)
		annotations := lostEntries(before.GetAnnotations(), live.GetAnnotations(), isOurAnnotation)
		_, err = r.access.Cluster.SetMetadata(ctx, change.Type, live, labels, annotations, cluster.Persist)
		return err
	}

	// Kubernetes writes the status of a CRD right after each change, which can cause a conflict.
	for attempt := 1; ; attempt++ {
		err := r.budget.RetryOutage(ctx, restore)
		if cluster.ReasonOf(err) != cluster.Conflict || attempt == cluster.ConflictAttempts {
			return err
		}
	}
}

// hasLostOwner reports whether an object has lost both the ownership label and its annotation, and has got no other
// owner. A user who releases an object removes only the label.
func hasLostOwner(ownerLabels component.OwnerLabels, before, live *unstructured.Unstructured) bool {
	if !record.IsSameObject(before, live) {
		return false
	}
	return ownerLabels.OwnerOf(live) == component.LiveOwner{} && live.GetAnnotations()[ownerLabels.Owner()] == ""
}

// lostEntries returns the chosen labels or annotations that an object no longer has, as a merge patch.
func lostEntries(before, now map[string]string, isChosen func(key, value string) bool) map[string]any {
	lost := map[string]any{}
	for key, value := range before {
		if _, stays := now[key]; !stays && isChosen(key, value) {
			lost[key] = value
		}
	}
	return lost
}
