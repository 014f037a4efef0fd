package preview

import (
	"cmp"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichValuesAreOnlyRewritten(t *testing.T) {
	t.Parallel()
	const twoDocuments = `"a: 1\n---\na: 2"`
	var shared valuesComparison
	for name, c := range map[string]struct {
		before, after, helmVersion string
		differs                    bool
	}{
		"an object is put into a list":            {before: `{"a": 1}`, after: `[{"a": 1}]`},
		"an object becomes a text":                {before: `{"a": {"b": 1000000}}`, after: `"a: {b: 1000000}"`},
		"a text gets a comment":                   {before: `"a: 1"`, after: `"a: 1 # one"`},
		"an object is split":                      {before: `{"a": {"b": 1, "c": 2}}`, after: `[{"a": {"b": 1}}, ["a: {c: 2}"]]`},
		"an overridden value changes":             {before: `[{"a": 1}, {"a": 3}]`, after: `[{"a": 2}, {"a": 3}]`},
		"an empty list is written down":           {before: `null`, after: `[]`},
		"Helm 3 ignores a later document":         {before: `"a: 1"`, after: twoDocuments},
		"Helm 4 reads it":                         {before: `"a: 1"`, after: twoDocuments, helmVersion: "4", differs: true},
		"a value changes":                         {before: `{"a": 1}`, after: `[{"a": 2}]`, differs: true},
		"a number becomes a string":               {before: `{"a": 1}`, after: `"a: '1'"`, differs: true},
		"two layers change places":                {before: `[{"a": 1}, {"a": 2}]`, after: `[{"a": 2}, {"a": 1}]`, differs: true},
		"a null removes a default":                {before: `{}`, after: `[{"a": null}]`, differs: true},
		"the recorded text can no longer be read": {before: `"a: ["`, after: `{}`, differs: true},
	} {
		inputsWith := func(values string) map[string]any {
			all, err := object.DecodeCanonical(`{"helm_version": ` + cmp.Or(c.helmVersion, "3") + `, "values": ` + values + `}`)
			if err != nil {
				t.Fatal(name, err)
			}
			return all
		}
		// The second answer is a remembered one, and the first must not be that of the previous case.
		for range 2 {
			if got := shared.hasOtherValues(inputsWith(c.before), inputsWith(c.after)); got != c.differs {
				t.Errorf("%s: got %t", name, got)
			}
		}
	}
}
