package acceptance

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// These stories follow "Rename without an outage" in the reference of the resource.

const orphanAll = `delete_policy = "Orphan"`

// beginRename installs the component, applies the first step, and writes the configuration of the second one.
func (s *story) beginRename(arguments ...string) {
	s.Helper()
	s.component(arguments...)
	s.apply()
	s.component(append(arguments, orphanAll)...)
	s.apply()
	s.replace("main.tf", `name      = "web"`, `name      = "shop"`)
}

func TestAccRenameWithoutAnOutage(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "rename-steps")
	s.files(shop + `
-- manifests/annotated.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: a, annotations: {terraform-provider-component/delete-policy: delete}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: b, annotations: {terraform-provider-component/delete-policy: orphan-on-apply}}}
`)
	s.beginRename()
	kept := s.uids("ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/password", "Service/NAMESPACE/web", scalableID)
	annotated := s.uids("ConfigMap/NAMESPACE/a", "ConfigMap/NAMESPACE/b")
	pods := s.pods()
	if len(pods) != 2 {
		t.Fatalf("the pods are %v, want two", pods)
	}

	s.expectSays(s.apply(), "1 added, 0 changed, 1 destroyed")
	s.expectOther(annotated)

	s.replace("main.tf", orphanAll, "")
	s.apply()
	s.expectSame(kept)
	s.expectPods(pods)

	// The objects belong to the new component, which no longer orphans them.
	s.destroy("shop")
	s.expectGone(scalableID)
}

func TestAccRenameDeletesAComponentThatIsInstalledOnce(t *testing.T) {
	s := newStory(t, "rename-once")
	s.files(oneMap)
	s.beginRename(installedOnce)
	before := s.uids(oneMapID)

	s.apply()
	s.expectOther(before)
}

func TestAccRenameTakesBackItsObjectsWithoutAdoption(t *testing.T) {
	s := newStory(t, "rename-never")
	s.files(oneMap)
	s.beginRename(`adoption_policy = "Never"`)
	before := s.uids(oneMapID)

	s.expectSays(s.apply(), "1 added, 0 changed, 1 destroyed")
	s.expectSame(before)
}
