package write

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatAFailedPatchSays(t *testing.T) {
	content := map[string]any{"spec": nil}
	for name, c := range map[string]struct {
		content map[string]any
		err     error
		want    string
	}{
		"its object never appears":            {content, testinput.ErrGone, "Object to patch does not exist"},
		"nor does its namespace":              {content, testinput.ErrNoNamespace, "Object to patch does not exist"},
		"the user may not patch":              {content, testinput.ErrForbidden, "Missing permission"},
		"an undone patch has lost its object": {nil, testinput.ErrGone, ""},
		"the user may not undo it":            {nil, testinput.ErrForbidden, "Missing permission"},
	} {
		err := offlineWriter().patchError(testchange.Of(decide.Patch, web, testchange.Patched), c.content, c.err)
		if got := titleOf(err); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
