package template

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
)

// problem is the simplified form of a message of text/template. It is created at the first failure,
// before other templates add their own messages.
type problem struct {
	line  int      // in the file that is evaluated; 0 when unknown
	way   []string // from the outside in: places of other templates, and functions
	cause string
	// absent is the object that a lookup has not found; nil for other problems.
	absent *lookup.AbsentError
}

// maxWay is the maximum number of steps in a message.
const maxWay = 5

func (p *problem) Error() string {
	way := p.way
	if len(way) > maxWay {
		way = append(slices.Clone(way[:maxWay]), "…")
	}
	return strings.Join(append(slices.Clone(way), p.cause), ": ")
}

var (
	located = regexp.MustCompile(`(?s)^template: (file|tpl)#(\d+):(\d+)(?::\d+)?: (?:executing "(?:[^"\\]|\\.)*" at <(.*?)>: )?(.*)$`)
	unnamed = regexp.MustCompile(`(?s)^template: (?:[^ ]*: )?(.*)$`)
	called  = regexp.MustCompile(`(?s)^error calling (\w+): (.*)$`)
	// silent contains the functions whose names do not help the user: internal ones, and those
	// whose message comes from the author of the template.
	silent = map[string]bool{
		"fail": true, "required": true, "include": true, "tpl": true,
		enterFunction: true, leaveFunction: true, atFunction: true, printFunction: true, fieldFunction: true,
	}
)

// Unwrap returns the error of a lookup that found nothing.
func (p *problem) Unwrap() error {
	if p.absent == nil {
		return nil
	}
	return p.absent
}

// explain parses a message of text/template, and combines it with the problem of an included
// template.
func (s *set) explain(err error) *problem {
	if known, ok := err.(*problem); ok { //nolint:errorlint // not one that something else wraps
		return known
	}
	found := &problem{}
	errors.As(err, &found.absent)
	text := err.Error()
	context := ""
	if match := located.FindStringSubmatch(text); match != nil {
		line, _ := strconv.Atoi(match[3])
		if match[1] == "file" && match[2] == strconv.Itoa(s.current) {
			found.line = line
		} else {
			found.way = append(found.way, s.place(match[1], match[2], line))
		}
		context = match[4]
		text = match[5]
	} else if match := unnamed.FindStringSubmatch(text); match != nil {
		text = match[1]
	}
	if inner, ok := errors.AsType[*problem](err); ok {
		found.cause = inner.cause
		found.way = append(found.way, inner.way[:min(len(inner.way), maxWay+1)]...)
		return found
	}
	if match := called.FindStringSubmatch(text); match != nil {
		context = ""
		text = match[2]
		if !silent[match[1]] {
			found.way = append(found.way, match[1])
		}
	}
	found.cause = reworded(text, context)
	return found
}

// place describes a place in an included file or text.
func (s *set) place(kind, number string, line int) string {
	index, err := strconv.Atoi(number)
	if kind == "tpl" || err != nil || index >= len(s.sources) {
		return fmt.Sprintf("in the argument of tpl, line %d", line)
	}
	return fmt.Sprintf("in %s, line %d", s.group.in.Origin(s.sources[index].source).File, line)
}

var (
	noEntry    = regexp.MustCompile(`^map has no entry for key "(.*)"$`)
	ofNil      = regexp.MustCompile(`^nil pointer evaluating [^ ]*(?: \{\})?\.(\w+)$`)
	ofOther    = regexp.MustCompile(`^can't evaluate field (\w+) in type (.*)$`)
	noFunction = regexp.MustCompile(`^function "(.*)" not defined$`)
)

// reworded explains common mistakes without Go terms.
func reworded(text, context string) string {
	looksShortened := strings.HasSuffix(context, "...")
	isFieldOrVariable := strings.HasPrefix(context, ".") || strings.HasPrefix(context, "$")
	if looksShortened || !isFieldOrVariable {
		context = ""
	} else {
		context += ": "
	}
	missingKey := noEntry.FindStringSubmatch(text)
	if missingKey != nil && missingKey[1] == "Values" {
		if value, ok := strings.CutPrefix(context, ".Values."); ok {
			return fmt.Sprintf("%sremove .Values, as in {{ .%s }}", context, strings.TrimSuffix(value, ": "))
		}
		return context + "remove .Values, as in {{ .replicas }}"
	}
	if missingKey != nil {
		return fmt.Sprintf("%sthe value %q does not exist. If it is optional, use if or default", context, missingKey[1])
	}
	if match := ofNil.FindStringSubmatch(text); match != nil {
		return fmt.Sprintf("%s%q cannot be read, because the value that should contain it is null", context, match[1])
	}
	if match := ofOther.FindStringSubmatch(text); match != nil {
		return context + noSuchField(match[1], match[2])
	}
	if match := noFunction.FindStringSubmatch(text); match != nil {
		return fmt.Sprintf("the function %q does not exist", match[1])
	}
	goTerms := strings.NewReplacer(
		"map[string]interface {}", "map",
		"[]interface {}", "list",
		"interface {}", "value",
		"<nil>", "null",
	)
	return context + goTerms.Replace(text)
}
