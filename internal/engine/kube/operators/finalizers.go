package operators

import (
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"
)

// neededByFinalizers are the kinds that an operator reads or acts as while it cleans up after an object.
var neededByFinalizers = []schema.GroupKind{
	{Kind: "ServiceAccount"}, {Kind: "Secret"}, {Kind: "ConfigMap"},
	{Group: "rbac.authorization.k8s.io", Kind: "Role"}, {Group: "rbac.authorization.k8s.io", Kind: "RoleBinding"},
	{Group: "rbac.authorization.k8s.io", Kind: "ClusterRole"}, {Group: "rbac.authorization.k8s.io", Kind: "ClusterRoleBinding"},
	{Group: "argoproj.io", Kind: "AppProject"}, // Argo CD
}

// IsNeededByFinalizers reports whether the finalizers of other objects may need the objects of a kind.
func IsNeededByFinalizers(kind schema.GroupKind) bool {
	return slices.Contains(neededByFinalizers, kind)
}
