package cluster

import (
	"context"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Holder returns what decides about the data of a live object. For a StatefulSet, it reads the claims.
// Without permission for that, it assumes those of the replicas.
func (c *Cluster) Holder(ctx context.Context, live *unstructured.Unstructured) (loss.Holder, error) {
	holder, prefixes := loss.HolderOf(live), loss.ClaimPrefixes(live.GetName(), live.Object)
	if len(prefixes) == 0 {
		return holder, nil
	}
	claims, allowed, err := listIfAllowed(ctx, c, ClaimType, live.GetNamespace())
	if holder.FindClaims(prefixes, claims); !allowed {
		holder.AssumeClaims(prefixes)
	}
	if err != nil || !holder.HasFormerReplicas() {
		return holder, err
	}
	pods, allowed, err := listIfAllowed(ctx, c, PodType, live.GetNamespace())
	if holder.FindPods(pods); !allowed {
		holder.AssumePods(live)
	}
	return holder, err
}

// listIfAllowed lists objects as the provider's own user, like the safeguards.
func listIfAllowed(ctx context.Context, c *Cluster, t object.Type, namespace string) (_ []metav1.PartialObjectMetadata, allowed bool, _ error) {
	if c.own != nil {
		c = c.own
	}
	all, err := c.ListMetadata(ctx, t, namespace, "")
	switch {
	case err == nil:
		return all, true, nil
	case ReasonOf(err) == Forbidden:
		return nil, false, nil
	}
	return nil, true, fmt.Errorf("listing the %s in namespace %s: %w", t.Resource.Resource, namespace, err)
}
