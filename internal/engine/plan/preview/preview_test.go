package preview

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichComponentsAnApplyWaitsFor(t *testing.T) {
	installed := &record.Prior{Private: record.Private{Installed: true}}
	for name, test := range map[string]struct {
		prior   *record.Prior
		stopped bool
		want    string
	}{
		"a create":                       {nil, false, "dependency prerequisite"},
		"a stopped create":               {nil, true, "dependency prerequisite"},
		"an unfinished installation":     {&record.Prior{}, false, "dependency prerequisite"},
		"an update":                      {installed, false, "dependency"},
		"a stop":                         {installed, true, ""},
		"a stop before it was installed": {&record.Prior{}, true, ""},
	} {
		p := Preview{Baseline: record.Baseline{Prior: test.prior}}
		p.Component.Stopped = test.stopped
		p.Component.Dependencies = []component.Identity{{Name: "dependency"}}
		p.Component.Prerequisites = []component.Identity{{Name: "prerequisite"}}

		var names []string
		for _, needed := range p.Needs() {
			names = append(names, needed.Name)
		}
		if got := strings.Join(names, " "); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
