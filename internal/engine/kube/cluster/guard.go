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

type namedLossesKey struct{}

// Approve returns a context whose requests may destroy the given data. All other requests that would
// destroy data are not sent, and fail with the error of [Refusal].
func Approve(ctx context.Context, namedLosses loss.NamedLosses) context.Context {
	return context.WithValue(ctx, namedLossesKey{}, slices.Concat(approved(ctx), namedLosses))
}

func approved(ctx context.Context) loss.NamedLosses {
	namedLosses, _ := ctx.Value(namedLossesKey{}).(loss.NamedLosses)
	return namedLosses
}

// IsNamedLoss reports whether a context approves the deletion of an object itself, and not only of its Namespace.
func IsNamedLoss(ctx context.Context, id object.ID, uid types.UID) bool {
	return approved(ctx).Has(loss.Data{ID: id, UID: uid})
}

// errUnnamed is the cause of every [Refusal].
var errUnnamed = errors.New("which the plan did not announce")

// UnnamedTitle is the title of errors about data that the plan has not named.
const UnnamedTitle = "Data would be deleted without approval"

// IsUnnamed reports whether a request was not sent because it would destroy data.
func IsUnnamed(err error) bool { return errors.Is(err, errUnnamed) }

// Refusal returns the error about a request for an object that would destroy data which the plan has not
// named; nil if there is no such data. after is nil for a deletion.
func Refusal(live loss.DataOwner, after loss.Rules, namedLosses loss.NamedLosses) error {
	lost := namedLosses.Lacks(loss.Of(live, after))
	if len(lost) == 0 {
		return nil
	}
	cause, advice := "deleting it", "Run terraform plan again, with a refresh. It names the data that the apply deletes."
	switch kind := live.ID.GroupKind(); {
	case after == nil:
	case kind == object.StatefulSetKind:
		cause = "with whenScaled: Delete, the new number of replicas"
		advice = "To keep the PVCs, set persistentVolumeClaimRetentionPolicy.whenScaled to Retain. " +
			"To delete them, first apply whenScaled: Delete with the current number of replicas. Then plan the smaller number."
	case kind == object.VolumeKind:
		cause = "the volume is not bound to a PVC, so the new persistentVolumeReclaimPolicy"
		advice = "To keep the volume, set persistentVolumeReclaimPolicy to Retain. To delete it, first apply Retain, and then plan the change."
	}
	if after != nil {
		advice = "If the object has changed since the plan, run terraform plan again. " + advice
	}
	return &fault.ObjectError{ID: live.ID, Title: UnnamedTitle,
		Err: fmt.Errorf("%s would destroy the data of %s, %w", cause, phrase.Listed(loss.Keys(lost)), errUnnamed), Advice: advice}
}

// A sender sends one write. If version is not empty and the write has no precondition of its own, the
// object must still have this resourceVersion.
type sender func(mode Mode, version string) (*unstructured.Unstructured, error)

// pinAttempts is how often a write is checked again, because a controller has changed the object after the
// check.
const pinAttempts = 10

// write sends a write, unless it would destroy data that is not approved. Every write passes here.
func (c *Cluster) write(ctx context.Context, t object.Type, mode Mode, send sender) (*unstructured.Unstructured, error) {
	for attempt := 1; ; attempt++ {
		var version string
		if mode == Persist && loss.HasRules(t.GVK.GroupKind()) {
			var err error
			if version, err = checkWrite(ctx, c, t, send); err != nil {
				return nil, err
			}
		}
		written, err := retry(ctx, func() (*unstructured.Unstructured, error) { return send(mode, version) })
		if err == nil || version == "" || ReasonOf(err) != Conflict || attempt == pinAttempts {
			return written, err
		}
	}
}

// checkWrite refuses a write that would destroy data. Only a dry run knows the result of a merge, and of
// admission. It returns the resourceVersion on which the answer depends; empty if it depends on none.
func checkWrite(ctx context.Context, c *Cluster, t object.Type, send sender) (version string, err error) {
	written, err := retry(ctx, func() (*unstructured.Unstructured, error) { return send(DryRun, "") })
	if err != nil {
		return "", err
	}
	after := loss.RulesOf(written.Object)
	if !after.DeletesSurplusPVCs() && !after.Reclaims() {
		return "", nil
	}
	live, err := readAgain(ctx, c, t, written.GetNamespace(), written.GetName())
	if IsGone(err) {
		// A new StatefulSet adopts the pods that a former one has left.
		live, err = written.DeepCopy(), nil
		loss.Keep(t.GVK.GroupKind(), live.Object)
	}
	if err != nil {
		return "", err
	}
	dataOwner, err := c.DataOwner(ctx, live)
	if err != nil {
		return "", err
	}
	return written.GetResourceVersion(), Refusal(dataOwner, after, approved(ctx))
}

// delete sends a deletion, unless it would destroy data that is not approved. Every deletion passes here.
func (c *Cluster) delete(
	ctx context.Context, t object.Type, namespace, name string, dependents Propagation, conditions *metav1.Preconditions,
) error {
	if kind := t.GVK.GroupKind(); loss.IsData(kind) || loss.IsDataOwner(kind) && dependents != Orphan {
		live, err := readAgain(ctx, c, t, namespace, name)
		if err != nil {
			return err
		}
		if conditions == nil {
			conditions = metav1.NewUIDPreconditions(string(live.GetUID()))
		}
		// The API server refuses to delete another object.
		if *conditions.UID == live.GetUID() {
			if err := checkDeletion(ctx, c, live); err != nil {
				return err
			}
			if loss.IsUnbound(live, c.fieldManager) && conditions.ResourceVersion == nil {
				// The PVC can get a volume at any moment.
				conditions.ResourceVersion = new(live.GetResourceVersion())
			}
		}
	}
	options := metav1.DeleteOptions{PropagationPolicy: &dependents, Preconditions: conditions}
	_, err := retry(ctx, func() (struct{}, error) {
		return struct{}{}, c.resource(t, namespace).Delete(ctx, name, options)
	})
	return c.notePolicy(ctx, t, namespace, name, nil, err)
}

type sharedPVCListsKey struct{}

// SharePVCLists returns a context in which the deletions of custom resources share their [PVCLists].
func SharePVCLists(ctx context.Context) context.Context {
	return context.WithValue(ctx, sharedPVCListsKey{}, new(PVCLists))
}

func checkDeletion(ctx context.Context, c *Cluster, live *unstructured.Unstructured) error {
	if shared, ok := ctx.Value(sharedPVCListsKey{}).(*PVCLists); ok && loss.IsCustom(live.GroupVersionKind().GroupKind()) {
		// The lists remember an error, so only a new read can get past it.
		if dataOwner, err := shared.DataOwner(ctx, c, live); err == nil {
			return Refusal(dataOwner, nil, approved(ctx))
		}
	}
	dataOwner, err := c.DataOwner(ctx, live)
	if err != nil {
		return err
	}
	return Refusal(dataOwner, nil, approved(ctx))
}

// readAgain reads an object. Unlike [Cluster.Get], it never reuses an earlier answer.
func readAgain(ctx context.Context, c *Cluster, t object.Type, namespace, name string) (*unstructured.Unstructured, error) {
	return retry(ctx, func() (*unstructured.Unstructured, error) {
		return c.resource(t, namespace).Get(ctx, name, metav1.GetOptions{})
	})
}
