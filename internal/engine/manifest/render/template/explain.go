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
	line     int      // in the file that is evaluated; 0 when unknown
	callPath []string // the included templates and the function that lead to the cause, outermost first
	cause    string
	// absent is the object that a lookup has not found; nil for other problems.
	absent *lookup.AbsentError
}

// maxCallPath is the maximum number of entries of the call path in a message. An endless recursion has a thousand.
const maxCallPath = 5

func (p *problem) Error() string {
	steps := p.callPath
	if len(steps) > maxCallPath {
		steps = append(slices.Clone(steps[:maxCallPath]), "…")
	}
	return strings.Join(append(slices.Clone(steps), p.cause), ": ")
}

var (
	// locatedMessage matches `template: file#3:7:12: executing "name" at <.a.b>: cause`. Its groups are "file" or
	// "tpl", the number of that template, the line, the expression and the cause. A parse error has no expression.
	locatedMessage = regexp.MustCompile(`(?s)^template: (file|tpl)#(\d+):(\d+)(?::\d+)?: (?:executing "(?:[^"\\]|\\.)*" at <(.*?)>: )?(.*)$`)
	// unlocatedMessage matches the other messages of text/template. Its group is the cause.
	unlocatedMessage = regexp.MustCompile(`(?s)^template: (?:[^ ]*: )?(.*)$`)
	// callMessage matches the cause if a function has failed. Its groups are the function and its error.
	callMessage = regexp.MustCompile(`(?s)^error calling (\w+): (.*)$`)
	// unmentionedFunctions contains the functions whose names do not help the user: internal ones, and those
	// whose message comes from the author of the template.
	unmentionedFunctions = map[string]bool{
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

// problemOf turns an error of text/template into a problem. It has to parse the message, because the error has no
// fields for the line or the expression.
func (s *templateSet) problemOf(err error) *problem {
	if known, ok := err.(*problem); ok { //nolint:errorlint // not one that something else wraps
		return known
	}

	found := &problem{}
	// Keep the error of mustLookup, by which callers know that another resource may still create the object.
	errors.As(err, &found.absent)

	text := err.Error()
	expression := ""
	if match := locatedMessage.FindStringSubmatch(text); match != nil {
		line, _ := strconv.Atoi(match[3])
		if match[1] == "file" && match[2] == strconv.Itoa(s.currentFile) {
			found.line = line
		} else {
			// The line is in another file, such as _helpers.tpl, or in an argument of tpl.
			found.callPath = append(found.callPath, s.describePlace(match[1], match[2], line))
		}
		expression = match[4]
		text = match[5]
	} else if match := unlocatedMessage.FindStringSubmatch(text); match != nil {
		text = match[1]
	}

	if inner, ok := errors.AsType[*problem](err); ok {
		// include or tpl has failed, and already has a problem. One surplus entry lets Error see that there are more.
		found.cause = inner.cause
		found.callPath = append(found.callPath, inner.callPath[:min(len(inner.callPath), maxCallPath+1)]...)
		return found
	}

	if match := callMessage.FindStringSubmatch(text); match != nil {
		// A function has failed. Its name says enough, so leave out the expression.
		expression = ""
		text = match[2]
		if !unmentionedFunctions[match[1]] {
			found.callPath = append(found.callPath, match[1])
		}
	}
	found.cause = reword(text, expression)
	return found
}

// describePlace names a line of an included file or of an argument of tpl. kind and number are the parts of the
// template's name, such as "file#3". A number that belongs to no file is treated like tpl.
func (s *templateSet) describePlace(kind, number string, line int) string {
	index, err := strconv.Atoi(number)
	if kind == "tpl" || err != nil || index >= len(s.sources) {
		return fmt.Sprintf("in the argument of tpl, line %d", line)
	}
	return fmt.Sprintf("in %s, line %d", s.group.in.Origin(s.sources[index].source).File, line)
}

var (
	// These match causes in the messages of text/template.
	noEntry          = regexp.MustCompile(`^map has no entry for key "(.*)"$`)
	fieldOfNil       = regexp.MustCompile(`^nil pointer evaluating [^ ]*(?: \{\})?\.(\w+)$`)
	fieldOfOtherType = regexp.MustCompile(`^can't evaluate field (\w+) in type (.*)$`)
	noFunction       = regexp.MustCompile(`^function "(.*)" not defined$`)
)

// reword explains common mistakes without Go terms. text is the cause, and expression what text/template was
// evaluating. The result begins with the expression only if that is a whole field or variable, such as .image.tag.
func reword(text, expression string) string {
	looksShortened := strings.HasSuffix(expression, "...")
	isFieldOrVariable := strings.HasPrefix(expression, ".") || strings.HasPrefix(expression, "$")
	if looksShortened || !isFieldOrVariable {
		expression = ""
	} else {
		expression += ": "
	}

	missingKey := noEntry.FindStringSubmatch(text)
	if missingKey != nil && missingKey[1] == "Values" {
		// The author writes .Values.replicas as in a Helm chart, but here the dot itself contains the values.
		if value, ok := strings.CutPrefix(expression, ".Values."); ok {
			return fmt.Sprintf("%sremove .Values, as in {{ .%s }}", expression, strings.TrimSuffix(value, ": "))
		}
		return expression + "remove .Values, as in {{ .replicas }}"
	}
	if missingKey != nil {
		return fmt.Sprintf("%sthe value %q does not exist. If it is optional, use if or default", expression, missingKey[1])
	}

	if match := fieldOfNil.FindStringSubmatch(text); match != nil {
		return fmt.Sprintf("%s%q cannot be read, because the value that should contain it is null", expression, match[1])
	}
	if match := fieldOfOtherType.FindStringSubmatch(text); match != nil {
		return expression + noSuchField(match[1], match[2])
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
	return expression + goTerms.Replace(text)
}
