package report

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// quoteLongTexts replaces the digests of long texts by their changed lines. Only the attribute "details" has these.
// The same goes for a text with a guessed secret: only the provider knows whether its other lines are harmless.
func (r *comparison) quoteLongTexts(id string, changes []diff.Change, fields []Field) {
	privacy := r.change.Privacy(id)
	for _, c := range changes {
		i := slices.IndexFunc(fields, func(f Field) bool { return f.Path == c.Path.String() })
		isLong := len(c.Elisions()) > 0
		if i < 0 || (!isLong && !c.HidesLines()) {
			continue
		}
		if privacy.NoValues || !r.mayQuoteDetails() {
			continue
		}
		lines := detailsOf(r.after.Details, id, fields[i].Path)
		if len(lines) > 0 && (isLong || areHarmless(lines, privacy)) {
			fields[i].Lines = lines
		}
	}
}

// areHarmless reports whether the report itself finds no secret in some lines. One that is cut can end within a secret.
func areHarmless(lines []diff.Line, privacy diff.Privacy) bool {
	mayHaveSecret := func(line diff.Line) bool { return privacy.IsSecret(line.Text) || cutLine.MatchString(line.Text) }
	return len(privacy.Pointers) == 0 && !slices.ContainsFunc(lines, mayHaveSecret)
}

// mayQuoteDetails reports whether the provider has known of every secret input. The report cannot search a text
// of which it has only excerpts.
func (r resourceChange) mayQuoteDetails() bool {
	return !r.isSensitive("details") &&
		!hasUnknownSecret(r.Change.Before, r.Change.BeforeSensitive) &&
		!hasUnknownSecret(r.Change.After, r.Change.AfterSensitive)
}

// knownSecrets are the attributes that the provider itself treats as secret.
var knownSecrets = []string{"objects", "chart_notes", "sensitive_values", "set_sensitive", "repository_password"}

// hasUnknownSecret reports whether Terraform marks an input as sensitive that the provider takes for an ordinary one.
func hasUnknownSecret(state json.RawMessage, marks any) bool {
	value, _ := decoded(string(state))
	inputs, _ := value.(map[string]any)
	for _, name := range knownSecrets {
		delete(inputs, name)
	}
	return slices.ContainsFunc(marked(inputs, marks), func(secret any) bool { return secret != nil })
}

// continuedLine matches the break in a long line of a diff. The "…" between two changes has less indentation.
var continuedLine = regexp.MustCompile(`\n {8,}…`)

// detailsOf returns the lines that the attribute "details" has about a field of an object.
func detailsOf(details, id, path string) []diff.Line {
	var lines []diff.Line
	all := textLines(continuedLine.ReplaceAllString(details, ""))
	for _, line := range indentedBelow(indentedBelow(all, id), path+":") {
		sign, text, _ := strings.Cut(line, " ")
		if sign != "+" && sign != "-" {
			sign = " "
			text = strings.TrimPrefix(line, "  ")
		}
		// An earlier version of the provider may have saved the plan.
		lines = append(lines, diff.Line{Sign: sign, Text: phrase.Visible(redact.WithoutPasswords(text))})
	}
	return lines
}

// indentedBelow reverses [phrase.Titled].
func indentedBelow(lines []string, title string) []string {
	at := slices.Index(lines, title)
	if at < 0 {
		return nil
	}
	var below []string
	for _, line := range lines[at+1:] {
		text, indented := strings.CutPrefix(line, "  ")
		if !indented && line != "" {
			break
		}
		below = append(below, text)
	}
	return below
}
