package fault

import (
	"errors"
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ObjectError is a problem of one object. Problems of the same kind have the same Title. Err begins
// in lower case, because it follows the name of the object. Advice says what to do, unless Err
// already does.
type ObjectError struct {
	ID object.ID
	// Others are the ids of other objects with the same problem.
	Others []string
	Origin object.Origin
	Title  string
	Err    error
	// Lines list the details that Err announces.
	Lines  []string
	Advice string
	// Patches are the patch blocks that Advice announces, for one post_build block.
	Patches []string
	// related are problems of other objects with another text, but the same title and advice; see
	// [ObjectError.Absorb].
	related []ObjectError
}

func (e *ObjectError) Error() string {
	var text strings.Builder
	text.WriteString(e.statement())
	for _, other := range e.related {
		text.WriteString("\n\n" + other.statement())
	}

	if e.Advice != "" {
		text.WriteString("\n\n" + e.Advice)
	}
	if len(e.Patches) > 0 {
		text.WriteString("\n\n" + PostBuild(e.Patches))
	}
	return text.String()
}

func (e *ObjectError) Unwrap() error { return e.Err }

// ComponentError is a problem of the component as a whole. Title is the headline of the message, and
// the text of Err is its body.
type ComponentError struct {
	Title string
	Err   error
}

// ComponentErrorf returns a [*ComponentError] with a formatted text.
func ComponentErrorf(title, format string, args ...any) error {
	return &ComponentError{Title: title, Err: fmt.Errorf(format, args...)}
}

func (e *ComponentError) Error() string { return e.Err.Error() }

func (e *ComponentError) Unwrap() error { return e.Err }

// InputError is a problem of an attribute. Field is its name, such as "source" or "values".
type InputError struct {
	Field string
	Err   error
}

// InputErrors returns each problem of a joined error as an [*InputError].
func InputErrors(field string, err error) error {
	var problems []error
	for _, problem := range object.Problems(err) {
		problems = append(problems, &InputError{Field: field, Err: problem})
	}
	return errors.Join(problems...)
}

func (e *InputError) Error() string { return e.Err.Error() }

func (e *InputError) Unwrap() error { return e.Err }

// SourceError is a problem in the files, templates or manifests of the source.
type SourceError struct{ Err error }

// SourceErrors returns each problem of a joined error as a [*SourceError].
func SourceErrors(err error) error {
	var problems []error
	for _, problem := range object.Problems(err) {
		problems = append(problems, &SourceError{problem})
	}
	return errors.Join(problems...)
}

func (e *SourceError) Error() string { return e.Err.Error() }

func (e *SourceError) Unwrap() error { return e.Err }

// ServerError shows Text, which is what the server said, and unwraps to the original error.
type ServerError struct {
	Text  string
	Cause error
}

func (e *ServerError) Error() string { return e.Text }

func (e *ServerError) Unwrap() error { return e.Cause }

// MissingInputError is an error about an input of the component that does not exist yet. Another
// resource of the same run may create it.
type MissingInputError struct {
	// Field is the attribute that refers to the input.
	Field string
	// What is the text of the error.
	What string
	// Absent is the name of the missing object, if another resource may still create it. It is
	// empty if something else is wrong.
	Absent string
}

func (e *MissingInputError) Error() string {
	return e.What
}

// UnresolvedError is the error of a rendering that fails while some variables are unknown. Until
// they have values, nothing is known about the objects. Err is the error of the rendering.
type UnresolvedError struct{ Err error }

func (e *UnresolvedError) Error() string { return e.Err.Error() }

func (e *UnresolvedError) Unwrap() error { return e.Err }
