package fault

// NamedClusterAdvice says how a helm_release becomes a component in a cluster block. Terraform moves a state without
// the configuration, so a moved block always leads to the main cluster. id has the form CLUSTER:NAMESPACE/RELEASE.
func NamedClusterAdvice(id string) string {
	return "A moved block from a helm_release works only in the provider's main cluster. " +
		"A component that sets cluster needs two other blocks. Apply them together:\n" +
		"  removed {\n    from = helm_release.NAME\n    lifecycle {\n      destroy = false\n    }\n  }\n" +
		"  import {\n    to = component.NAME\n    id = \"helm:" + id + "\"\n  }"
}
