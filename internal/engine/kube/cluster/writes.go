package cluster

import (
	"context"
	"encoding/json"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const (
	// Persist makes the API server store the written object.
	Persist Mode = iota
	// DryRun makes the API server do everything except storing the object.
	DryRun
)

// Mode says whether the API server stores what is written.
type Mode int

// dryRun returns the value for the field DryRun in the options of a request.
func (m Mode) dryRun() []string {
	if m == DryRun {
		return []string{metav1.DryRunAll}
	}
	return nil
}

// Apply writes an object with server-side apply. It takes over fields that other managers hold. A
// UID or resourceVersion in the object's metadata is a precondition.
//
// obj must be complete, because the API server removes the fields that only we manage, and that obj lacks. To set
// single fields, use [Cluster.Merge].
//
// Like all writes and deletions, it is not sent if it would destroy data without approval; see [Approve].
func (c *Cluster) Apply(
	ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode,
) (*unstructured.Unstructured, error) {
	obj = object.WithStoredMergeKeys(obj)
	applied, err := c.apply(ctx, t, obj, mode)
	if withoutNulls := withoutRefusedNulls(obj, err); withoutNulls != nil {
		// A template has rendered a key without a value. In a create or a PUT, the API server drops
		// such a null if the field is not nullable. In an apply, it refuses the object instead.
		return c.apply(ctx, t, withoutNulls, mode)
	}
	return applied, err
}

// apply is [Cluster.Apply] without the second attempt.
func (c *Cluster) apply(
	ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.guardedWrite(ctx, t, mode, func(mode Mode, checkedVersion string) (*unstructured.Unstructured, error) {
		sent := obj
		if checkedVersion != "" && obj.GetResourceVersion() == "" {
			// The write is known to destroy no unapproved data only for this version of the live object.
			// A resourceVersion of the caller, such as CreateOnly, is a precondition already.
			sent = obj.DeepCopy()
			sent.SetResourceVersion(checkedVersion)
		}
		body, err := json.Marshal(sent.Object)
		if err != nil {
			return nil, err
		}

		options := metav1.PatchOptions{FieldManager: c.fieldManager, Force: new(true), DryRun: mode.dryRun()}
		resource := c.resource(t, obj.GetNamespace())
		applied, err := resource.Patch(withWarningSubject(ctx, obj), obj.GetName(), types.ApplyPatchType, body, options)

		// Two refusals get a note: which admission policy has denied a Secret, and that a headless
		// Service can only change its type by a recreation. Other errors, and nil, stay as they are.
		err = c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
		return applied, noteHeadless(obj, err)
	})
}

// CreateOnly is a resourceVersion for objects that [Cluster.Apply] may create but not change. If
// the object exists, the API server answers with a conflict.
const CreateOnly = "1"

// Create creates an object. It fails if the object exists.
func (c *Cluster) Create(
	ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.guardedWrite(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		options := metav1.CreateOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
		created, err := c.resource(t, obj.GetNamespace()).Create(withWarningSubject(ctx, obj), obj, options)

		// If an admission policy has denied a Secret, the error gets the name of that policy.
		return created, c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
	})
}

// Put replaces the whole live object with an HTTP PUT. The resourceVersion of obj is a precondition.
func (c *Cluster) Put(
	ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.guardedWrite(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		options := metav1.UpdateOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
		written, err := c.resource(t, obj.GetNamespace()).Update(withWarningSubject(ctx, obj), obj, options)

		// A refusal gets the same notes as in apply.
		err = c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
		return written, noteHeadless(obj, err)
	})
}

// ForPut returns an object as [Cluster.Put] takes it: with the resourceVersion and the UID
// of the live object as preconditions. It also gets the live finalizers. The PUT would remove them
// otherwise, and their controllers would miss the deletion of the object.
func ForPut(obj, live *unstructured.Unstructured) *unstructured.Unstructured {
	put := obj.DeepCopy()
	put.SetResourceVersion(live.GetResourceVersion())
	put.SetUID(live.GetUID())
	put.SetFinalizers(appendMissing(put.GetFinalizers(), live.GetFinalizers()))
	return put
}

// appendMissing returns the first list, followed by what only the second one has.
func appendMissing(first, second []string) []string {
	for _, text := range second {
		if !slices.Contains(first, text) {
			first = append(first, text)
		}
	}
	return first
}

// Delete deletes an object, and its dependents in the background. If uid is not empty, it is a
// precondition.
func (c *Cluster) Delete(ctx context.Context, t object.Type, namespace, name string, uid types.UID) error {
	var conditions *metav1.Preconditions
	if uid != "" {
		conditions = &metav1.Preconditions{UID: &uid}
	}
	return c.guardedDelete(ctx, t, namespace, name, Background, conditions)
}

// Propagation says what happens to the dependents of an object that is deleted.
type Propagation = metav1.DeletionPropagation

const (
	// Background deletes the dependents after the object.
	Background = metav1.DeletePropagationBackground
	// Foreground deletes them first, so that the pods of a workload are gone when the workload is.
	Foreground = metav1.DeletePropagationForeground
	// Orphan leaves them in the cluster.
	Orphan = metav1.DeletePropagationOrphan
)

// DeleteUnchanged deletes an object, but fails if it has changed since it was read.
func (c *Cluster) DeleteUnchanged(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, dependents Propagation,
) error {
	conditions := &metav1.Preconditions{
		UID:             new(live.GetUID()),
		ResourceVersion: new(live.GetResourceVersion()),
	}
	return c.guardedDelete(ctx, t, live.GetNamespace(), live.GetName(), dependents, conditions)
}

// SetMetadata sets labels and annotations of an object, and removes those whose value is nil. It
// fails if the object has changed since it was read.
func (c *Cluster) SetMetadata(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, labels, annotations map[string]any, mode Mode,
) (*unstructured.Unstructured, error) {
	// In a merge patch, the UID and the resourceVersion act as preconditions.
	metadata := map[string]any{
		"uid":             live.GetUID(),
		"resourceVersion": live.GetResourceVersion(),
		"labels":          labels,
		"annotations":     annotations,
	}
	return c.Merge(ctx, t, live, map[string]any{"metadata": metadata}, mode)
}

// Merge applies a JSON merge patch to an object. live only gives the namespace and the name, so any
// precondition has to be in the content.
func (c *Cluster) Merge(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, content map[string]any, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.patch(ctx, t, live, types.MergePatchType, content, mode)
}

// SetField replaces an existing field of an object. It fails if another object has taken its name,
// but accepts other changes since live was read, because [Cluster.TakeOver] may have made some.
// The keys in path are not escaped, so they must contain no "/" or "~".
func (c *Cluster) SetField(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, value any, path ...string,
) error {
	_, err := c.guardedWrite(ctx, t, Persist, func(mode Mode, checkedVersion string) (*unstructured.Unstructured, error) {
		operations := []Operation{
			{Op: "test", Path: "/metadata/uid", Value: live.GetUID()},
			{Op: "replace", Path: "/" + strings.Join(path, "/"), Value: value},
		}
		if checkedVersion != "" {
			// guardedWrite has found no unapproved loss of data, but only for this version. If an autoscaler has
			// added a replica to a StatefulSet since, setting the replicas would delete its PVC.
			operations = append(operations, requireVersion(checkedVersion))
		}
		return c.sendPatch(ctx, t, live, types.JSONPatchType, operations, mode)
	})
	return err
}

// Operation is one operation of a JSON patch.
type Operation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value"`
}

// PatchUnchanged applies a JSON patch to an object. It fails with a conflict if the object has
// changed since it was read.
func (c *Cluster) PatchUnchanged(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, operations []Operation,
) (*unstructured.Unstructured, error) {
	precondition := requireVersion(live.GetResourceVersion())
	patched, err := c.patch(ctx, t, live, types.JSONPatchType, append(slices.Clone(operations), precondition), Persist)
	if !apierrors.IsInvalid(err) {
		return patched, err
	}

	// The API server runs the operations before it compares versions, so a conflict can look like an
	// invalid patch. For example, the request is repeated after a lost answer, and a field to remove
	// is already gone.
	current, readErr := c.Get(ctx, t, live.GetNamespace(), live.GetName())
	if readErr == nil && current.GetResourceVersion() != live.GetResourceVersion() {
		return nil, apierrors.NewConflict(t.Resource.GroupResource(), live.GetName(), err)
	}
	return nil, err
}

// requireVersion returns the operation that ties a JSON patch to a resourceVersion. The API server answers
// with a conflict if the patched object has an outdated one.
func requireVersion(resourceVersion string) Operation {
	return Operation{Op: "replace", Path: "/metadata/resourceVersion", Value: resourceVersion}
}

// patch sends content as a patch of the given format. It adds no precondition.
func (c *Cluster) patch(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, format types.PatchType, content any, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.guardedWrite(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		return c.sendPatch(ctx, t, live, format, content, mode)
	})
}

// sendPatch sends one request with a patch. Only a [sender] may call it, so that no patch escapes the guard.
func (c *Cluster) sendPatch(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, format types.PatchType, content any, mode Mode,
) (*unstructured.Unstructured, error) {
	patch, err := json.Marshal(content)
	if err != nil {
		return nil, err
	}

	options := metav1.PatchOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
	patched, err := c.resource(t, live.GetNamespace()).Patch(ctx, live.GetName(), format, patch, options)
	if err != nil {
		// If an admission policy has denied a Secret, the error gets the name of that policy.
		// notePolicy takes the sent values as decoded JSON, to keep them out of the message.
		var sent any
		_ = json.Unmarshal(patch, &sent) // It was encoded above.
		return nil, c.notePolicy(ctx, t, live.GetNamespace(), live.GetName(), sent, err)
	}
	return patched, nil
}
