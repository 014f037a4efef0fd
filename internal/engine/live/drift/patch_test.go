package drift

import (
	"errors"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatTheStateShowsOfADriftedPatch(t *testing.T) {
	const planned = "data: {a: x, b: x}"
	for name, c := range map[string]struct{ live, want string }{
		"both keys are as patched": {"data: {a: x, b: x, other: z}", ""},
		"the second one is edited": {"data: {a: x, b: z, other: z}", "data: {a: x, b: z}"},
		"the first one is removed": {"data: {b: x}", "data: {b: x}"},
	} {
		stateJSON := manifestOf(aConfigMap, planned).Object
		live := testinput.Object(aConfigMap, c.live)
		patched := fieldpath.NewSet(keyedPath("/data/a"), keyedPath("/data/b"))

		var want map[string]any
		if c.want != "" {
			want = manifestOf(aConfigMap, c.want).Object
		}
		if diff := cmp.Diff(want, withLiveFields(stateJSON, live, differingAmong(patched, live.Object, stateJSON))); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichPatchesCannotBeMerged(t *testing.T) {
	withList := inPods("containers: [{name: a, args: [x]}]")
	for name, c := range map[string]struct {
		patch                        string
		isDeduced, exists, isRefused bool
	}{
		"a list without a schema":   {withList, true, true, true},
		"a list with a schema":      {withList, false, true, false},
		"a number without a schema": {"spec: {replicas: 1}", true, true, false},
		"the object is missing":     {withList, true, false, false},
	} {
		projected, _, live := sample{aDeployment, c.patch, "spec: {paused: true}", ""}.project(t)
		projected.deduced = c.isDeduced
		if !c.exists {
			live.Object = nil
		}
		got, err := projected.asPatch(manifestOf(aDeployment, c.patch).Object, live.Object)
		if errors.Is(err, errUnmergeable) != c.isRefused {
			t.Errorf("%s: got %v", name, err)
		}
		if err != nil || !c.exists {
			continue
		}

		merged, err := got.Merge(live.Object)
		if diff := cmp.Diff(testinput.Object(aDeployment, "spec: {paused: true}", c.patch).Object, merged); diff != "" || err != nil {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
	}
}
