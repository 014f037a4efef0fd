package helm

import (
	"errors"
	"fmt"
	"strings"

	"helm.sh/helm/v3/pkg/strvals"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Assign returns a copy of values with one assignment applied, like Helm's --set. So a whole number such as 80
// becomes an int64, unless the assignment has the type string or literal. Errors never quote the value.
func Assign(values map[string]any, a component.Assignment) (map[string]any, error) {
	assigned := jsonvalue.Map(values, func(leaf any) any { return leaf }).(map[string]any)

	parse := strvals.ParseInto
	switch a.Type {
	case component.AssignString:
		parse = strvals.ParseIntoString
	case component.AssignLiteral:
		// The value is YAML, and the name is one key instead of a path. So Helm's parser is not involved.
		var entry struct {
			Value any `json:"Value"`
		}
		if object.UnmarshalYAML([]byte("value: "+a.Value), &entry) != nil {
			return nil, fmt.Errorf("%s: the type literal requires a value in YAML. For any other string, use the type string", a)
		}
		assigned[a.Name] = entry.Value
		return assigned, nil
	}

	// Try the name with a harmless value first, to tell its mistakes from those of the value. For an empty name, the
	// parser reports no error, but assigns nothing.
	if alone, err := strvals.Parse(a.Name + "=value"); err != nil || len(alone) == 0 {
		return nil, fmt.Errorf(`%s: the name is not a valid path. Write it like image.tag or hosts[0].name, `+
			`and escape a dot in a key as in "example\\.com"`, a)
	}
	if parse(a.Name+"="+a.Value, assigned) != nil {
		return nil, fmt.Errorf("%s: %w", a, whyUnassigned(a))
	}
	return assigned, nil
}

// whyUnassigned explains why an assignment fails. Helm's own message can quote parts of the value.
func whyUnassigned(a component.Assignment) error {
	if _, err := strvals.Parse(a.Name + "=" + a.Value); err == nil {
		// The assignment works on empty values, so it conflicts with the earlier ones.
		return errors.New("the path expects a map or a list where earlier values have something else. Correct the path, or those values")
	}
	if strings.HasPrefix(a.Value, "{") {
		return errors.New(`the value is not a valid list, such as {a,b}. In a string, escape braces and commas as in "\\{a\\,b\\}"`)
	}
	return errors.New(`a comma ends the value. To keep commas, escape them with replace(value, ",", "\\,")`)
}

// chartValues returns a copy of the values with the types that a chart gets from Helm.
func chartValues(in spec.Input) map[string]any {
	values := Values(in.Values)
	// Values has turned all numbers into floats, but Helm keeps those from --set as integers.
	for _, pointer := range in.Helm.Integers {
		if number, ok := jsonvalue.ValueAt(in.Values, pointer); ok {
			jsonvalue.SetValueAt(values, pointer, number)
		}
	}
	return values
}
