package display

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// FieldFacts returns what the plan may print of each object, for the report. isSecret finds the secrets that a saved plan
// lacks. Unless whole is set, the diff of a long text is abridged.
func FieldFacts(c overview.Change, isSecret func(text string) bool, whole bool) overview.FieldFacts {
	facts := overview.FieldFacts{
		Fields:        map[string][]overview.Field{},
		Predecessors:  map[string]string{},
		SecretsBefore: c.PointersTo(c.Before, isSecret),
		SecretsAfter:  c.PointersTo(c.After, isSecret),
	}

	var labels overview.Labels
	renamed := renamedObjects(c.Before, c.After)
	for _, key := range c.Keys() {
		if c.Unknown[key] {
			continue
		}

		before := c.Before[key]
		if former := renamed[key]; former != "" && !strings.Contains(key, rbacKinds) {
			facts.Predecessors[key] = former
			before = c.Before[former]
		}

		fields := c.Fields(key, before, &labels)
		facts.NoValues = c.Privacy(key).NoValues
		for i := range fields {
			if !facts.NoValues {
				fields[i] = withLongTexts(fields[i], c.LongTexts, whole)
				fields[i].Inputs = inputsOf(fields[i], isSecret)
			}
		}
		if before == "" && !slices.ContainsFunc(fields, differsFromState) {
			fields = nil
		}
		facts.Fields[key] = fields
	}

	facts.Labels = labels.Line()
	return facts
}

// differsFromState reports whether a field of a new object prints more or less than the attribute "objects" has.
func differsFromState(field overview.Field) bool {
	// The schema of a CRD is a digest in the state, too. But withLongTexts has replaced the digest of a long text.
	keepsDigest := len(field.Change.Elisions()) > 0
	return field.Change.MasksValues() || field.Hides && !keepsDigest
}

// withLongTexts gives a field the changed lines of its long texts, in the place of their digests.
func withLongTexts(field overview.Field, texts map[string]string, whole bool) overview.Field {
	change, lines := compareLongTexts(field.Change, texts)
	if len(lines) == 0 {
		return field
	}

	field.Change = change
	field.Lines = lines
	if shown, omitted := diff.Abridge(lines); !whole {
		field.Lines = shown
		if omitted > 0 {
			field.Lines = append(shown, overview.ContextLines(omission(omitted))...)
		}
	}
	return field
}

// inputsOf returns the sorted names of the changed inputs in a field. If none has changed, as in a new object, a short field
// names all its inputs.
func inputsOf(field overview.Field, isSecret func(text string) bool) (names []string) {
	all := field.Change.Inputs()
	secrets := all.Where(func(input *redact.Input) bool { return isSecret(input.Text) })
	named := all.Where(func(input *redact.Input) bool { return input.Changed })
	if len(named) == 0 && len(field.Lines) == 1 {
		named = all
	}

	for _, input := range named {
		if !secrets.HasNameOf(input) {
			names = append(names, input.Name)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
