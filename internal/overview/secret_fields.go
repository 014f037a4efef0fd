package overview

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// These say on which side of a change a field contains a secret.
const (
	secretBefore = "had"
	secretAfter  = "gets"
	secretBoth   = "has"
)

var secretLine = regexp.MustCompile(`(?m)^(\S.*?): (` + secretBefore + `|` + secretAfter + `|` + secretBoth + `) a secret at (/.*)$`)

// SecretLines returns the lines of "details" about the fields that contain a secret although "objects" does not
// mask them. It leaves out objects whose changes print no such field.
//
// A saved plan has no data of Secrets, so the report cannot tell which other fields repeat it. The attribute
// "details" names one field for each such text, and the report hides that text everywhere.
func (c Change) SecretLines(isSecret func(text string) bool) []string {
	var lines []string
	// named has the secret texts that an earlier line has pointed to.
	named := map[string]bool{}
	for _, key := range c.Keys() {
		if c.Unknown[key] || c.Privacy(key).NoValues {
			// The report prints no value of this object anyway.
			continue
		}

		before := jsonvalue.Object(c.Before[key])
		after := jsonvalue.Object(c.After[key])
		from := textsOf(before, isSecret)
		to := textsOf(after, isSecret)
		if len(from)+len(to) == 0 || !c.printsSecret(key, isSecret) {
			continue
		}

		for _, pointer := range jsonvalue.Union(slices.Sorted(maps.Keys(from)), slices.Sorted(maps.Keys(to))) {
			// A side is empty if the field has no secret there.
			was := from[pointer]
			is := to[pointer]
			side := secretBoth
			switch {
			case named[cmp.Or(was, is)] && named[cmp.Or(is, was)]:
				// The report learns each secret of this field from earlier lines.
				continue
			case was == "":
				side = secretAfter
			case is == "":
				side = secretBefore
			}

			named[was] = true
			named[is] = true
			lines = append(lines, key+": "+side+" a secret at "+pointer)
		}
	}
	return lines
}

// printsSecret reports whether the changes of an object contain a secret, in a value or in a path. The line about
// access from outside counts too, because it can name unchanged fields, and those of a deleted object.
func (c Change) printsSecret(key string, isSecret func(string) bool) bool {
	// Print the object's changes with and without hiding secrets. If the results differ, they contain one.
	printed := func(privacy diff.Privacy) string {
		view := c
		view.Privacy = func(string) diff.Privacy { return privacy }
		text := view.exposureOf(key)
		// The fields of a deleted object are not printed.
		if s := view.statesOf(key); s.after != nil {
			text += fmt.Sprint(diff.Compare(s.before, s.after, diff.Whole))
		}
		return text
	}
	return printed(diff.Privacy{}) != printed(diff.Privacy{IsSecret: isSecret})
}

// textsOf returns the chosen values of an object as texts, by JSON pointer. It leaves out masks and nulls.
func textsOf(content any, choose func(text string) bool) map[string]string {
	texts := map[string]string{}
	for at, leaf := range jsonvalue.Leaves(content) {
		if text := fmt.Sprint(leaf); leaf != nil && !diff.IsHidden(leaf) && choose(text) {
			texts[at.Pointer()] = text
		}
	}
	return texts
}

// SecretTexts returns the texts of the fields that the lines of [Change.SecretLines] name. complete is false if
// a line names a field that does not exist.
func (c Change) SecretTexts(details string) (texts map[string]bool, complete bool) {
	texts = map[string]bool{}
	complete = true
	for _, match := range secretLine.FindAllStringSubmatch(wrappedLine.ReplaceAllString(details, ""), -1) {
		key := match[1]
		side := match[2]
		pointer := strings.TrimSpace(match[3])

		// A field that only "gets" a secret has none in Before, and one that only "had" it has none in After.
		for excludedSide, objects := range map[string]map[string]string{secretAfter: c.Before, secretBefore: c.After} {
			if side != excludedSide {
				text, exists := textsOf(jsonvalue.Object(objects[key]), func(string) bool { return true })[pointer]
				texts[text] = exists
				complete = complete && exists
			}
		}
	}
	return texts, complete
}
