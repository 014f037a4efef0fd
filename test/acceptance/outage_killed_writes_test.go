package acceptance

import "testing"

// Troubleshooting says so under "An apply was killed". The story ends at the plan, which shows the new key
// as missing, so the judge would reject its apply.
func TestAccTheWriteOfAKilledApplyCanLookLikeDrift(t *testing.T) {
	s := newStory(t, "killed-write")
	s.files(oneMap)
	s.component()
	killer := s.throughKiller()
	s.terraform(0, approved...)

	s.replace("manifests/app.yaml", "owner: first", "owner: second, region: eu")
	for n := 1; s.field(oneMapID, "data", "owner") == "first"; n++ {
		if !s.killed(killer, n, "apply") {
			t.Fatal("the apply has finished")
		}
	}

	s.expectSays(s.plan(), "had not finished before this run", "changed outside Terraform")
}
