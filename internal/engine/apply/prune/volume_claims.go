package prune

import (
	"context"
	"errors"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/session"
)

// SpareClaims is [KeepClaims] for a StatefulSet whose claims the plan has not named.
func (r *Remover) SpareClaims(ctx context.Context, served object.Type, live *unstructured.Unstructured, deadline time.Time) error {
	r.Spared.Add("the volume claims of " + object.IDOf(live).String())
	return KeepClaims(ctx, r.Access, served, live, deadline)
}

// KeepClaims detaches the volume claims of a StatefulSet, so that Kubernetes does not delete them with it.
// It ignores all other objects.
func KeepClaims(ctx context.Context, s *session.Access, served object.Type, live *unstructured.Unstructured, deadline time.Time) error {
	id := object.IDOf(live)
	if id.GroupKind() != object.StatefulSetKind {
		return nil
	}
	uid := live.GetUID()
	live, err := s.Get(ctx, served, id)
	if err != nil || live == nil || live.GetUID() != uid {
		return err
	}
	holder, err := s.Cluster.Holder(ctx, live)
	if err != nil || len(loss.Of(holder, nil)) == 0 {
		return err
	}
	if holder.Rules.DeletesClaims() {
		if err := s.Cluster.SetField(ctx, served, live, loss.Retain, "spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted"); err != nil {
			return err
		}
	}
	if err := awaitObserved(ctx, s, served, id, deadline); err != nil {
		return err
	}
	found, err := s.Cluster.List(ctx, cluster.ClaimType, id.Namespace, "")
	if err != nil {
		return err
	}
	for i := range found {
		// The controller releases only the claims of running Pods.
		if left := withoutOwner(found[i].GetOwnerReferences(), live.GetUID()); len(left) < len(found[i].GetOwnerReferences()) {
			if err := s.Cluster.SetField(ctx, cluster.ClaimType, &found[i], left, "metadata", "ownerReferences"); err != nil && !cluster.IsGone(err) {
				return err
			}
		}
	}
	return nil
}

func withoutOwner(refs []metav1.OwnerReference, uid types.UID) []metav1.OwnerReference {
	return slices.DeleteFunc(slices.Clone(refs), func(ref metav1.OwnerReference) bool { return ref.UID == uid })
}

// awaitObserved waits until the controller of an object has seen the last change, and no longer
// acts on the previous content.
func awaitObserved(ctx context.Context, s *session.Access, served object.Type, id object.ID, deadline time.Time) error {
	ctx, cancel := context.WithDeadline(ctx, deadline)
	defer cancel()
	err := wait.PollUntilContextCancel(ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		live, err := s.Get(ctx, served, id)
		if err != nil || live == nil {
			return live == nil, err
		}
		observed, _, _ := unstructured.NestedInt64(live.Object, "status", "observedGeneration")
		return observed >= live.GetGeneration(), nil
	})
	if ctx.Err() != nil {
		return &fault.ObjectError{ID: id, Title: "Volume claims cannot be kept",
			Err:    errors.New("its controller does not respond, and would delete the volume claims together with the StatefulSet"),
			Advice: "The StatefulSet was not deleted. Run terraform apply again when the controller manager of the cluster works."}
	}
	return err
}
