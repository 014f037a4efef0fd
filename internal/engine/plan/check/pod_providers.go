package check

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// mayProvide reports whether a manifest can make a program create an object that pods require.
//
// Programs create many of the Secrets and ConfigMaps that pods require, after the apply has started them. No manifest
// announces these objects, so the plan stays silent wherever the manifests give a sign of that.
func mayProvide(obj *unstructured.Unstructured, id object.ID) bool {
	kind, inNamespace := obj.GroupVersionKind().GroupKind(), obj.GetNamespace() == "" || obj.GetNamespace() == id.Namespace
	isName := func(text string) bool { return text == id.Name }
	switch _, isWorkload := object.PodTemplateAt(kind); {
	case !object.IsBuiltin(kind.Group):
		// An operator gets the name, as for a certificate, or derives it from that of the instance.
		return inNamespace && (strings.Contains(id.Name, obj.GetName()) || jsonvalue.ContainsText(obj.Object, isName))
	case !inNamespace:
		return false
	case kind.Group == rbacv1.GroupName:
		return object.IsConfig(id) && letsCreate(obj, strings.ToLower(id.Kind)+"s")
	case isWorkload:
		return setsUp(obj, id)
	case kind.Kind == "Ingress", kind.Kind == "Service":
		// Controllers issue certificates for these.
		annotations, _ := jsonvalue.ValueAt(obj.Object, "/metadata/annotations")
		tls, _ := jsonvalue.ValueAt(obj.Object, "/spec/tls")
		return id.GroupKind() == object.SecretKind && jsonvalue.ContainsText([]any{annotations, tls}, isName)
	}
	return false
}

// letsCreate reports whether a role, or the binding of a built-in one, allows to create a resource of the core group.
func letsCreate(obj *unstructured.Unstructured, resource string) (lets bool) {
	has := func(list any, word string) bool {
		return jsonvalue.ContainsText(list, func(text string) bool { return text == word || text == "*" })
	}
	jsonvalue.EachMap(obj.Object["rules"], func(rule map[string]any) {
		lets = lets || has(rule["apiGroups"], "") && has(rule["resources"], resource) && has(rule["verbs"], "create")
	})
	role, _, _ := unstructured.NestedString(obj.Object, "roleRef", "name")
	return lets || slices.Contains([]string{"cluster-admin", "admin", "edit"}, role)
}

// setsUp reports whether the command of a Job names an object, or a StatefulSet creates it as a claim.
func setsUp(workload *unstructured.Unstructured, id object.ID) bool {
	if workload.GetKind() != object.JobKind.Kind {
		return workload.GetKind() == object.StatefulSetKind.Kind && id.GroupKind() == object.ClaimKind &&
			strings.Contains(id.Name, "-"+workload.GetName()+"-")
	}
	pod := object.PodOf(workload)
	return pod != nil && slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return strings.Contains(strings.Join(slices.Concat(c.Command, c.Args), " "), id.Name)
	})
}

// requirementsOf returns what the pods of a workload require, and what the manifests of their component do not provide.
func requirementsOf(pod *corev1.Pod, changes []*decide.Change) []object.Requirement {
	// The driver of a secret store can write Secrets when it mounts its volume.
	syncs := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.CSI != nil })
	return slices.DeleteFunc(object.RequiredBy(pod), func(r object.Requirement) bool {
		return object.ComesWithNamespace(r.ID.Kind, r.ID.Name) || syncs && r.ID.GroupKind() == object.SecretKind ||
			slices.ContainsFunc(changes, func(change *decide.Change) bool { return change.ID == r.ID }) ||
			slices.ContainsFunc(changes, func(change *decide.Change) bool { return mayProvide(change.Object, r.ID) })
	})
}
