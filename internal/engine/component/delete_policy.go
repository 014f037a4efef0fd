package component

import "strings"

// PolicyOn returns the delete policy that the annotations of any live object ask for; empty for none.
func PolicyOn(annotations map[string]string, prefix string) DeletePolicy {
	var ofHelm DeletePolicy
	if strings.EqualFold(strings.TrimSpace(annotations["helm.sh/resource-policy"]), "keep") {
		ofHelm = DeleteOrphan
	}
	r := annotationReader{annotations: annotations, prefix: prefix}
	return DeletePolicy(r.policy("delete-policy", objectDeletePolicies, string(ofHelm)))
}

// Keeps reports whether a policy keeps an object. deletion means that the whole component is deleted.
func (p DeletePolicy) Keeps(deletion bool) bool {
	if deletion {
		return p == DeleteOrphan || p == DeleteOrphanOnDelete
	}
	return p == DeleteOrphan || p == DeleteOrphanOnApply
}
