package report

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// ordinaryArguments are those whose texts get into objects, and that the provider does not treat as secret.
var ordinaryArguments = []string{"values", "set", "set_list", "post_build", "source"}

// freeText returns what the report prints of free text. That is all of it, unless Terraform marks an ordinary argument
// as sensitive. A template can have made anything of that, so the provider's rule applies: only public words are printed.
//
// A saved plan lacks the files of the source. So the public words are those that the provider has printed, and those of
// the inputs without a mark.
func (r resourceChange) freeText(before, after attributes) diff.FreeText {
	wasPublic, wasMarked := splitByMarks(r.Change.Before, r.Change.BeforeSensitive)
	isPublic, isMarked := splitByMarks(r.Change.After, r.Change.AfterSensitive)
	if !wasMarked && !isMarked {
		return diff.FreeText{}
	}

	censor := redact.NewCensor(func() (redact.Vocabulary, []redact.Input) {
		words := redact.Vocabulary{}
		words.Add(slices.Concat(wasPublic, isPublic, r.objectIDs(before, after))...)
		if !r.isSensitive("details") {
			words.Add(after.Details)
		}
		return words, nil
	})
	// Without the source, nothing tells the keys of a new object from secret ones.
	return diff.FreeText{Censor: censor, SparesKeys: true}
}

// splitByMarks returns the keys and texts without a mark among the ordinary arguments of one state, and whether any
// text has a mark.
func splitByMarks(state json.RawMessage, marks any) (public []string, hasMarked bool) {
	var visit func(value, marks any)
	visit = func(value, marks any) {
		if isMarked(marks) {
			// An attribute can be marked although it is not set.
			for _, leaf := range jsonvalue.Leaves(value) {
				hasMarked = hasMarked || leaf != nil
			}
			return
		}

		switch v := value.(type) {
		case map[string]any:
			for key, item := range v {
				public = append(public, key)
				visit(item, markOf(marks, key))
			}
		case []any:
			each := jsonvalue.Items(marks)
			for i, item := range v {
				var inner any
				if i < len(each) {
					inner = each[i]
				}
				visit(item, inner)
			}
		default:
			public = append(public, fmt.Sprint(v))
		}
	}

	inputs := rawAttributes(state)
	for _, name := range ordinaryArguments {
		visit(inputs[name], markOf(marks, name))
	}
	return public, hasMarked
}
