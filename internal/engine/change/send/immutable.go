package send

import (
	"cmp"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// immutableChanges returns a sentence that names the immutable fields which change in a StatefulSet or a PVC,
// without their values. It is empty for other refusals.
func immutableChanges(s *session.Access, change *decide.Change, err *fault.ServerError) string {
	if change.Live == nil || !cluster.IsImmutable(err) {
		return ""
	}

	sent := change.WithoutIgnored(change.Object.Object)
	var before, after map[string]any
	switch change.ID.GroupKind() {
	case object.StatefulSetKind:
		before = immutableSpec(change.Live.Object)
		after = immutableSpec(sent)
	case object.PVCKind:
		before, after = immutablePVCSpecs(change.Live.Object, sent)
	}
	if before == nil || after == nil {
		return ""
	}

	// The live spec also differs in fields that cannot be the cause: the update does not set them, or the refusal is
	// about others. They get their live values, so that the comparison does not name them.
	notIgnored := change.WithoutIgnored(change.Live.Object)
	for name := range before {
		has := func(set map[string]any) bool {
			_, ok := jsonvalue.ValueAt(set, "/spec/"+name)
			return ok
		}
		ignored := has(change.Live.Object) && !has(notIgnored)
		unpatched := change.IsPatch() && !has(sent)
		filled := change.Preserved.Fields != nil && change.Preserved.Fields.Has(fieldpath.MakePathOrDie("spec", name))
		keepsLiveValue := ignored || filled || unpatched
		if keepsLiveValue || !mayConcern(cluster.Message(err.Cause, false), name) {
			after[name] = before[name]
		}
	}

	withoutValues := *change
	withoutValues.Privacy.NoValues = true
	lines := display.ViewOf(s.OwnerLabels(), &withoutValues).Differences(
		&unstructured.Unstructured{Object: map[string]any{"spec": before}},
		&unstructured.Unstructured{Object: map[string]any{"spec": after}})
	if len(lines) == 0 {
		return ""
	}
	for i, line := range lines {
		lines[i] = strings.TrimSpace(line)
	}
	return "The API server refuses these differences (" + phrase.Listed(lines) + "). "
}

// mayConcern reports whether a refusal can be about a field of the spec. Older API servers list only the mutable
// fields. Newer ones name the refused field, but not the part of it that changes. For a PVC, they refuse the whole
// spec.
func mayConcern(refusal, field string) bool {
	if _, mutable, found := strings.Cut(refusal, "for fields other than"); found {
		return !strings.Contains(mutable, "'"+field+"'")
	}
	return strings.Contains(refusal, "spec."+field) || strings.Contains(refusal, "spec is immutable")
}

// immutableSpec returns the fields of a StatefulSet's spec that some version of Kubernetes refuses to update, with
// the defaults and spellings of the API server. It is nil if the object is malformed.
func immutableSpec(content map[string]any) map[string]any {
	var set appsv1.StatefulSet
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, &set); err != nil {
		return nil
	}

	spec := appsv1.StatefulSetSpec{
		Selector:             set.Spec.Selector,
		ServiceName:          set.Spec.ServiceName,
		PodManagementPolicy:  cmp.Or(set.Spec.PodManagementPolicy, appsv1.OrderedReadyPodManagement),
		RevisionHistoryLimit: cmp.Or(set.Spec.RevisionHistoryLimit, new(int32(10))),
	}
	for _, template := range set.Spec.VolumeClaimTemplates {
		template.Spec.VolumeMode = cmp.Or(template.Spec.VolumeMode, new(corev1.PersistentVolumeFilesystem))
		spec.VolumeClaimTemplates = append(spec.VolumeClaimTemplates, corev1.PersistentVolumeClaim{
			ObjectMeta: template.ObjectMeta,
			Spec:       template.Spec,
		})
	}

	converted, _ := runtime.DefaultUnstructuredConverter.ToUnstructured(&spec) // It was just decoded.
	return converted
}

// immutablePVCSpecs returns the live and the sent spec of a PVC, without the differences that the API server
// accepts or fills in. Both are nil if an object is malformed.
func immutablePVCSpecs(live, sent map[string]any) (before, after map[string]any) {
	var was, is corev1.PersistentVolumeClaim
	converter := runtime.DefaultUnstructuredConverter
	if err := converter.FromUnstructured(live, &was); err != nil {
		return nil, nil
	}
	if err := converter.FromUnstructured(sent, &is); err != nil {
		return nil, nil
	}

	for _, spec := range []*corev1.PersistentVolumeClaimSpec{&was.Spec, &is.Spec} {
		spec.VolumeMode = cmp.Or(spec.VolumeMode, new(corev1.PersistentVolumeFilesystem))
		if was.Status.Phase == corev1.ClaimBound {
			// These two can change once the PVC is bound.
			delete(spec.Resources.Requests, corev1.ResourceStorage)
			spec.VolumeAttributesClassName = nil
		}
	}

	// These two can be set once.
	was.Spec.VolumeName = cmp.Or(was.Spec.VolumeName, is.Spec.VolumeName)
	was.Spec.StorageClassName = cmp.Or(was.Spec.StorageClassName, is.Spec.StorageClassName)
	// The API server copies each of these two into the other.
	is.Spec.DataSource = cmp.Or(is.Spec.DataSource, was.Spec.DataSource)
	is.Spec.DataSourceRef = cmp.Or(is.Spec.DataSourceRef, was.Spec.DataSourceRef)

	before, _ = converter.ToUnstructured(&was.Spec) // Both were just decoded.
	after, _ = converter.ToUnstructured(&is.Spec)
	return before, after
}
