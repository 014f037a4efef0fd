package acceptance

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// unfinishedMap begins a story with a create that has failed without a wait: its last wave lacks a namespace.
func unfinishedMap(t *testing.T, name string, arguments ...string) *story {
	t.Helper()
	s := newStory(t, name)
	s.files(oneMap)
	s.file("manifests/last.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: last, namespace: NAMESPACE-absent,
  annotations: {terraform-provider-component/apply-order: "1"}}}`)
	s.makeNamespace()
	s.component(append(arguments, `missing_namespaces_policy = "DoNotCreate"`)...)
	s.expectSays(s.applyFails(), "Namespace does not exist")
	return s
}

// Without a moved block, the former resource would delete the objects that the new one resumes.
func TestAccRenameOfAnUnfinishedComponent(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := unfinishedMap(t, "renamed")
	before := s.uids(oneMapID)
	s.removeFile("manifests/last.yaml")
	s.expectSays(s.plan("-refresh=false"), "will be resumed")

	s.replace("main.tf", `"component" "web"`, `"component" "shop"`)
	for _, refresh := range []string{"-refresh=true", "-refresh=false"} {
		s.expectSays(s.refused(refresh), "The component already exists", "add a moved block")
	}

	s.file("moved.tf", "moved {\n  from = component.web\n  to   = component.shop\n}\n")
	s.expectSays(s.apply(), "will be resumed")
	s.expectSame(before)
}

func TestAccUnfinishedComponentWithADeposedInstance(t *testing.T) {
	testneed.In(t, testneed.CLIs)
	s := unfinishedMap(t, "deposed", createFirst)
	before := s.uids(oneMapID)

	// This create saves the record, which then has another ID than the deposed instance.
	s.applyFails()
	s.removeFile("manifests/last.yaml")
	s.expectSays(s.plan("-out=saved.tfplan"), "deposed", "will be resumed")

	// This one fails before that, so nothing tells the deposed instance from a renamed resource.
	s.replace("manifests/app.yaml", "first", "second")
	s.expectSays(s.applySaved(failure), "inconsistent final plan")
	s.expectSays(s.refused(), "The component already exists", "with a deposed object", `set adoption_policy = "Always"`)
	s.replace("main.tf", createFirst, createFirst+"\n"+`adoption_policy = "Always"`)
	s.apply()
	s.expectSame(before)
}
