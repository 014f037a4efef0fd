package plan

import (
	"errors"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/shortcut"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func TestACompletePlanDisprovesAWrongShortcut(t *testing.T) {
	planner := Planner{Checker: check.Checker{Access: session.New(session.Options{})}}
	warnings := []fault.Warning{{Title: "A pod is not ready"}}
	empty, warning := &Plan{NothingToDo: true}, &Plan{NothingToDo: true}
	warning.Checked.Warnings = warnings

	for name, test := range map[string]struct {
		predicted []fault.Warning
		rendered  *Plan
		failure   error
		// want is empty if the shortcut is right.
		want string
	}{
		"both are empty":              {rendered: empty},
		"both warn":                   {predicted: warnings, rendered: warning},
		"the plan has changes":        {rendered: &Plan{}, want: "is empty"},
		"the plan fails":              {failure: errors.ErrUnsupported, want: "is empty"},
		"only the complete one warns": {rendered: warning, want: "has certain warnings"},
		"only the shortcut warns":     {predicted: warnings, rendered: empty, want: "has certain warnings"},
	} {
		err := planner.verifyShortcut(&shortcut.Empty{Warnings: test.predicted}, test.rendered, test.failure)
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%s: got %v, want %q", name, err, test.want)
		}
	}
}
