package shortcut

import (
	"encoding"
	"reflect"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// withoutJSON returns the fields of a type and of its parts that JSON leaves out.
func withoutJSON(t reflect.Type) (names []string) {
	if reflect.PointerTo(t).Implements(reflect.TypeFor[encoding.TextMarshaler]()) || t == reflect.TypeFor[component.Hidden]() {
		return nil
	}
	if slices.Contains([]reflect.Kind{reflect.Pointer, reflect.Slice, reflect.Map}, t.Kind()) {
		return withoutJSON(t.Elem())
	}
	if t.Kind() != reflect.Struct {
		return nil
	}
	for field := range t.Fields() {
		if !field.IsExported() || field.Tag.Get("json") == "-" {
			names = append(names, t.Name()+"."+field.Name)
		} else {
			names = append(names, withoutJSON(field.Type)...)
		}
	}
	return names
}

func TestNoFieldEscapesTheFingerprint(t *testing.T) {
	got := slices.Concat(withoutJSON(reflect.TypeFor[component.Component]()), withoutJSON(reflect.TypeFor[session.Options]()),
		withoutJSON(reflect.TypeFor[record.State]()), withoutJSON(reflect.TypeFor[record.Private]()))
	// PVCs belong to the data owners, which only a plan with changes reads.
	want := []string{"Options.Progress", "Options.Terminal", "Options.Secrets", "Options.CheckShortcuts", "PVC.Annotations"}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
