package report

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// ordinaryArguments are those whose texts get into objects, and that the provider does not treat as secret.
var ordinaryArguments = [][]string{{"values"}, {"set"}, {"set_list"}, {"post_build"}, {"source", "files"}}

// freeText returns what the report prints of the free text of each object. That is all of it, unless Terraform marks an
// ordinary argument as sensitive. A template can have made anything of that, so only public words are printed then.
//
// A saved plan lacks the files of the source. So the public words are those that the provider has printed, and those of
// the inputs without a mark.
func (r resourceChange) freeText(before, after attributes) func(id string) diff.FreeText {
	// Like Terraform, hide the former value of an argument that becomes sensitive.
	was := splitByMarks(r.Change.Before, r.Change.BeforeSensitive, r.Change.AfterSensitive)
	is := splitByMarks(r.Change.After, r.Change.AfterSensitive)
	marked := slices.Concat(was.marked, is.marked)

	censor := redact.NewCensorWithoutSource(func() redact.Vocabulary {
		words, secret := redact.Vocabulary{}, redact.Vocabulary{}
		words.Add(slices.Concat(was.keys, was.unmarked)...)
		if !r.isSensitive("details") {
			words.Add(after.Details)
		}

		// The provider prints a sensitive host or image, but that does not make its words public.
		secret.Add(marked...)
		maps.DeleteFunc(words, func(word string, _ bool) bool { return secret[word] })
		words.Add(slices.Concat(is.keys, is.unmarked, r.objectIDs(before, after))...)
		return words
	}, slices.Concat(was.unmarked, is.unmarked))

	return func(id string) diff.FreeText {
		// After a failed or suspended apply, an object can have an input that neither configuration nor state has.
		mayHaveFormerInput := !before.isSettled() && before.Objects[id] != ""
		if len(marked) == 0 && !mayHaveFormerInput {
			return diff.FreeText{}
		}
		return diff.FreeText{Censor: censor}
	}
}

// inputTexts are the texts in the ordinary arguments of one state. keys are those of the maps without a mark.
type inputTexts struct{ keys, unmarked, marked []string }

// splitByMarks sorts the texts of a state. One is marked if any of the marks says so.
func splitByMarks(state json.RawMessage, marks ...any) (texts inputTexts) {
	inputs := rawAttributes(state)
	for _, path := range ordinaryArguments {
		texts.add(jsonvalue.At(inputs, path...), mapped(marks, func(mark any) any { return markOf(mark, path...) }))
	}
	return texts
}

func (t *inputTexts) add(value any, marks []any) {
	hasMark := slices.Contains(mapped(marks, func(mark any) any { return isMarked(mark) }), true)
	switch v := value.(type) {
	case nil:
		// An argument can be marked although it is not set.
	case map[string]any:
		for key, item := range v {
			if !hasMark {
				t.keys = append(t.keys, key)
			}
			t.add(item, mapped(marks, func(mark any) any { return markOf(mark, key) }))
		}
	case []any:
		for i, item := range v {
			t.add(item, mapped(marks, func(mark any) any { return markOfItem(mark, i) }))
		}
	default:
		t.addText(fmt.Sprint(v), hasMark)
	}
}

// addText adds a text, and the values in it if it is a file in YAML. These can be escaped in the text.
func (t *inputTexts) addText(text string, hasMark bool) {
	var inner []string
	for _, layer := range valuesLayers(text) {
		if _, isMap := layer.(map[string]any); isMap {
			for _, leaf := range jsonvalue.Leaves(layer) {
				inner = append(inner, fmt.Sprint(leaf))
			}
		}
	}

	switch {
	case !hasMark:
		t.unmarked = append(append(t.unmarked, text), inner...)
	case len(inner) > 0:
		t.marked = append(t.marked, inner...) // The keys of a file are mostly words of the chart.
	default:
		t.marked = append(t.marked, text)
	}
}

func mapped(all []any, convert func(any) any) (converted []any) {
	for _, item := range all {
		converted = append(converted, convert(item))
	}
	return converted
}

// hidesKey reports whether the report hides a key in some objects.
func hidesKey(privacy diff.Privacy, objects ...string) bool {
	return privacy.FreeText.Censor != nil && slices.ContainsFunc(objects, func(text string) bool {
		for at := range jsonvalue.Leaves(privacy.Cover(jsonvalue.Object(text))) {
			if slices.Contains(at, diff.HiddenKey) {
				return true
			}
		}
		return false
	})
}
