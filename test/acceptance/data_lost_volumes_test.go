package acceptance

import (
	"regexp"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Terraform folds warnings with the same title, and a hurried user reads only the first ones.
func TestAccWarningsAboutLostVolumesComeFirst(t *testing.T) {
	s := newStory(t, "lost-volumes")
	s.files(scalingSet)
	s.replace("manifests/app.yaml", ", whenDeleted: Delete", "")
	s.replace("manifests/app.yaml", "{name: db}", `{name: "${name}"}`)
	s.file("main.tf", `
resource "component" "db" {
  for_each  = toset(["a", "b", "c"])
  name      = each.key
  namespace = "NAMESPACE"
  source    = { files = { "app.yaml" = templatefile("manifests/app.yaml", { name = each.key }) } }
}`)
	s.apply()
	for _, name := range []string{"a", "b", "c"} {
		claims, claim := s.resource("PersistentVolumeClaim/NAMESPACE/data-" + name + "-0")
		s.succeeds(claims.Delete(s.ctx, claim, metav1.DeleteOptions{}))
	}
	s.expectSays(s.terraform(0, "plan", "-no-color", "-detailed-exitcode"), "data-a-0", "data-b-0", "data-c-0")

	expectFirstTitles := func(said, second string) {
		t.Helper()
		titles := regexp.MustCompile(`Warning: .*/b .*`).FindAllString(said, -1)
		if len(titles) < 3 {
			t.Fatalf("want three warnings:\n%s", said)
		}
		s.expectSays(titles[0], "1 PVC of component NAMESPACE/b has been deleted")
		s.expectSays(titles[1], second)
		s.expectOmits(said, "similar warning")
	}
	s.replace("manifests/app.yaml", "${name}", "${name}-primary")
	expectFirstTitles(s.plan(), "will no longer mount 1 PVC")

	s.replace("main.tf", "name      = each.key", `name      = "new-${each.key}"`)
	said := s.plan()
	expectFirstTitles(said, "may no longer mount their PVCs")
	s.expectSays(said, "PersistentVolumeClaim/NAMESPACE/data-b-*", "they start with empty volumes")
}
