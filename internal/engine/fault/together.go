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
	same := e.withWording(other.wording())
	switch {
	case same != nil:
		same.Others = slices.Concat(same.Others, []string{other.ID.String()}, other.Others)
	case e.Advice == "":
		return false
	default:
		e.related = append(e.related, *other)
	}
	e.Patches = slices.Concat(e.Patches, other.Patches)
	return true
}

// withWording returns the part of an error that has a wording; nil if there is none.
func (e *ObjectError) withWording(wording string) *ObjectError {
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

// wording returns what an error says about its object, without the name where the API server has put it.
func (e *ObjectError) wording() string {
	name := regexp.QuoteMeta(strings.ToValidUTF8(e.ID.Name, ""))
	own := regexp.MustCompile(`"` + name + `" is |/` + name + `; `)
	return own.ReplaceAllString(e.Err.Error(), "") + strings.Join(e.Lines, "\n")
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
		text = ended(text)
	}
	if len(e.Others) > 0 {
		text += space + "The same is true of " + phrase.FirstOf(e.Others, othersLimit) + "."
	}
	return text
}

// PostBuild returns the block with some patches. Its lines begin with a space, so that Terraform does not wrap them.
func PostBuild(patches []string) string {
	lines := phrase.Indented("     ", strings.Split(strings.Join(patches, "\n"), "\n"))
	return "   post_build {\n" + strings.Join(lines, "\n") + "\n   }\n\n" +
		"A resource can have only one post_build block. If yours has one, add the patches at its end."
}
