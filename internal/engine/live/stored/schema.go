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
	source     map[string]any
	structural *structuralschema.Structural
	values     validation.SchemaValidator
	// rules compiles the CEL expressions when they are first needed. It returns nil if there are none.
	rules func() *cel.Validator
}

// compile returns nil for a schema that is not structural. The API server refuses to store such a schema,
// and prunes nothing with one that it has stored earlier.
func compile(source map[string]any) *schema {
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

// lost returns the fields of an object that the schema prunes. A value does not count if it is the default
// of the former schema: the API server has added it, and would add it again.
func (s *schema) lost(obj map[string]any, former *schema) []string {
	if s == nil {
		return nil
	}
	pruned := runtime.DeepCopyJSON(obj)
	options := structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}
	unknownFields := pruning.PruneWithOptions(pruned, s.structural, true, options)
	if len(unknownFields) == 0 {
		return nil
	}
	if former != nil {
		defaulting.Default(pruned, former.structural)
	}
	paths := missing("", obj, pruned)
	slices.Sort(paths)
	return paths
}

// missing returns the paths of the values that the second value lacks.
func missing(path string, whole, rest any) []string {
	var paths []string
	fields, isMap := whole.(map[string]any)
	keptFields, staysMap := rest.(map[string]any)
	items, isList := whole.([]any)
	keptItems, _ := rest.([]any)
	switch {
	case whole == nil:
	case isMap && staysMap:
		for name, value := range fields {
			paths = append(paths, missing(path+"."+name, value, keptFields[name])...)
		}
	case isList && len(items) > 0 && len(items) == len(keptItems):
		for i := range items {
			paths = append(paths, missing(fmt.Sprintf("%s[%d]", path, i), items[i], keptItems[i])...)
		}
	case !reflect.DeepEqual(whole, rest):
		paths = []string{path}
	}
	return paths
}

// violations returns what is invalid about an object after pruning and defaulting, in sorted order.
func (s *schema) violations(ctx context.Context, obj map[string]any) []string {
	if s == nil {
		return nil
	}
	obj = runtime.DeepCopyJSON(obj)
	pruning.Prune(obj, s.structural, true)
	defaulting.PruneNonNullableNullsWithoutDefaults(obj, s.structural)
	defaulting.Default(obj, s.structural)
	errs := validation.ValidateCustomResource(nil, obj, s.values)
	found := s.describe(append(errs, listtype.ValidateListSetsAndMaps(nil, s.structural, obj)...))
	if len(found) > 0 || s.rules() == nil {
		return found // Rules expect an object that fits the schema.
	}
	broken := func(old any) []string {
		errs, _ := s.rules().Validate(ctx, nil, s.structural, obj, old, celconfig.RuntimeCELCostBudget)
		return s.describe(slices.DeleteFunc(errs, isUncompiled))
	}
	found = broken(nil)
	if len(found) == 0 {
		return nil
	}
	// A rule with optionalOldSelf can refuse new objects, and accept those that exist.
	inUpdate := broken(obj)
	return slices.DeleteFunc(found, func(text string) bool { return !slices.Contains(inUpdate, text) })
}

// isUncompiled reports whether an error is about a rule instead of the object. A later version of Kubernetes
// can have functions that these libraries lack.
func isUncompiled(err *field.Error) bool { return strings.HasPrefix(err.Detail, "rule compile") }

func (s *schema) describe(errs field.ErrorList) []string {
	var texts []string
	for _, err := range errs {
		subject := "." + err.Field
		if err.Field == "" || err.Field == "<nil>" {
			subject = "the object"
		}
		texts = append(texts, subject+" "+s.reason(err))
	}
	slices.Sort(texts)
	return slices.Compact(texts)
}

// reason says what is wrong with a field. Many messages quote the value, so it uses only texts that come
// from the schema.
func (s *schema) reason(err *field.Error) string {
	_, demand, _ := strings.Cut(err.Detail, " in body should ")
	isDetail := func(text string) bool { return strings.TrimSpace(text) == err.Detail }
	switch {
	case strings.HasPrefix(err.Detail, "failed rule: "):
		rule := strings.TrimPrefix(err.Detail, "failed rule: ")
		return "breaks the rule " + strings.Join(strings.Fields(rule), " ")
	case err.Detail != "" && jsonvalue.ContainsText(s.source, isDetail):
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
		return "should " + demand
	}
	return "is invalid"
}
