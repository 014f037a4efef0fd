package overview

import (
	"fmt"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// The attribute "report_data" tells the report what the texts of a plan tell people. It has these keys, each with JSON. An
// entry is unknown if Terraform's second plan may have another one. Only a report of the same version reads them, and they
// have no value that the texts hide.
const (
	ObjectFactsKey = "objects"
	FieldFactsKey  = "fields"
	SummaryKey     = "overview"
)

// ObjectFacts are the parts of a [Change] that do not follow from the attributes "objects" and "changes".
type ObjectFacts struct {
	Deleted      []string                     `json:"deleted,omitempty"`
	Staying      []string                     `json:"staying,omitempty"`
	Hooks        []Hook                       `json:"hooks,omitempty"`
	RemovedEdits map[string][]RemovedEdit     `json:"removedEdits,omitempty"`
	Schemas      map[string]map[string]Schema `json:"schemas,omitempty"`
	// FormerKeys has the key in the state of each object whose key gains or loses its namespace.
	FormerKeys map[string]string `json:"formerKeys,omitempty"`
}

// FieldFacts say what the plan prints of the objects.
type FieldFacts struct {
	// Fields has an entry for each object that changes and whose content is known. That of a new one is empty if the plan
	// prints it as the attribute "objects" has it.
	Fields map[string][]Field `json:"fields,omitempty"`
	// Predecessors has the object that a new one is compared with, because only the hashes in their names differ.
	Predecessors map[string]string `json:"predecessors,omitempty"`
	// Labels is the result of [Labels.Line].
	Labels string `json:"labels,omitempty"`
	// SecretsBefore and SecretsAfter have the JSON pointers to the fields that repeat a secret, by key. A saved plan has no
	// data of Secrets, so the report cannot search for it.
	SecretsBefore map[string][]string `json:"secretsBefore,omitempty"`
	SecretsAfter  map[string][]string `json:"secretsAfter,omitempty"`
	// NoValues means that plan_details is "fields".
	NoValues bool `json:"noValues,omitempty"`
}

// Summary is the overview of a change, with what the report's table shows.
type Summary struct {
	Lines    []string  `json:"lines,omitempty"`
	Concerns []Concern `json:"concerns,omitempty"`
	// Restarts says what happens to the pods of each workload, also if "changes" leaves its entry unknown.
	Restarts map[string]Entry `json:"restarts,omitempty"`
}

// Summary returns the result of [Of] and of [Change.Concerns], and the restarts.
func (c Change) Summary(order Order) Summary {
	s := Summary{Lines: Of(c, order), Concerns: c.Concerns(), Restarts: map[string]Entry{}}
	for key, entry := range c.Entries {
		if entry.Restart != RestartNone && !c.Unknown[key] {
			s.Restarts[key] = Entry{Restart: entry.Restart, Pods: entry.Pods}
		}
	}
	return s
}

// PointersTo returns the sorted JSON pointers to the chosen texts in one side of the known objects that change, by key.
func (c Change) PointersTo(side map[string]string, choose func(text string) bool) map[string][]string {
	pointers := map[string][]string{}
	for _, key := range c.Keys() {
		if c.Unknown[key] {
			continue
		}

		texts := textsOf(side[key])
		maps.DeleteFunc(texts, func(_, text string) bool { return !choose(text) })
		if len(texts) > 0 {
			pointers[key] = slices.Sorted(maps.Keys(texts))
		}
	}
	return pointers
}

// SecretTexts returns the texts of the fields that repeat a secret.
func (f FieldFacts) SecretTexts(before, after map[string]string) map[string]bool {
	secrets := map[string]bool{}
	add := func(objects map[string]string, pointers map[string][]string) {
		for key := range pointers {
			for pointer, text := range textsOf(objects[key]) {
				secrets[text] = secrets[text] || slices.Contains(pointers[key], pointer)
			}
		}
	}
	add(before, f.SecretsBefore)
	add(after, f.SecretsAfter)
	return secrets
}

// textsOf returns the values in the JSON of an object as texts, by JSON pointer. It leaves out masks and nulls.
func textsOf(object string) map[string]string {
	texts := map[string]string{}
	for at, leaf := range jsonvalue.Leaves(jsonvalue.Object(object)) {
		if leaf != nil && !diff.IsHidden(leaf) {
			texts[at.Pointer()] = fmt.Sprint(leaf)
		}
	}
	return texts
}
