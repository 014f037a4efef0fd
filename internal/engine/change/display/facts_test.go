package display

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// The state keeps the facts until the next apply, so they do not repeat a new object that the report can read from "objects".
func TestFactsListANewObjectOnlyIfItsStateDiffers(t *testing.T) {
	const long = "a\nb\n"
	digest := fields.Elide(long)
	for name, row := range map[string]struct {
		value     string
		privacy   diff.Privacy
		longTexts fields.LongTexts
		isListed  bool
	}{
		"a plain value":            {value: "plain"},
		"a digest":                 {value: digest},
		"a long text":              {value: digest, longTexts: fields.LongTexts{digest: long}, isListed: true},
		"a secret":                 {value: "plain", privacy: diff.Privacy{Pointers: []string{"/x"}}, isListed: true},
		"a secret beside a digest": {value: digest, privacy: diff.Privacy{Pointers: []string{"/y"}}, isListed: true},
		"a secret digest":          {value: digest, privacy: diff.Privacy{Pointers: []string{"/x"}}, isListed: true},
		"no values":                {value: digest, privacy: diff.Privacy{NoValues: true}, isListed: true},
	} {
		c := overview.Change{
			After:     map[string]string{"A/a": `{"x":` + diff.JSON(row.value) + `,"y":"other"}`},
			LongTexts: row.longTexts,
			Privacy:   func(string) diff.Privacy { return row.privacy },
		}

		listed, isKnown := FieldFacts(c, func(string) bool { return false }, false).Fields["A/a"]
		if !isKnown || (listed != nil) != row.isListed {
			t.Errorf("%s: the facts have %+v, want a list: %t", name, listed, row.isListed)
		}
	}
}
