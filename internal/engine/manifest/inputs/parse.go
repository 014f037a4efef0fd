package inputs

import (
	"errors"
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// ErrNoMap means that a text is valid YAML, but a list or a single value. It continues the name of the text.
var ErrNoMap = errors.New(`must contain a map of values, such as "replicas: 2"`)

// ParseValues is [DecodeValues] with errors that are safe to print. They begin with what, the name of the text.
// A text without values gives an empty map.
func ParseValues(what string, text []byte, helmVersion int) (map[string]any, error) {
	values, err := DecodeValues(text, helmVersion)
	if err != nil {
		return nil, unquotedError(what, err)
	}
	return MergeValues(values), nil
}

// DecodeValues reads the values in a YAML string of the configuration, as the given version of Helm reads a values
// file. It returns nil if the text is empty, or has only comments. An error of the parser may quote the text.
func DecodeValues(text []byte, helmVersion int) (map[string]any, error) {
	documents, err := decodeDocuments(text, helmVersion)
	if err != nil || len(documents) == 0 {
		return nil, err
	}
	return MergeValues(documents...), nil
}

// decodeDocuments returns the documents of a text with values that Helm reads, without the empty ones. Helm 4 reads
// all of them. Helm 3 reads only the first.
func decodeDocuments(text []byte, helmVersion int) ([]map[string]any, error) {
	all := make([]any, 1)
	var err error
	if helmVersion == 4 {
		all, err = object.DecodeAllValues(text)
	} else {
		all[0], err = object.DecodeValue(text)
	}
	if err != nil {
		return nil, err
	}

	var documents []map[string]any
	for _, value := range all {
		if value == nil {
			continue
		}
		document, isMap := value.(map[string]any)
		if !isMap {
			return nil, ErrNoMap
		}
		documents = append(documents, document)
	}
	return documents, nil
}

// unquotedError describes an error in a text with values. It does not quote the text, which may contain secrets.
func unquotedError(what string, err error) error {
	switch {
	case errors.Is(err, ErrNoMap):
		return fmt.Errorf("%s %w", what, err)
	case errors.Is(err, object.ErrAliasGrowth):
		return fmt.Errorf("%s cannot be read: %w", what, err)
	}

	return fmt.Errorf("%s is not valid YAML (%s). It is not shown, because it may contain secrets",
		what, object.UnquotedReason(err))
}
