package template

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strconv"
	"strings"
	"text/template"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// encodingFunctions returns functions that parse and print YAML and JSON. All of them fail for
// invalid input, even those without must in their names.
func encodingFunctions() template.FuncMap {
	functions := template.FuncMap{}
	for name, function := range map[string]any{
		"toYaml": toYAML, "fromYaml": fromYAML, "fromYamlArray": arrayOf(fromYAML),
		"toJson": toJSON, "toPrettyJson": toPrettyJSON, "toRawJson": toRawJSON,
		"fromJson": fromJSON, "fromJsonArray": arrayOf(fromJSON),
	} {
		functions[name] = function
		// Each also exists under a name such as mustToYaml.
		functions["must"+strings.ToUpper(name[:1])+name[1:]] = function
	}
	return functions
}

func toYAML(value any) (string, error) {
	if tooLargeToPrint(value) {
		return "", errTooLong
	}
	if err := checkFitsYAML(value); err != nil {
		return "", err
	}

	text, err := yaml.Marshal(value)
	return strings.TrimSuffix(string(text), "\n"), err
}

// checkFitsYAML returns an error if the YAML library would round a whole number.
func checkFitsYAML(value any) error {
	for _, leaf := range jsonvalue.Leaves(value) {
		if number, ok := leaf.(json.Number); ok {
			digits := strings.TrimPrefix(number.String(), "-")
			if _, err := strconv.ParseUint(digits, 10, 64); errors.Is(err, strconv.ErrRange) {
				return fmt.Errorf("number %s does not fit into 64 bits: make it a string", number)
			}
		}
	}
	return nil
}

// fromYAML parses one document. It fails if a number would lose digits.
func fromYAML(text string) (any, error) {
	value, err := object.DecodeValue([]byte(text))
	if err != nil {
		return nil, errors.New(yamlMessage(err))
	}
	return value, nil
}

func toJSON(value any) (string, error) {
	if tooLargeToPrint(value) {
		return "", errTooLong
	}
	text, err := json.Marshal(value)
	return string(text), err
}

func toPrettyJSON(value any) (string, error) {
	if tooLargeToPrint(value) {
		return "", errTooLong
	}
	text, err := json.MarshalIndent(value, "", "  ")
	return string(text), err
}

func toRawJSON(value any) (string, error) {
	if tooLargeToPrint(value) {
		return "", errTooLong
	}
	return object.EncodeCanonical(value)
}

// fromJSON parses exactly one JSON value, without rounding its numbers.
func fromJSON(text string) (any, error) {
	decoder := jsonvalue.Decoder([]byte(text))
	var value any
	if err := decoder.Decode(&value); err != nil {
		if errors.Is(err, io.EOF) {
			return nil, errors.New("the string is empty")
		}
		return nil, err
	}

	if _, err := decoder.Token(); !errors.Is(err, io.EOF) {
		return nil, errors.New("there is more text after the value")
	}
	return withExactNumbers(value), nil
}

// arrayOf wraps a parser so that it only accepts a list. null counts as an empty list.
func arrayOf(read func(string) (any, error)) func(string) ([]any, error) {
	return func(text string) ([]any, error) {
		value, err := read(text)
		if err != nil || value == nil {
			return nil, err
		}
		items, ok := value.([]any)
		if !ok {
			return nil, errors.New("the string is not a list")
		}
		return items, nil
	}
}
