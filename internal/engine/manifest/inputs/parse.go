package inputs

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ErrNoMap means that a text is valid YAML, but a list or a single value. It continues the name of the text.
var ErrNoMap = errors.New(`must contain a map of values, such as "replicas: 2"`)

var (
	// syntaxError matches those messages of the YAML parser that never quote the text.
	syntaxError = regexp.MustCompile(`^yaml: ((?:line \d+: )?` +
		`(?:did not find|could not find|found|mapping values|block sequence|control characters) .*)$`)
	lineOfError = regexp.MustCompile(`\bline \d+\b`)
)

// ParseValues reads a YAML text with values as Helm does. Its errors begin with what, the name of the text. They do
// not quote the text, because it may contain secrets.
func ParseValues(what string, text []byte) (map[string]any, error) {
	value, err := object.DecodeValue(text)
	if err != nil {
		// The text may be valid YAML, but was refused because its aliases expand to too much memory.
		if err := object.CheckAliases(text); err != nil {
			return nil, fmt.Errorf("%s cannot be read: %w", what, err)
		}

		// Show the parser's message only if it is known to quote nothing. Otherwise, show at most its line number.
		reason := cmp.Or(lineOfError.FindString(err.Error()), "check its anchors, tags, keys and numbers")
		if match := syntaxError.FindStringSubmatch(err.Error()); match != nil {
			reason = match[1]
		}
		return nil, fmt.Errorf("%s is not valid YAML (%s). It is not shown, because it may contain secrets", what, reason)
	}

	switch values := value.(type) {
	case nil:
		return map[string]any{}, nil // The text is empty, or has only comments.
	case map[string]any:
		return values, nil
	}
	return nil, fmt.Errorf("%s %w", what, ErrNoMap)
}
