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
	// Persist keeps the written object.
	Persist Mode = iota
	// DryRun makes the API server do everything except keeping the object.
	DryRun
)

// Mode says whether the API server keeps what is written.
type Mode int

func (m Mode) dryRun() []string {
	if m == DryRun {
		return []string{metav1.DryRunAll}
	}
	return nil
}

// Apply writes an object with server-side apply. It takes over fields that other managers hold. A
// UID or resourceVersion in the object's metadata is a precondition.
func (c *Cluster) Apply(ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode) (*unstructured.Unstructured, error) {
	applied, err := c.apply(ctx, t, obj, mode)
	if without := withoutRefusedNulls(obj, err); without != nil {
		return c.apply(ctx, t, without, mode)
	}
	return applied, err
}

func (c *Cluster) apply(ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode) (*unstructured.Unstructured, error) {
	return c.write(ctx, t, mode, func(mode Mode, version string) (*unstructured.Unstructured, error) {
		sent := obj
		if version != "" && obj.GetResourceVersion() == "" {
			sent = obj.DeepCopy()
			sent.SetResourceVersion(version)
		}
		body, err := json.Marshal(sent.Object)
		if err != nil {
			return nil, err
		}
		options := metav1.PatchOptions{FieldManager: c.fieldManager, Force: new(true), DryRun: mode.dryRun()}
		applied, err := c.resource(t, obj.GetNamespace()).Patch(writing(ctx, obj), obj.GetName(), types.ApplyPatchType, body, options)
		err = c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
		return applied, noteHeadless(obj, err)
	})
}

// CreateOnly is a resourceVersion for objects that [Cluster.Apply] may create but not change. If
// the object exists, the API server answers with a conflict.
const CreateOnly = "1"

// Create creates an object. It fails if the object exists.
func (c *Cluster) Create(ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode) (*unstructured.Unstructured, error) {
	return c.write(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		options := metav1.CreateOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
		created, err := c.resource(t, obj.GetNamespace()).Create(writing(ctx, obj), obj, options)
		return created, c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
	})
}

// Put replaces the live object. The resourceVersion of obj is a precondition.
func (c *Cluster) Put(ctx context.Context, t object.Type, obj *unstructured.Unstructured, mode Mode) (*unstructured.Unstructured, error) {
	return c.write(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		options := metav1.UpdateOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
		replaced, err := c.resource(t, obj.GetNamespace()).Update(writing(ctx, obj), obj, options)
		err = c.notePolicy(ctx, t, obj.GetNamespace(), obj.GetName(), valuesOfSecret(obj), err)
		return replaced, noteHeadless(obj, err)
	})
}

// ForPut returns an object as [Cluster.Put] takes it: with the resourceVersion and the UID
// of the live object as preconditions, and with its finalizers.
func ForPut(obj, live *unstructured.Unstructured) *unstructured.Unstructured {
	put := obj.DeepCopy()
	put.SetResourceVersion(live.GetResourceVersion())
	put.SetUID(live.GetUID())
	put.SetFinalizers(union(put.GetFinalizers(), live.GetFinalizers()))
	return put
}

// union returns the first list, followed by what only the second one has.
func union(first, second []string) []string {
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
	return c.delete(ctx, t, namespace, name, Background, conditions)
}

// Propagation says what happens to the dependents of an object that is deleted.
type Propagation = metav1.DeletionPropagation

// Background deletes the dependents after the object. Foreground deletes them first, so that the pods
// of a workload are gone when the workload is. Orphan keeps them.
const (
	Background = metav1.DeletePropagationBackground
	Foreground = metav1.DeletePropagationForeground
	Orphan     = metav1.DeletePropagationOrphan
)

// DeleteUnchanged deletes an object, but fails if it has changed since it was read.
func (c *Cluster) DeleteUnchanged(ctx context.Context, t object.Type, live *unstructured.Unstructured, dependents Propagation) error {
	uid, version := live.GetUID(), live.GetResourceVersion()
	return c.delete(ctx, t, live.GetNamespace(), live.GetName(), dependents, &metav1.Preconditions{UID: &uid, ResourceVersion: &version})
}

// SetMetadata sets labels and annotations of an object, and removes those whose value is nil. It
// fails if the object has changed since it was read.
func (c *Cluster) SetMetadata(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, labels, annotations map[string]any, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.Merge(ctx, t, live, map[string]any{"metadata": map[string]any{
		"uid": live.GetUID(), "resourceVersion": live.GetResourceVersion(), "labels": labels, "annotations": annotations,
	}}, mode)
}

// Merge applies a JSON merge patch to an object.
func (c *Cluster) Merge(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, content map[string]any, mode Mode,
) (*unstructured.Unstructured, error) {
	return c.patch(ctx, t, live, types.MergePatchType, content, mode)
}

// SetField replaces an existing field of an object. It fails if another object has taken its name,
// but accepts other changes, because [Cluster.TakeOver] may have made some.
func (c *Cluster) SetField(ctx context.Context, t object.Type, live *unstructured.Unstructured, value any, path ...string) error {
	_, err := c.patch(ctx, t, live, types.JSONPatchType, []Operation{
		{Op: "test", Path: "/metadata/uid", Value: live.GetUID()}, {Op: "replace", Path: "/" + strings.Join(path, "/"), Value: value},
	}, Persist)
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
	patched, err := c.patch(ctx, t, live, types.JSONPatchType, append(slices.Clone(operations), Operation{
		Op: "replace", Path: "/metadata/resourceVersion", Value: live.GetResourceVersion(),
	}), Persist)
	if !apierrors.IsInvalid(err) {
		return patched, err
	}
	// The API server runs the operations before it compares versions. After a lost answer, a field to remove is already gone.
	if now, readErr := c.Get(ctx, t, live.GetNamespace(), live.GetName()); readErr == nil && now.GetResourceVersion() != live.GetResourceVersion() {
		return nil, apierrors.NewConflict(t.Resource.GroupResource(), live.GetName(), err)
	}
	return nil, err
}

func (c *Cluster) patch(
	ctx context.Context, t object.Type, live *unstructured.Unstructured, format types.PatchType, content any, mode Mode,
) (*unstructured.Unstructured, error) {
	patch, err := json.Marshal(content)
	if err != nil {
		return nil, err
	}
	return c.write(ctx, t, mode, func(mode Mode, _ string) (*unstructured.Unstructured, error) {
		options := metav1.PatchOptions{FieldManager: c.fieldManager, DryRun: mode.dryRun()}
		patched, err := c.resource(t, live.GetNamespace()).Patch(ctx, live.GetName(), format, patch, options)
		if err != nil {
			var sent any
			_ = json.Unmarshal(patch, &sent) // It was encoded above.
			return nil, c.notePolicy(ctx, t, live.GetNamespace(), live.GetName(), sent, err)
		}
		return patched, nil
	})
}
