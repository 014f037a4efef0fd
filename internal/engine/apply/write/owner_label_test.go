package write

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

func TestWhichWrittenObjectsAreReportedAsMislabelled(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"admission has replaced label and annotation": {testchange.Of(decide.Update, web), true},
		"the label is intact":                         {testchange.Of(decide.Update, web, testchange.Live(ourLabel)), false},
		"a patched object is not meant to have it":    {testchange.Of(decide.Patch, web, testchange.Patched), false},
	} {
		w := offlineWriter()
		w.ensureOwnerLabel(t.Context(), c.change, c.change.Live)
		if got := w.Mislabelled.LinesAbout(c.change.ID); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
