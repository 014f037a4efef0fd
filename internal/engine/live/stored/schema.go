package stored

import (
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// schema treats objects as the API server does for one version of a CRD. A nil schema keeps and
// accepts everything.
type schema struct {
	// source is the openAPIV3Schema. structural is its form for pruning and defaulting, and values validates with it.
	source     map[string]any
	structural *structuralschema.Structural
	values     validation.SchemaValidator
	// rules compiles the CEL expressions when they are first needed. It returns nil if there are none.
	rules func() *cel.Validator
}

// compile prepares the openAPIV3Schema of a CRD version. It returns nil for a schema that is malformed or not
// structural. The API server refuses to store such a schema, and prunes nothing with one that it has stored earlier.
func compile(source map[string]any) *schema {
	// The API server's libraries need their internal type, which can only be converted from that of v1.
	var external apiextensionsv1.JSONSchemaProps
	var props apiextensions.JSONSchemaProps
	text, err := json.Marshal(source)
	if err != nil {
		return nil
	}
	if err := json.Unmarshal(text, &external); err != nil {
		return nil
	}
	err = apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&external, &props, nil)
	if err != nil {
		return nil
	}

	structural, err := structuralschema.NewStructural(&props)
	if err != nil || len(structuralschema.ValidateStructural(nil, structural)) > 0 {
		return nil
	}
	values, _, err := validation.NewSchemaValidator(&props)
	if err != nil {
		return nil
	}

	rules := sync.OnceValue(func() *cel.Validator { return cel.NewValidator(structural, true, celconfig.PerCallLimit) })
	return &schema{source: source, structural: structural, values: values, rules: rules}
}

// prunedFields returns the sorted paths of the fields that the schema prunes from an object. former is the schema
// with which the object was read, or nil.
func (s *schema) prunedFields(obj map[string]any, former *schema) []string {
	if s == nil {
		return nil
	}

	pruned := runtime.DeepCopyJSON(obj)
	options := structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}
	unknownFields := pruning.PruneWithOptions(pruned, s.structural, true, options)
	if len(unknownFields) == 0 {
		return nil
	}

	// A value is no loss if it is the default of the former schema: the API server has added it, and would add
	// it again. So the defaults are put back before the comparison.
	if former != nil {
		defaulting.Default(pruned, former.structural)
	}
	paths := missingPaths("", obj, pruned)
	slices.Sort(paths)
	return paths
}

// missingPaths returns the paths of the values that whole has, and that its pruned copy rest lacks. path is
// where both are in their objects.
func missingPaths(path string, whole, rest any) []string {
	var paths []string
	fields, isMap := whole.(map[string]any)
	keptFields, staysMap := rest.(map[string]any)
	items, isList := whole.([]any)
	keptItems, _ := rest.([]any)

	// If a map or a list still exists, the paths name what is missing inside it. So the comparison of the whole
	// value comes last.
	switch {
	case whole == nil:
		// A null is no loss.
	case isMap && staysMap:
		for name, value := range fields {
			paths = append(paths, missingPaths(path+"."+name, value, keptFields[name])...)
		}
	case isList && len(items) > 0 && len(items) == len(keptItems):
		// Pruning removes a whole list, or fields inside its items. An empty list is left to the next case, because its
		// length does not tell whether it was removed.
		for i := range items {
			paths = append(paths, missingPaths(fmt.Sprintf("%s[%d]", path, i), items[i], keptItems[i])...)
		}
	case !reflect.DeepEqual(whole, rest):
		// The value was pruned, and a default may have taken its place.
		paths = []string{path}
	}
	return paths
}

// violations returns what is invalid about an object after pruning and defaulting, in sorted order.
func (s *schema) violations(ctx context.Context, obj map[string]any) []string {
	if s == nil {
		return nil
	}

	// The API server takes the same steps before it validates an object.
	obj = runtime.DeepCopyJSON(obj)
	pruning.Prune(obj, s.structural, true)
	defaulting.PruneNonNullableNullsWithoutDefaults(obj, s.structural)
	defaulting.Default(obj, s.structural)

	errs := validation.ValidateCustomResource(nil, obj, s.values)
	found := s.describe(append(errs, listtype.ValidateListSetsAndMaps(nil, s.structural, obj)...))
	if len(found) > 0 || s.rules() == nil {
		// Either the object does not fit the schema, which CEL rules rely on, or the schema has no such rules.
		return found
	}

	// old is nil to evaluate the rules as for a create, or the object itself for an update that changes nothing.
	broken := func(old any) []string {
		errs, _ := s.rules().Validate(ctx, nil, s.structural, obj, old, celconfig.RuntimeCELCostBudget)
		return s.describe(slices.DeleteFunc(errs, isUncompiled))
	}
	found = broken(nil)
	if len(found) == 0 {
		return nil
	}

	// A rule with optionalOldSelf can refuse new objects, and accept those that exist. So a rule only counts
	// if it also refuses the update.
	inUpdate := broken(obj)
	return slices.DeleteFunc(found, func(text string) bool { return !slices.Contains(inUpdate, text) })
}

// isUncompiled reports whether an error is about a rule instead of the object. A later version of Kubernetes
// can have functions that these libraries lack.
func isUncompiled(err *field.Error) bool { return strings.HasPrefix(err.Detail, "rule compile") }

// describe returns a text such as ".spec.size is required" for each error, sorted and without duplicates.
func (s *schema) describe(errs field.ErrorList) []string {
	var texts []string
	for _, err := range errs {
		subject := "." + err.Field
		// An error about the whole object has no field. The libraries print their nil root path as "<nil>".
		if err.Field == "" || err.Field == "<nil>" {
			subject = "the object"
		}
		texts = append(texts, subject+" "+s.reason(err))
	}

	slices.Sort(texts)
	return slices.Compact(texts)
}

// reason says what is wrong with a field. Many messages of the libraries quote the value, which may be secret. So it
// only passes on texts that come from the schema.
func (s *schema) reason(err *field.Error) string {
	// An example is "spec.size in body should be less than or equal to 5".
	_, demand, _ := strings.Cut(err.Detail, " in body should ")
	isDetail := func(text string) bool { return strings.TrimSpace(text) == err.Detail }

	// CEL rules come first, because a rule can choose the type of its error, such as Required.
	switch {
	case strings.HasPrefix(err.Detail, "failed rule: "):
		// The rule has no message, so the error quotes the rule, which can have several lines.
		rule := strings.TrimPrefix(err.Detail, "failed rule: ")
		return "breaks the rule " + strings.Join(strings.Fields(rule), " ")
	case err.Detail != "" && jsonvalue.ContainsText(s.source, isDetail):
		// The schema has this very text, as a rule's message. A messageExpression, which can contain values,
		// gives another one.
		return "breaks a rule: " + err.Detail
	case err.Type == field.ErrorTypeRequired:
		return "is required"
	case err.Type == field.ErrorTypeNotSupported:
		return "has a value that is not supported"
	case err.Type == field.ErrorTypeTypeInvalid:
		return "has the wrong type or format"
	case err.Type == field.ErrorTypeDuplicate:
		return "is a duplicate"
	case err.Type == field.ErrorTypeTooLong, err.Type == field.ErrorTypeTooMany:
		return "is too long"
	case demand != "" && !strings.Contains(demand, `"`):
		// The demand is a limit or a pattern of the schema. With double quotes, it might repeat the value.
		return "should " + demand
	}
	return "is invalid"
}
