package restore

import (
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Result says how an object was restored.
type Result struct {
	// Live is the object as it is now.
	Live *unstructured.Unstructured
	// Changed reports whether the object had to be written.
	Changed bool
	// Grown reports whether the object is a PVC that the update has enlarged. It keeps its
	// size.
	Grown bool
	// Retains reports whether the object has got the policy Retain, because its former content would have
	// destroyed data.
	Retains bool
}

// Object restores an object that still exists. It can be repeated after an interruption. If the
// object changes in the meantime, it returns a conflict. Then read the object again and repeat.
//
// A rollback restores whole objects, not only the fields that the component owned. An update can
// also take fields from others, such as the replicas of an autoscaler. An apply of the former
// manifest would reset them to defaults. The field managers show what others have changed since.
// Therefore a rollback writes the content first, and then the field managers if they still differ.
func Object(
	ctx context.Context,
	s *session.Access,
	served object.Type,
	original record.Original,
	live *unstructured.Unstructured,
) (Result, error) {
	result := Result{Live: live}
	before := original.Object.DeepCopy()
	result.Grown = keepSize(before, live)
	changes, err := compare(ctx, s, original, before, live)
	if err != nil {
		return result, fmt.Errorf("comparing it with its previous content: %w", err)
	}

	// First the content.
	if operations := operationsFor(live, changes.content); len(operations) > 0 {
		// For a custom resource, one server-side apply may restore both the content and the managers.
		if applied := formerApply(ctx, s, served, before, live, changes.content); applied != nil {
			result.Live, err = s.Cluster.Apply(ctx, served, applied, cluster.Persist)
		} else {
			result.Live, err = s.Cluster.PatchUnchanged(ctx, served, live, operations)
		}
		if cluster.IsUnnamedLoss(err) {
			// The write was not sent, because it would destroy data whose loss no plan has announced. For example, the
			// former StatefulSet has fewer replicas and whenScaled: Delete. So the object gets the policy Retain. The
			// same goes for a released PersistentVolume.
			loss.SetRetain(served.GVK.GroupKind(), changes.content)
			result.Retains = true
			result.Live, err = s.Cluster.PatchUnchanged(ctx, served, live, operationsFor(live, changes.content))
		}
		if err != nil {
			return result, err
		}
		result.Changed = true
	}

	// Then the field managers, unless the write has already restored them.
	owners, err := managersAfter(s, original, result.Live, changes.theirs)
	if err != nil {
		return result, err
	}
	if owners.Equal(fieldmanager.Read(result.Live)) {
		return result, nil
	}

	awaitStatus(ctx, s, served, live, result.Live)
	restored, err := s.Cluster.SetManagers(ctx, served, result.Live, owners)
	if err != nil {
		return result, err
	}
	result.Live = restored
	result.Changed = true
	return result, nil
}

// keepSize leaves a PVC the size that it has now, because volumes cannot shrink. It reports
// whether the PVC has grown.
func keepSize(before, live *unstructured.Unstructured) bool {
	if live.GroupVersionKind().GroupKind() != object.PVCKind {
		return false
	}

	was, _ := jsonvalue.ValueAt(before.Object, object.PVCSize)
	is, _ := jsonvalue.ValueAt(live.Object, object.PVCSize)
	if object.CompareSizes(was, is) == 0 {
		return false
	}
	jsonvalue.SetValueAt(before.Object, object.PVCSize, is)
	return true
}

// systemMetadata are the fields of the metadata that only the API server sets.
var systemMetadata = []string{
	"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation",
	"managedFields", "resourceVersion", "selfLink", "uid",
}

// writableContent returns the content of an object without its status and what only the API server sets.
func writableContent(obj *unstructured.Unstructured) map[string]any {
	copied := obj.DeepCopy()
	delete(copied.Object, "status")
	for _, field := range systemMetadata {
		unstructured.RemoveNestedField(copied.Object, "metadata", field)
	}
	return copied.Object
}

// operationsFor returns the JSON patch that turns a live object into the wanted content. It is empty
// if nothing differs.
func operationsFor(live *unstructured.Unstructured, wanted map[string]any) []cluster.Operation {
	is := writableContent(live)
	// The metadata is patched key by key, because replacing it as a whole would drop what the API server has set.
	metadata, _ := is["metadata"].(map[string]any)
	wantedMetadata, _ := wanted["metadata"].(map[string]any)
	operations := differences("/metadata/", metadata, wantedMetadata, "name", "namespace")
	return append(operations, differences("/", is, wanted, "apiVersion", "kind", "metadata")...)
}

// differences returns the operations for the keys in which two maps differ. In a JSON patch, "add" also replaces.
func differences(path string, is, wanted map[string]any, except ...string) []cluster.Operation {
	var operations []cluster.Operation
	for key, value := range wanted {
		if slices.Contains(except, key) {
			continue
		}
		if current, has := is[key]; !has || !equality.Semantic.DeepEqual(current, value) {
			operations = append(operations, cluster.Operation{
				Op:    "add",
				Path:  path + jsonvalue.Escape(key),
				Value: value,
			})
		}
	}

	for key := range is {
		if _, stays := wanted[key]; !stays && !slices.Contains(except, key) {
			operations = append(operations, cluster.Operation{Op: "remove", Path: path + jsonvalue.Escape(key)})
		}
	}
	return operations
}
