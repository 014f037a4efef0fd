package acceptance

import (
	"strings"
	"testing"
)

// Terraform plans again before the apply, and then finds what the first plan could not see.
func TestAccComponentOverviewOfAdoptions(t *testing.T) {
	const one = "{apiVersion: v1, kind: ConfigMap, metadata: {name: one}}"
	s := newStory(t, "overview")
	s.files("-- manifests/app.yaml --\n" + one + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: two}}\n")
	s.component()
	s.makeNamespace()
	s.create(s.manifests(one)[0])
	s.expectSays(s.plan(), `what_changes = <<-EOT
		Overview: 1 to create, 1 to adopt
		Adopted: ConfigMap one; only the plan's warnings show what the adoption overwrites
		New: ConfigMap two
		EOT
		} Plan:`)

	s.file("cluster.tf", s.clusterData())
	s.provider("config_path = terraform_data.cluster.output.config_path")
	s.expectSays(s.apply(), "what_changes = (known after apply)", "Overview: 2 to create or adopt",
		"1 existing object will be adopted")

	const policy = "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: NAME}, spec: {podSelector: {}}}"
	existing := strings.Replace(policy, "NAME", "existing", 1)
	s.create(s.manifests(existing)[0])
	s.file("manifests/policies.yaml", existing+"\n---\n"+strings.Replace(policy, "NAME", "deny", 1))
	s.expectSays(s.apply(), `NAMESPACE/deny: .spec: (none) -> {"podSelector":{}}`, "Adopted: NetworkPolicy existing;")
}
