package desired

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichValuesOfAPVCOnlyRepeatTheLiveOnes(t *testing.T) {
	const live = "spec: {volumeName: pv-1, storageClassName: standard}"
	for name, c := range map[string]struct{ former, rendered, want string }{
		"the chart repeats both":            {"spec: {}", live, "spec: {}"},
		"a blank keeps its spelling":        {"spec: {volumeName: '', storageClassName: null}", live, "spec: {volumeName: '', storageClassName: null}"},
		"the user sets another class":       {"spec: {}", "spec: {volumeName: pv-1, storageClassName: fast}", "spec: {storageClassName: fast}"},
		"the user names another volume":     {"spec: {}", "spec: {volumeName: pv-2, storageClassName: standard}", "spec: {volumeName: pv-2}"},
		"the user corrects a former class":  {"spec: {storageClassName: slow}", live, "spec: {storageClassName: standard}"},
		"the user drops the class":          {"spec: {storageClassName: standard}", "spec: {}", "spec: {}"},
		"the user changes a size beside it": {"spec: {size: 1}", "spec: {volumeName: pv-1, size: 2}", "spec: {size: 2}"},
		"the PVC is new":                    {"", live, live},
	} {
		req := updateOf(nil)
		if c.former != "" {
			req.Prior.Objects = map[string]string{aPVC: object.LeafText(testinput.Object(aPVC, c.former).Object)}
		}
		rendered := renderedWith(wantWith(aPVC, c.rendered))
		rendered.foundPVCs = map[object.ID]map[string]any{testinput.ID(aPVC): testinput.Object(aPVC, live).Object}

		got, err := rendered.withoutRepeatedBindings(req)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(wantWith(aPVC, c.want), got.Wants[0]); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if diff := cmp.Diff(wantWith(aPVC, c.rendered), rendered.Wants[0]); diff != "" {
			t.Errorf("%s: the cached rendering has changed: %s", name, diff)
		}
	}
}

func TestAPVCThatNoTemplateHasFoundKeepsItsEmptyClass(t *testing.T) {
	req := updateOf(nil)
	req.Prior.Objects = map[string]string{aPVC: `{"spec":{}}`}
	want := wantWith(aPVC, "spec: {storageClassName: ''}")
	if got, err := renderedWith(want).withoutRepeatedBindings(req); err != nil || got.Wants[0].Digest != want.Digest {
		t.Errorf("got %v, %v", got.Wants[0].Object, err)
	}
}
