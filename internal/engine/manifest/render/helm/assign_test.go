package helm

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestDroppedBackslashes(t *testing.T) {
	for value, want := range map[string]struct {
		result string
		warns  bool
	}{
		`first\second`: {`firstsecond`, true},
		`end\`:         {`end`, true},
		`a\\\b`:        {`a\b`, true},
		`a\{2\}`:       {`a{2}`, true},
		`a\\b`:         {`a\b`, false},
		`a\,b`:         {`a,b`, false},
		`\{a\,b\}`:     {`{a,b}`, false},
		`plain`:        {`plain`, false},
	} {
		a := component.Assignment{Name: "key", Value: value}
		got, err := Assign(map[string]any{}, a)
		if err != nil || got["key"] != want.result || a.DropsBackslash() != want.warns {
			t.Errorf("%s: got %q, %v and a warning: %t, want %+v", value, got["key"], err, a.DropsBackslash(), want)
		}
		a.Type = component.AssignLiteral
		if a.DropsBackslash() {
			t.Errorf("%s: the type literal has no escapes", value)
		}
	}
}
