package acceptance

import "testing"

// Terraform knows the type of the misplaced key, although it does not know the source.
func TestAccUnknownSourceWithAMisplacedKey(t *testing.T) {
	s := newStory(t, "misplaced-unknown")
	s.files(oneMap)
	for _, source := range []string{
		`terraform_data.first.output ? { directory = "./manifests", path = "a" } : { directory = "./manifests", path = "b" }`,
		`{ helm_chart = terraform_data.first.output ? { path = "./a", chart = "a" } : { path = "./b", chart = "b" } }`,
	} {
		s.file("main.tf", `resource "terraform_data" "first" { input = true }`+webComponent("source = "+source))
		s.expectSays(s.plan(), "The objects of component NAMESPACE/web are not known yet")
	}
}
