package fault

import (
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Absorb adds the problem of another object to an error, if one remedy solves both. It reports whether it has.
// For example, a new image can change fifteen Jobs, and the user needs the advice once.
func (e *ObjectError) Absorb(other *ObjectError) bool {
	if e.Title != other.Title || e.Advice != other.Advice {
		return false
	}

	same := e.findByWording(other.wording())
	switch {
	case same != nil:
		// The error already says this about another object, so it only gets more names.
		same.Others = slices.Concat(same.Others, []string{other.ID.String()}, other.Others)
	case e.Advice == "":
		// The texts differ, and there is no advice to share.
		return false
	default:
		// The texts differ, so both are printed, followed by their common advice.
		e.related = append(e.related, *other)
	}
	e.Patches = slices.Concat(e.Patches, other.Patches)
	return true
}

// findByWording returns e or that one of its related problems which has a wording; nil if there is none.
func (e *ObjectError) findByWording(wording string) *ObjectError {
	if e.wording() == wording {
		return e
	}
	for i := range e.related {
		if e.related[i].wording() == wording {
			return &e.related[i]
		}
	}
	return nil
}

// wording returns what an error says about its object, without the object's name. So two objects with the same
// problem have the same wording. It removes the name from phrases such as `"web" is invalid` and `/web; `.
func (e *ObjectError) wording() string {
	name := regexp.QuoteMeta(strings.ToValidUTF8(e.ID.Name, ""))
	ownName := regexp.MustCompile(`"` + name + `" is |/` + name + `; `)
	return ownName.ReplaceAllString(e.Err.Error(), "") + strings.Join(e.Lines, "\n")
}

// othersLimit is high, because the user may have to edit each object that an error names.
const othersLimit = 50

// statement says what is wrong with an object, and which others have the same problem.
func (e *ObjectError) statement() string {
	text := e.ID.String()
	if e.Origin.File != "" {
		text += ", from " + e.Origin.String()
	}
	text += ": " + e.Err.Error()

	space := " "
	if len(e.Lines) > 0 {
		text = text + ":\n  " + strings.Join(e.Lines, "\n  ")
		space = "\n"
	} else {
		text = withPeriod(text)
	}

	if len(e.Others) > 0 {
		text += space + "The same is true of " + phrase.FirstOf(e.Others, othersLimit) + "."
	}
	return text
}

// PostBuild returns a post_build block with the given patches, for the user to copy. Its lines begin with spaces, so
// that Terraform does not wrap them.
func PostBuild(patches []string) string {
	lines := phrase.Indented("     ", strings.Split(strings.Join(patches, "\n"), "\n"))
	return "   post_build {\n" + strings.Join(lines, "\n") + "\n   }\n\n" +
		"A resource can have only one post_build block. If yours has one, add the patches at its end."
}
