package postbuild

import (
	"cmp"
	"reflect"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/kubernetes/scheme"
)

// fieldType is what Kubernetes expects in a field. It comes from the linked Go types, because planned
// values must not depend on the cluster. The zero value is a field of unknown type.
type fieldType struct {
	goType reflect.Type
	// optional means that null leaves the field unset.
	optional bool
}

var stringField = fieldType{goType: reflect.TypeFor[string]()}

// conventionalTypes are the types that fields with these names have in custom resources, too.
var conventionalTypes = map[string]reflect.Type{
	"metadata":       reflect.TypeFor[metav1.ObjectMeta](),
	"labels":         reflect.TypeFor[map[string]string](),
	"annotations":    reflect.TypeFor[map[string]string](),
	"matchLabels":    reflect.TypeFor[map[string]string](),
	"nodeSelector":   reflect.TypeFor[map[string]string](),
	"env":            reflect.TypeFor[[]corev1.EnvVar](),
	"containers":     reflect.TypeFor[[]corev1.Container](),
	"initContainers": reflect.TypeFor[[]corev1.Container](),
}

// typeOfKind returns the type of a whole object. It is unknown for kinds that client-go lacks, such as
// custom resources.
func typeOfKind(apiVersion, kind string) fieldType {
	return fieldType{goType: scheme.Scheme.AllKnownTypes()[schema.FromAPIVersionAndKind(apiVersion, kind)]}
}

func (f fieldType) kind() reflect.Kind {
	if f.goType == nil {
		return reflect.Invalid
	}
	return f.goType.Kind()
}

// entry returns the type of the value that has a key in this field. If the Go types do not know the key,
// as in a custom resource, its name decides: "labels" is a map of strings everywhere.
func (f fieldType) entry(key string) fieldType {
	switch f.kind() {
	case reflect.Map:
		return fieldType{goType: f.goType.Elem()}
	case reflect.Struct:
		if found := structField(f.goType, key); found.goType != nil {
			return found
		}
	}
	return fieldType{goType: conventionalTypes[key]}
}

// item returns the type of the items of this field. It is unknown unless the field is a list.
func (f fieldType) item() fieldType {
	if f.kind() != reflect.Slice {
		return fieldType{}
	}
	return fieldType{goType: f.goType.Elem()}
}

// structField finds a field by its name in JSON. It returns the unknown type if the struct has no such field.
func structField(in reflect.Type, key string) fieldType {
	for field := range in.Fields() {
		name, flags, _ := strings.Cut(field.Tag.Get("json"), ",")
		goType := field.Type
		if goType.Kind() == reflect.Pointer {
			goType = goType.Elem()
		}

		// In JSON, the fields of an embedded struct such as TypeMeta belong to the outer struct.
		isInlined := name == "" && field.Anonymous && goType.Kind() == reflect.Struct
		if isInlined {
			if found := structField(goType, key); found.goType != nil {
				return found
			}
		} else if cmp.Or(name, field.Name) == key {
			// The API marks names and the values of environment variables as optional, but nobody unsets them
			// with a variable.
			optional := strings.Contains(flags, "omitempty") && key != "name" && key != "value"
			return fieldType{goType: goType, optional: optional}
		}
	}
	return fieldType{}
}

// isString reports whether the field is a string in JSON. That includes bytes, such as the data of a Secret.
func (f fieldType) isString() bool {
	return f.kind() == reflect.String || f.goType == reflect.TypeFor[[]byte]()
}

func (f fieldType) isBool() bool { return f.kind() == reflect.Bool }

// takesNumber reports whether the field is a number, a quantity, or a port.
func (f fieldType) takesNumber() bool {
	isNumber := f.kind() >= reflect.Int && f.kind() <= reflect.Float64
	return isNumber ||
		f.goType == reflect.TypeFor[resource.Quantity]() || f.goType == reflect.TypeFor[intstr.IntOrString]()
}
