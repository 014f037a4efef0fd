package acceptance

import "testing"

// These stories check what users of Terraform do not expect, where no story of another topic does.

func TestAccIgnoreChangesKeepsNoManualEdit(t *testing.T) {
	s := newStory(t, "ignore-all")
	s.files(oneMap)
	s.component("lifecycle {\n    ignore_changes = all\n  }")
	s.apply()

	s.set(oneMapID, "edited", "data", "owner")
	s.apply()
	if owner := s.field(oneMapID, "data", "owner"); owner != "first" {
		t.Errorf("the apply has left the value %v", owner)
	}
}
