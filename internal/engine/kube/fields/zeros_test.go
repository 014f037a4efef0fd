package fields

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichValuesAreEmpty(t *testing.T) {
	for name, c := range map[string]struct {
		value           string
		isZero, isBlank bool
	}{
		"false":                    {"false", true, true},
		"an empty text":            {"''", true, true},
		"an empty list":            {"[]", true, true},
		"null":                     {"null", false, true},
		"the number zero":          {"0", false, true},
		"an empty map":             {"{}", false, true},
		"a map of empty values":    {"{a: {b: false}, c: 0}", false, true},
		"a switch that is off":     {"{automated: null}", false, true},
		"a switch that is on":      {"{automated: {}}", false, false},
		"a switch in an inner map": {"{a: {automated: {}}}", false, false},
		"a map with one value":     {"{a: false, b: 1}", false, false},
		"true":                     {"true", false, false},
		"a text":                   {"a", false, false},
		"a list of empty values":   {"[false]", false, false},
	} {
		value := testinput.Object("A/a", "value: "+c.value).Object["value"]
		if isZero, isBlank := IsZero(value), IsBlank(value, []string{"automated"}); isZero != c.isZero || isBlank != c.isBlank {
			t.Errorf("%s: it is zero: %t, and blank: %t", name, isZero, isBlank)
		}
	}
}

func TestWhichEmptyValuesAreOmissible(t *testing.T) {
	for name, c := range map[string]struct {
		mapName string
		value   any
		want    bool
	}{
		"an empty text":         {"spec", "", true},
		"a false in a selector": {"selector", false, true},
		"an empty label":        {"matchLabels", "", false},
		"an empty annotation":   {"annotations", "", false},
		"an empty node label":   {"nodeSelector", "", false},
		"a text":                {"spec", "a", false},
	} {
		if got := IsOmissible(c.mapName, c.value); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
