package pods

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// passiveKinds are custom resources that only configure a program, by their group. They usually have the name
// of their release, as Secrets and PVCs do.
var passiveKinds = map[string][]string{
	"gateway.networking.k8s.io": {
		"HTTPRoute", "GRPCRoute", "TCPRoute", "TLSRoute", "UDPRoute", "ReferenceGrant", "BackendTLSPolicy",
	},
	"monitoring.coreos.com": {"ServiceMonitor", "PodMonitor", "Probe", "ScrapeConfig", "PrometheusRule"},
}

// MayCreateObjects reports whether an operator may create other objects for those of a kind.
func MayCreateObjects(kind schema.GroupKind) bool {
	return !object.IsBuiltin(kind.Group) && !slices.Contains(passiveKinds[kind.Group], kind.Kind)
}

// mayProvide reports whether a manifest can make a program create an object that pods require.
//
// Programs create many of the Secrets and ConfigMaps that pods require, after the apply has started them. No manifest
// announces these objects, so the plan stays silent wherever the manifests give a sign of that.
func mayProvide(obj *unstructured.Unstructured, id object.ID) bool {
	kind := obj.GroupVersionKind().GroupKind()
	inNamespace := obj.GetNamespace() == "" || obj.GetNamespace() == id.Namespace
	isName := func(text string) bool { return text == id.Name }
	_, isWorkload := object.PodTemplateAt(kind)

	switch {
	case MayCreateObjects(kind):
		// An operator gets the name, as for a certificate, or derives it from that of the instance.
		if !inNamespace {
			return false
		}
		return strings.Contains(id.Name, obj.GetName()) || jsonvalue.ContainsText(obj.Object, isName)
	case !inNamespace:
		// The manifests of the remaining cases only provide objects in their own namespace.
		return false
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

// roleMayProvide reports whether a role lets a program of the component create an object that pods require.
//
// A name in the user's values is usually that of an object which the user provides. Then it takes a further
// sign: the role is a hook, or some program gets to know the name.
func roleMayProvide(changes []*decide.Change, id object.ID, values map[string]any) bool {
	// Keep the roles and bindings that allow the creation of such a Secret or ConfigMap in its namespace.
	roles := slices.DeleteFunc(slices.Clone(changes), func(change *decide.Change) bool {
		namespace := change.Object.GetNamespace()
		elsewhere := namespace != "" && namespace != id.Namespace
		mayGrant := change.ID.Group == rbacv1.GroupName && !elsewhere && object.IsConfig(id)
		return !mayGrant || !letsCreate(change.Object, strings.ToLower(id.Kind)+"s")
	})
	if len(roles) == 0 {
		return false
	}

	if !isNamedInValues(id.Name, values) {
		return true
	}

	isHook := func(role *decide.Change) bool { return role.Hook != nil }
	passesName := func(change *decide.Change) bool { return tellsName(change.Object, id.Name) }
	return slices.ContainsFunc(roles, isHook) || slices.ContainsFunc(changes, passesName)
}

// isNamedInValues reports whether values contain a name. The name of a release does not count, because programs
// name their objects after it.
func isNamedInValues(name string, values map[string]any) bool {
	isName := func(text string) bool { return text == name }
	for key, value := range values {
		if inner, isMap := value.(map[string]any); isMap {
			if isNamedInValues(name, inner) {
				return true
			}
		} else if key != "fullnameOverride" && key != "nameOverride" && jsonvalue.ContainsText(value, isName) {
			return true
		}
	}
	return false
}

// tellsName reports whether a manifest passes a name to a program, or grants access to an object of that name.
// A mere reference of a pod does neither.
func tellsName(obj *unstructured.Unstructured, name string) bool {
	hasName := func(text string) bool { return strings.Contains(text, name) }
	var texts []string
	if pod := object.PodOf(obj); pod != nil {
		for _, c := range slices.Concat(pod.Spec.InitContainers, pod.Spec.Containers) {
			texts = slices.Concat(texts, c.Command, c.Args)
			for _, variable := range c.Env {
				texts = append(texts, variable.Value)
			}
		}
	}
	return slices.ContainsFunc(texts, hasName) ||
		jsonvalue.ContainsText([]any{obj.Object["data"], obj.Object["stringData"], obj.Object["rules"]}, hasName)
}

// letsCreate reports whether a role, or the binding of a built-in one, allows to create a resource of the core group.
func letsCreate(obj *unstructured.Unstructured, resource string) (lets bool) {
	has := func(list any, word string) bool {
		return jsonvalue.ContainsText(list, func(text string) bool { return text == word || text == "*" })
	}
	jsonvalue.EachMap(obj.Object["rules"], func(rule map[string]any) {
		grants := has(rule["apiGroups"], "") && has(rule["resources"], resource) && has(rule["verbs"], "create")
		lets = lets || grants
	})

	// These roles come with Kubernetes, and allow to create Secrets and ConfigMaps.
	role, _, _ := unstructured.NestedString(obj.Object, "roleRef", "name")
	return lets || slices.Contains([]string{"cluster-admin", "admin", "edit"}, role)
}

// setsUp reports whether the command of a Job names an object, or a StatefulSet creates it as a PVC.
func setsUp(workload *unstructured.Unstructured, id object.ID) bool {
	if workload.GetKind() != object.JobKind.Kind {
		// The PVCs of a StatefulSet are named TEMPLATE-STATEFULSET-ORDINAL.
		isStatefulSet := workload.GetKind() == object.StatefulSetKind.Kind
		return isStatefulSet && id.GroupKind() == object.PVCKind && strings.Contains(id.Name, "-"+workload.GetName()+"-")
	}

	// A Job may run a command such as "kubectl create secret generic NAME".
	pod := object.PodOf(workload)
	return pod != nil && slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return strings.Contains(strings.Join(slices.Concat(c.Command, c.Args), " "), id.Name)
	})
}

// requirementsOf returns the objects that the pods of a workload require, except those that their component
// contains or may provide.
func requirementsOf(pod *corev1.Pod, changes []*decide.Change, values map[string]any) []object.Requirement {
	// The driver of a secret store can write Secrets when it mounts its volume.
	syncs := slices.ContainsFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.CSI != nil })
	return slices.DeleteFunc(object.RequiredBy(pod), func(r object.Requirement) bool {
		mayBeSynced := syncs && r.ID.GroupKind() == object.SecretKind
		if object.ComesWithNamespace(r.ID.Kind, r.ID.Name) || mayBeSynced {
			return true // Kubernetes or the driver creates it.
		}

		isIt := func(change *decide.Change) bool { return change.ID == r.ID }
		mayBringIt := func(change *decide.Change) bool { return mayProvide(change.Object, r.ID) }
		return slices.ContainsFunc(changes, isIt) ||
			roleMayProvide(changes, r.ID, values) ||
			slices.ContainsFunc(changes, mayBringIt)
	})
}
