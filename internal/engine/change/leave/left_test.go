package leave

import "testing"

func TestWhatCountsAsLeft(t *testing.T) {
	for reason, want := range map[Reason]bool{
		Policy: true, KeepMark: true, ChartCRD: true, Adopted: true, Data: true, Required: true, Password: true,
		OfOthers: false, Patched: false, KeptPatch: false, Moved: false, Shared: false, Awaited: false,
		FormerHook: false, RunningPods: false,
	} {
		fate := &Fate{}
		if fate.IsLeft() {
			t.Fatal("a deleted object counts as left")
		}
		fate.Keep(reason, "other")
		if fate.IsLeft() != want {
			t.Errorf("%s: want %t", fate.Why(), want)
		}
	}
}
