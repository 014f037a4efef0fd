package write

import (
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
)

// settlingGrace is how long the API server may take to serve a type or its new fields after the
// CRD has changed.
const settlingGrace = 5 * time.Second

// retryPolicy returns how long to retry the write of an object, for each temporary error. For example,
// a webhook answers a little later than its pods are ready, and the API server serves a type a
// little later than its CRD exists.
func (w *Writer) retryPolicy(change *decide.Change) cluster.RetryPolicy {
	retries := cluster.RetryPolicy{
		cluster.Webhook:     w.Access.WebhookGrace,
		cluster.Transient:   cluster.UntilDeadline,
		cluster.NotServed:   settlingGrace,
		cluster.Unreachable: w.Access.Outage,
	}

	if w.Webhooks || w.Peers.Applying.Load() > 1 {
		// This component, or another one that is being applied, may start the pods of the webhook.
		retries[cluster.Webhook] = cluster.UntilDeadline
	}
	if change.Managed {
		// The component itself installs the type.
		retries[cluster.NotServed] = cluster.UntilDeadline
	}
	if change.AtPlan.Unchecked.CRDChanges {
		// The API server may still validate the object with the former schema of its CRD.
		retries[cluster.Invalid] = settlingGrace
	}
	if change.AtPlan.Unchecked.NeedsFirst != nil {
		// NeedsFirst is an object that has to be written earlier, such as the role of a binding. Admission reads it
		// from a cache, which may lag behind.
		retries[cluster.Denied] = settlingGrace
		if change.AtPlan.Unchecked.NeedsFirst.GroupKind() == cluster.ServiceType.GVK.GroupKind() {
			// The earlier object is a Service that gives up its load balancer. A quota may still count that.
			retries[cluster.Denied] = quotaGrace
		}
	}
	return retries
}

// quotaGrace is how long a quota may still count a deleted object. Its controller pauses for up to
// 30 seconds when the types of the cluster change.
const quotaGrace = 45 * time.Second

// retryPolicyAfterDeletion returns how long to retry the create of an object that was just deleted.
func (w *Writer) retryPolicyAfterDeletion(change *decide.Change) cluster.RetryPolicy {
	retries := w.retryPolicy(change)
	retries[cluster.Denied] = quotaGrace
	return retries
}

// HasWebhooks reports whether objects configure the admission or the conversion of other objects.
func HasWebhooks(changes []*decide.Change) bool {
	return slices.ContainsFunc(changes, func(change *decide.Change) bool {
		isAdmission := change.ID.Group == "admissionregistration.k8s.io"
		return isAdmission || (change.ID.GroupKind() == crd.Kind && crd.HasConversionWebhook(change.Object))
	})
}
