// Package values converts between Terraform's values and Go's: the values of a chart, and plain
// attributes that may be null or unknown.
package values

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/big"
	"regexp"
	"slices"
	"strconv"

	"github.com/hashicorp/terraform-plugin-framework-timeouts/resource/timeouts"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// UnknownMarker replaces unknown values, so that lists keep their length, and objects their keys.
const UnknownMarker = "(known after apply)"

// maxNumberBits is the size of the largest accepted number. Without a limit, a short literal such
// as 1e100000000 would need as many digits as it says.
const maxNumberBits = 1 << 13

// numberBits is the precision of Terraform's numbers.
const numberBits = 512

// Of converts values for rendering. Null becomes a nil map. Whole numbers stay exact: they
// become an int64 or, if they are too large, a json.Number. unknown lists the paths of unknown
// values ("" for all values), which become [UnknownMarker]. Like Helm 3, it reads only the first document of a string.
func Of(v types.Dynamic) (values map[string]any, unknown []string, err error) {
	return Read(v, 3)
}

// Read converts the values of a chart like [Of], but reads strings as the given version of Helm does. A string
// attribute, such as sensitive_values, is parsed with [ParseSensitive].
func Read(value attr.Value, helmVersion int) (values map[string]any, unknown []string, err error) {
	text, isText := value.(types.String)
	switch {
	case !isText:
		reader := valueReader{helmVersion: helmVersion}
		values = reader.readLayer("", value)
		return values, reader.unknown, errors.Join(reader.errs...)
	case text.IsUnknown():
		// The empty path stands for all values.
		return nil, []string{""}, nil
	case text.IsNull():
		return nil, nil, nil
	}

	values, err = ParseSensitive(text.ValueString(), helmVersion)
	return values, nil, err
}

var lineOfError = regexp.MustCompile(`\bline \d+\b`)

// ParseSensitive reads sensitive values from YAML or JSON. Its errors do not quote the text, and so leave
// out the message of the parser.
func ParseSensitive(text string, helmVersion int) (map[string]any, error) {
	const advice = "write yamlencode({ password = var.password }), or use a file with file(\"secrets.yaml\")"
	values, err := inputs.DecodeValues([]byte(text), helmVersion)
	switch {
	case err == nil:
		return values, nil
	case errors.Is(err, inputs.ErrNoMap):
		return nil, errors.New("the string must contain a map of values. To set values, " + advice)
	case errors.Is(err, object.ErrAliasGrowth):
		return nil, fmt.Errorf("the string cannot be read: %w", err)
	}

	// Of the parser's message, only the line number is safe to show.
	where := ""
	if line := lineOfError.FindString(err.Error()); line != "" {
		where = " (" + line + ")"
	}
	return nil, fmt.Errorf("the string is not valid YAML or JSON%s. Its content is sensitive and not shown. To set values, %s",
		where, advice)
}

// Plain converts a value of any type like [Of]. complete means that all of it is known and
// could be converted.
func Plain(v attr.Value) (content any, complete bool) {
	var reader valueReader
	content = reader.readValue("", v)
	return content, len(reader.unknown) == 0 && len(reader.errs) == 0
}

// valueReader converts values, and collects unknown values and errors.
type valueReader struct {
	// helmVersion decides which documents of a YAML string count.
	helmVersion int

	unknown []string
	errs    []error
}

// readValue converts a value of Terraform into what a JSON decoder would return. path is its place, for messages.
func (r *valueReader) readValue(path string, v attr.Value) any {
	if v.IsUnknown() {
		r.unknown = append(r.unknown, path)
		return UnknownMarker
	}
	if v.IsNull() {
		return nil
	}

	switch v := v.(type) {
	case types.String:
		return v.ValueString()
	case types.Bool:
		return v.ValueBool()
	case types.Number:
		number, err := plainNumber(v.ValueBigFloat())
		if err != nil {
			r.errs = append(r.errs, fmt.Errorf("%s: %w", path, err))
		}
		return number
	case types.Object:
		return r.readMap(path, v.Attributes())
	case types.Map:
		return r.readMap(path, v.Elements())
	case types.List:
		return r.readList(path, v.Elements())
	case types.Set:
		return r.readList(path, v.Elements())
	case types.Tuple:
		return r.readList(path, v.Elements())
	case types.Dynamic:
		return r.readValue(path, v.UnderlyingValue())
	case types.Int64:
		// This type and the next do not occur in the values of a chart, but in other attributes, which [Plain]
		// converts.
		return v.ValueInt64()
	case timeouts.Value:
		return r.readValue(path, v.Object)
	default:
		r.errs = append(r.errs, fmt.Errorf("%s: a value of type %s cannot be converted", path, kindOf(v)))
		return nil
	}
}

func (r *valueReader) readMap(path string, elements map[string]attr.Value) map[string]any {
	values := make(map[string]any, len(elements))
	for _, key := range slices.Sorted(maps.Keys(elements)) {
		values[key] = r.readValue(AtKey(path, key), elements[key])
	}
	return values
}

func (r *valueReader) readList(path string, elements []attr.Value) []any {
	values := make([]any, len(elements))
	for i, element := range elements {
		values[i] = r.readValue(path+"["+strconv.Itoa(i)+"]", element)
	}
	return values
}

// plainNumber returns whole numbers exactly, and others with the precision of YAML, because
// Terraform computes with more digits than Kubernetes stores.
func plainNumber(number *big.Float) (any, error) {
	switch {
	case number.IsInf():
		return nil, errors.New("the number must not be infinite")
	case number.MantExp(nil) > maxNumberBits:
		return nil, errors.New("the number is too large")
	case !number.IsInt():
		float, _ := number.Float64()
		return float, nil
	}

	whole, _ := number.Int(nil)
	if whole.IsInt64() {
		return whole.Int64(), nil
	}
	return json.Number(whole.String()), nil
}

var plainKey = regexp.MustCompile(`^[A-Za-z_][A-Za-z0-9_-]*$`)

// AtKey returns the path of a child in Terraform's syntax: a.b or a["b.c"].
func AtKey(path, key string) string {
	switch {
	case !plainKey.MatchString(key):
		return path + "[" + strconv.Quote(key) + "]"
	case path == "":
		return key
	default:
		return path + "." + key
	}
}

// kindOf returns the name of a type in Terraform.
func kindOf(v attr.Value) string {
	switch v.(type) {
	case types.String:
		return "string"
	case types.Bool:
		return "bool"
	case types.Number:
		return "number"
	case types.List:
		return "list"
	case types.Set:
		return "set"
	case types.Tuple:
		return "tuple"
	default:
		return fmt.Sprintf("%T", v)
	}
}

// Dynamic is the inverse of [Of]. It returns what Terraform would read from a configuration
// with the same values. A nil map becomes null.
func Dynamic(values map[string]any) (types.Dynamic, error) {
	if values == nil {
		return types.DynamicNull(), nil
	}
	_, object, err := objectOf("", values)
	if err != nil {
		return types.DynamicNull(), err
	}
	return types.DynamicValue(object), nil
}

// Attribute is the inverse of [Plain].
func Attribute(content any) (attr.Value, error) {
	_, value, err := valueOf("", content)
	return value, err
}

// valueOf converts a Go value into the value that Terraform would read from the same literal, and its type. Maps
// become objects and slices become tuples, whose elements can differ in type. path is its place, for messages.
func valueOf(path string, v any) (attr.Type, attr.Value, error) {
	switch v := v.(type) {
	case nil:
		return types.DynamicType, types.DynamicNull(), nil
	case string:
		return types.StringType, types.StringValue(v), nil
	case bool:
		return types.BoolType, types.BoolValue(v), nil
	case int:
		return numberOf(path, strconv.Itoa(v))
	case int64:
		return numberOf(path, strconv.FormatInt(v, 10))
	case float64:
		// The shortest digits are those of the configuration, such as 0.1. The binary value has
		// more.
		return numberOf(path, strconv.FormatFloat(v, 'g', -1, 64))
	case json.Number:
		return numberOf(path, v.String())
	case map[string]any:
		return objectOf(path, v)
	case []any:
		return tupleOf(path, v)
	default:
		return nil, nil, fmt.Errorf("%s: a %T cannot be converted", path, v)
	}
}

// numberOf reads a number like Terraform. Whole numbers of any length stay exact.
func numberOf(path, digits string) (attr.Type, attr.Value, error) {
	if whole, ok := new(big.Int).SetString(digits, 10); ok {
		return types.NumberType, types.NumberValue(new(big.Float).SetInt(whole)), nil
	}

	number, _, err := big.ParseFloat(digits, 10, numberBits, big.ToNearestEven)
	if err != nil || number.IsInf() {
		return nil, nil, fmt.Errorf("%s: %q is not a finite number", path, digits)
	}
	return types.NumberType, types.NumberValue(number), nil
}

func objectOf(path string, values map[string]any) (attr.Type, attr.Value, error) {
	kinds := make(map[string]attr.Type, len(values))
	elements := make(map[string]attr.Value, len(values))
	for _, key := range slices.Sorted(maps.Keys(values)) {
		var err error
		kinds[key], elements[key], err = valueOf(AtKey(path, key), values[key])
		if err != nil {
			return nil, nil, err
		}
	}

	object, diags := types.ObjectValue(kinds, elements)
	return types.ObjectType{AttrTypes: kinds}, object, asError(path, diags)
}

func tupleOf(path string, values []any) (attr.Type, attr.Value, error) {
	kinds := make([]attr.Type, len(values))
	elements := make([]attr.Value, len(values))
	for i, v := range values {
		var err error
		kinds[i], elements[i], err = valueOf(path+"["+strconv.Itoa(i)+"]", v)
		if err != nil {
			return nil, nil, err
		}
	}

	tuple, diags := types.TupleValue(kinds, elements)
	return types.TupleType{ElemTypes: kinds}, tuple, asError(path, diags)
}

// asError converts diagnostics to an error. It leaves out their details, which can quote values.
func asError(path string, diags diag.Diagnostics) error {
	if !diags.HasError() {
		return nil
	}
	return fmt.Errorf("%s: the value cannot be converted: %s", path, diags.Errors()[0].Summary())
}
