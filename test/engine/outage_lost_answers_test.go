package engine_test

import "testing"

// The client repeats a write whose answer is lost, and then meets the effect of its own first attempt.
func TestTakeoverUpdateAndDestroyWithLostAnswers(t *testing.T) {
	migrate := hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", releasedMaps("stays", "leaves")+migrate)
	s.must(s.upgrade())
	gate := s.newGate()
	gate.loseAnswers()
	s.engine = gate.engine(s.rig)

	s.importIt()
	s.compare("", s.takeOver())
	s.wantError(s.helm("status", s.component.Name), "not found")

	s.template(releasedMaps("stays", "added") + migrate)
	s.compare("migrate added", s.createdDuring(func() { s.mustApply() }))
	s.must(s.destroy())
	for _, name := range []string{"stays", "leaves", "added"} {
		if s.live("ConfigMap/"+name) != nil {
			t.Errorf("the ConfigMap %s is left", name)
		}
	}
}
