package drift

import (
	"context"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// filledField is a field that the cluster fills in.
//
// Some fields get their values from the cluster, although manifests contain a placeholder or an
// initial value. Such a value is no drift, and an update leaves it alone, like an ignored field. Plan
// and digest still follow the manifest.
type filledField struct {
	// pattern is a JSON pointer; see [jsonvalue.Expand].
	pattern string
	// stays reports whether a live value at the path outranks the manifest.
	stays func(manifest map[string]any, at fieldpath.Path, live *unstructured.Unstructured) bool
}

// filledFields are the fields that the cluster fills in, by kind.
var filledFields = map[string][]filledField{
	"MutatingWebhookConfiguration.admissionregistration.k8s.io": {{"/webhooks/*/clientConfig/caBundle", isPlaceholder}},
	"ValidatingWebhookConfiguration.admissionregistration.k8s.io": {
		{"/webhooks/*/clientConfig/caBundle", isPlaceholder},
		{"/webhooks/*/failurePolicy", isClosedByIstio},
	},
	"CustomResourceDefinition.apiextensions.k8s.io": {{"/spec/conversion/webhook/clientConfig/caBundle", isPlaceholder}},
	"APIService.apiregistration.k8s.io":             {{"/spec/caBundle", isPlaceholder}},
	"ClusterRole.rbac.authorization.k8s.io":         {{"/rules", isAggregated}},
	"PersistentVolume":                              {{"/spec/claimRef", isUnset}, {"/spec/capacity/storage", isLarger}},
	"PersistentVolumeClaim": {
		{"/spec/volumeName", isPlaceholder},
		{"/spec/storageClassName", isUnset},
		{object.PVCSize, isLarger},
		{"/metadata/annotations/pv.kubernetes.io~1bind-completed", isUnset},
		{"/metadata/annotations/pv.kubernetes.io~1bound-by-controller", isUnset},
		{"/metadata/annotations/volume.kubernetes.io~1selected-node", isUnset},
		{"/metadata/annotations/volume.kubernetes.io~1storage-provisioner", isUnset},
		{"/metadata/annotations/volume.beta.kubernetes.io~1storage-provisioner", isUnset},
	},
}

// rolloutRevision counts the rollouts of a Deployment. A manifest has it if it was exported from a cluster.
const rolloutRevision = "/metadata/annotations/deployment.kubernetes.io~1revision"

// always is the [filledField.stays] of a field whose live value wins in any case.
func always(map[string]any, fieldpath.Path, *unstructured.Unstructured) bool { return true }

// isUnset reports whether a manifest lacks a field, or sets it to null.
func isUnset(manifest map[string]any, at fieldpath.Path, _ *unstructured.Unstructured) bool {
	value, _ := fields.At(manifest, at)
	return value == nil
}

// isPlaceholder reports whether a manifest leaves a field blank in a map that it has, and the live object has another
// value. "Cg==" is a line break in base64, which generators of manifests write as a CA bundle.
func isPlaceholder(manifest map[string]any, at fieldpath.Path, live *unstructured.Unstructured) bool {
	parent, _ := fields.At(manifest, at[:len(at)-1])
	value, _ := fields.At(manifest, at)
	filled, _ := fields.At(live.Object, at)
	blank := value == nil || value == "" || value == "Cg=="
	return parent != nil && value != filled && blank
}

// isAggregated reports whether a ClusterRole gets its rules from other ClusterRoles.
func isAggregated(manifest map[string]any, _ fieldpath.Path, _ *unstructured.Unstructured) bool {
	return manifest["aggregationRule"] != nil
}

// isLarger reports whether a live volume is larger than its manifest says. It cannot shrink again, but a request
// that it has not reached can be corrected.
func isLarger(manifest map[string]any, at fieldpath.Path, live *unstructured.Unstructured) bool {
	value, _ := fields.At(manifest, at)
	size, _ := fields.At(live.Object, at)
	return object.CompareSizes(size, value) > 0 && !object.CanAskForLess(live.Object, value)
}

// isClosedByIstio reports whether istiod has set the failure policy of one of the manifest's webhooks to Fail, as it
// does once that webhook works. Its field manager is pilot-discovery.
func isClosedByIstio(manifest map[string]any, at fieldpath.Path, live *unstructured.Unstructured) bool {
	webhook, _ := fields.At(manifest, at[:len(at)-1])
	policy, _ := fields.At(live.Object, at)
	return webhook != nil && policy == "Fail" && fieldmanager.Read(live).Where(fieldmanager.Named("pilot-discovery")).Has(at)
}

// FilledByCluster returns the fields of a live object that the cluster has filled in, and pointers to those of
// them that the manifest has. A value that this provider has set does not count.
func FilledByCluster(
	ctx context.Context, s *session.Access, manifest map[string]any, live *unstructured.Unstructured,
) (*fieldpath.Set, []string, error) {
	isInLive := func(f filledField) bool { return len(jsonvalue.Expand(live.Object, f.pattern)) > 0 }
	if !slices.ContainsFunc(filledFieldsOf(manifest, live), isInLive) {
		// Most objects have no such field, and need no schema.
		return fieldpath.NewSet(), nil, nil
	}

	ours, err := OwnFields(s, live)
	if err != nil {
		return nil, nil, err
	}
	projected, err := Project(ctx, s, manifest, live.Object)
	if err != nil {
		return nil, nil, err
	}
	return projected.filled(manifest, live, ours)
}

// filledFieldsOf returns the fields that the cluster may fill in for an object.
func filledFieldsOf(manifest map[string]any, live *unstructured.Unstructured) []filledField {
	kind := live.GroupVersionKind().GroupKind().String()
	// Every live Deployment has a revision, so an entry in filledFields would cost each of them a projection.
	if _, exported := jsonvalue.ValueAt(manifest, rolloutRevision); exported && kind == "Deployment.apps" {
		return []filledField{{rolloutRevision, always}}
	}
	return filledFields[kind]
}

// filled does the work of [FilledByCluster]. ours are the fields that the provider manages.
func (p *Projection) filled(
	manifest map[string]any, live *unstructured.Unstructured, ours *fieldpath.Set,
) (all *fieldpath.Set, pointers []string, _ error) {
	all = fieldpath.NewSet()
	for _, field := range filledFieldsOf(manifest, live) {
		found, err := p.leavesMatching(p.Live, []string{field.pattern})
		if err != nil {
			return nil, nil, err
		}
		found = fields.Filter(found, func(path fieldpath.Path) bool {
			return !ours.Has(path) && field.stays(manifest, path, live)
		})
		all = all.Union(found)

		// Find the same fields in the manifest. A list item, such as a webhook, can have another index there, so
		// compare the paths, which identify it by its key.
		for _, pointer := range jsonvalue.Expand(manifest, field.pattern) {
			asked, err := p.leavesMatching(p.Applied, []string{pointer})
			if err != nil {
				return nil, nil, err
			}
			if !asked.Intersection(found).Empty() {
				pointers = append(pointers, pointer)
			}
		}
	}
	return all, pointers, nil
}
