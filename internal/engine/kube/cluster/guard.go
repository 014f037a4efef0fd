package cluster

import (
	"context"
	"errors"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// namedLossesKey is the context key for the losses that [Approve] has allowed.
type namedLossesKey struct{}

// Approve returns a context whose requests may destroy the given data, besides what ctx approves already.
// Named losses are the PVCs, volumes, Namespaces and CRDs whose loss a plan has announced to the user.
// All other requests that would destroy data are not sent, and fail with the error of [Refusal].
func Approve(ctx context.Context, namedLosses loss.NamedLosses) context.Context {
	return context.WithValue(ctx, namedLossesKey{}, slices.Concat(approvedLosses(ctx), namedLosses))
}

// approvedLosses returns the data that requests with a context may destroy. Without [Approve], there is none.
func approvedLosses(ctx context.Context) loss.NamedLosses {
	namedLosses, _ := ctx.Value(namedLossesKey{}).(loss.NamedLosses)
	return namedLosses
}

// IsNamedLoss reports whether a context approves the deletion of an object itself, and not only of its Namespace.
func IsNamedLoss(ctx context.Context, id object.ID, uid types.UID) bool {
	return approvedLosses(ctx).Has(loss.Data{ID: id, UID: uid})
}

// errUnnamed is the cause of every [Refusal].
var errUnnamed = errors.New("which the plan did not announce")

// UnnamedLossTitle is the title of errors about a loss of data that the plan has not announced.
const UnnamedLossTitle = "Data would be deleted without approval"

// IsUnnamedLoss reports whether a request was not sent because it would destroy data without approval.
func IsUnnamedLoss(err error) bool { return errors.Is(err, errUnnamed) }

// Refusal returns an error if a request would destroy data that the named losses do not cover, or else nil.
//
// live is the object of the request, with the PVCs that depend on it. after has the fields that decide
// over its data, such as replicas and retention policies, as the write would leave them. It is nil for
// a deletion.
func Refusal(live loss.DataOwner, after loss.Rules, namedLosses loss.NamedLosses) error {
	unapproved := namedLosses.Uncovered(loss.DestroyedData(live, after))
	if len(unapproved) == 0 {
		return nil
	}

	cause := "deleting it"
	advice := "Run terraform plan again, with a refresh. It names the data that the apply deletes."
	switch kind := live.ID.GroupKind(); {
	case after == nil:
		// A deletion keeps the words above, whatever the kind. The other cases are about writes.
	case kind == object.StatefulSetKind:
		cause = "with whenScaled: Delete, the new number of replicas"
		advice = "To keep the PVCs, set persistentVolumeClaimRetentionPolicy.whenScaled to Retain. " +
			"To delete them, first apply whenScaled: Delete with the current number of replicas. " +
			"Then plan the smaller number."
	case kind == object.VolumeKind:
		cause = "the volume is not bound to a PVC, so the new persistentVolumeReclaimPolicy"
		advice = "To keep the volume, set persistentVolumeReclaimPolicy to Retain. " +
			"To delete it, first apply Retain, and then plan the change."
	}
	if after != nil {
		// The manifest may not be the cause: an autoscaler can have added a replica since the plan.
		advice = "If the object has changed since the plan, run terraform plan again. " + advice
	}

	lost := phrase.Listed(loss.Keys(unapproved))
	return &fault.ObjectError{
		ID:     live.ID,
		Title:  UnnamedLossTitle,
		Err:    fmt.Errorf("%s would destroy the data of %s, %w", cause, lost, errUnnamed),
		Advice: advice,
	}
}

// A sender sends one write. checkedVersion is the resourceVersion of the live object for which the write
// is known to be safe, or empty if any will do. A server-side apply and [Cluster.SetField] make it a
// precondition. The other writes have only the preconditions that their callers have given them.
type sender func(mode Mode, checkedVersion string) (*unstructured.Unstructured, error)

// pinAttempts limits the attempts of a write that is tied to a resourceVersion. Such a write fails
// whenever a controller has changed the object since it was read, even if only its status.
const pinAttempts = 10

// guardedWrite sends a write, unless it would destroy data that is not approved. Every write passes here.
func (c *Cluster) guardedWrite(
	ctx context.Context, t object.Type, mode Mode, send sender,
) (*unstructured.Unstructured, error) {
	for attempt := 1; ; attempt++ {
		// Only two kinds have fields with which a write can destroy data: StatefulSets and PersistentVolumes.
		// A dry run destroys nothing.
		var checkedVersion string
		if mode == Persist && loss.HasRules(t.GVK.GroupKind()) {
			var err error
			checkedVersion, err = checkWrite(ctx, c, t, send)
			if err != nil {
				return nil, err
			}
		}

		repeat := retryBriefly[*unstructured.Unstructured]
		if mode == DryRun {
			repeat = retry
		}
		written, err := repeat(ctx, func() (*unstructured.Unstructured, error) { return send(mode, checkedVersion) })

		// A conflict after a check can mean that the object has changed in between. Then check it again.
		checkMayBeOutdated := err != nil && checkedVersion != "" && ReasonOf(err) == Conflict
		if !checkMayBeOutdated || attempt == pinAttempts {
			return written, err
		}
	}
}

// checkWrite returns an error if a write to a StatefulSet or a volume would destroy data without approval.
// checkedVersion is the resourceVersion on which the answer depends, or empty if it depends on none.
func checkWrite(ctx context.Context, c *Cluster, t object.Type, send sender) (checkedVersion string, err error) {
	// The request alone does not tell the result. Other managers' fields stay, and webhooks may change it.
	predicted, err := retry(ctx, func() (*unstructured.Unstructured, error) { return send(DryRun, "") })
	if err != nil {
		return "", err
	}
	after := loss.RulesOf(predicted.Object)
	if !after.DeletesSurplusPVCs() && !after.Reclaims() {
		// Neither whenScaled nor a volume's reclaim policy will delete anything, whatever the live object says.
		return "", nil
	}

	live, err := readAgain(ctx, c, t, predicted.GetNamespace(), predicted.GetName())
	if IsGone(err) {
		// Even a create can destroy data. A new StatefulSet adopts the pods that a former one has left,
		// and deletes the PVCs of those beyond its replicas. So compare it with a copy of itself, which
		// loss.SetRetain gives the policy Retain.
		live = predicted.DeepCopy()
		err = nil
		loss.SetRetain(t.GVK.GroupKind(), live.Object)
	}
	if err != nil {
		return "", err
	}

	// For a StatefulSet, this also looks up its PVCs.
	dataOwner, err := c.DataOwner(ctx, live)
	if err != nil {
		return "", err
	}
	return predicted.GetResourceVersion(), Refusal(dataOwner, after, approvedLosses(ctx))
}

// guardedDelete sends a deletion, unless it would destroy data that is not approved. Every deletion passes here.
func (c *Cluster) guardedDelete(
	ctx context.Context, t object.Type, namespace, name string,
	dependents Propagation, conditions *metav1.Preconditions,
) error {
	// PVCs, volumes, Namespaces and CRDs are data themselves. StatefulSets and custom resources only own
	// PVCs, which are safe if the deletion orphans the dependents.
	kind := t.GVK.GroupKind()
	mayDeleteOwnedPVCs := loss.IsDataOwner(kind) && dependents != Orphan
	if loss.IsData(kind) || mayDeleteOwnedPVCs {
		live, err := readAgain(ctx, c, t, namespace, name)
		if err != nil {
			return err
		}
		if conditions == nil {
			// The check below is about this object, and not about one that takes its name afterwards.
			conditions = metav1.NewUIDPreconditions(string(live.GetUID()))
		}

		// With another UID, there is nothing to check, because the API server will refuse the deletion.
		if *conditions.UID == live.GetUID() {
			if err := checkDeletion(ctx, c, live); err != nil {
				return err
			}
			if loss.IsUnbound(live, c.fieldManager) && conditions.ResourceVersion == nil {
				// The check has passed because the PVC has no volume yet, but it can get one at any moment.
				// So the deletion requires this version, unless the caller already requires one.
				conditions.ResourceVersion = new(live.GetResourceVersion())
			}
		}
	}

	options := metav1.DeleteOptions{PropagationPolicy: &dependents, Preconditions: conditions}
	_, err := retryBriefly(ctx, func() (struct{}, error) {
		return struct{}{}, c.resource(t, namespace).Delete(ctx, name, options)
	})

	// If an admission policy has denied the deletion of a Secret, the error gets the name of that policy.
	return c.notePolicy(ctx, t, namespace, name, nil, err)
}

// sharedPVCListsKey is the context key for the lists of [SharePVCLists].
type sharedPVCListsKey struct{}

// SharePVCLists returns a context in which the deletions of custom resources share their [PVCLists].
// Any custom resource may own PVCs, so each deletion would otherwise list them again.
func SharePVCLists(ctx context.Context) context.Context {
	return context.WithValue(ctx, sharedPVCListsKey{}, new(PVCLists))
}

// checkDeletion returns an error if deleting an object would destroy data without approval.
func checkDeletion(ctx context.Context, c *Cluster, live *unstructured.Unstructured) error {
	shared, hasSharedLists := ctx.Value(sharedPVCListsKey{}).(*PVCLists)
	if hasSharedLists && loss.IsCustom(live.GroupVersionKind().GroupKind()) {
		// Only custom resources use the lists of [SharePVCLists]. These remember an error, even a temporary one.
		// So an error leads to a new read below.
		if dataOwner, err := shared.DataOwner(ctx, c, live); err == nil {
			return Refusal(dataOwner, nil, approvedLosses(ctx))
		}
	}

	dataOwner, err := c.DataOwner(ctx, live)
	if err != nil {
		return err
	}
	return Refusal(dataOwner, nil, approvedLosses(ctx))
}

// readAgain reads an object. Unlike [Cluster.Get], it never reuses an earlier answer.
func readAgain(
	ctx context.Context, c *Cluster, t object.Type, namespace, name string,
) (*unstructured.Unstructured, error) {
	return retryBriefly(ctx, func() (*unstructured.Unstructured, error) {
		return c.resource(t, namespace).Get(ctx, name, metav1.GetOptions{})
	})
}
