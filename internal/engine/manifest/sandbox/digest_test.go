package sandbox

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"os/exec"
	"reflect"
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

func mustDigest(t *testing.T, in Input) string {
	t.Helper()
	digest, err := in.Digest()
	if err != nil {
		t.Fatal(err)
	}
	return string(digest)
}

// someValue returns a value of a type that is not its zero value.
func someValue(t reflect.Type) reflect.Value {
	switch t.Kind() {
	case reflect.Bool:
		return reflect.ValueOf(true)
	case reflect.Int:
		return reflect.ValueOf(1).Convert(t)
	case reflect.String:
		return reflect.ValueOf("a")
	case reflect.Slice:
		return reflect.MakeSlice(t, 1, 1)
	case reflect.Map:
		return reflect.MakeMap(t)
	case reflect.Pointer:
		return reflect.New(t.Elem())
	case reflect.Func:
		return reflect.MakeFunc(t, nil)
	}
	return reflect.ValueOf(memfs.New(map[string][]byte{"a": nil}))
}

// leavesOf returns the fields of a struct, with those of inner structs in their place.
func leavesOf(t reflect.Type) []reflect.StructField {
	var leaves []reflect.StructField
	for field := range t.Fields() {
		if field.Type.Kind() != reflect.Struct {
			leaves = append(leaves, field)
			continue
		}
		for _, inner := range leavesOf(field.Type) {
			inner.Name, inner.Index = field.Name+"."+inner.Name, slices.Concat(field.Index, inner.Index)
			leaves = append(leaves, inner)
		}
	}
	return leaves
}

func TestEachFieldChangesTheDigest(t *testing.T) {
	seen := map[string]string{mustDigest(t, Input{}): "no field"}
	for _, field := range leavesOf(reflect.TypeFor[Input]()) {
		var in Input
		reflect.ValueOf(&in).Elem().FieldByIndex(field.Index).Set(someValue(field.Type))
		digest := mustDigest(t, in)
		if other, twice := seen[digest]; twice {
			t.Errorf("%s gives the same digest as %s", field.Name, other)
		}
		seen[digest] = field.Name
	}
}

func TestEqualInputsHaveEqualDigests(t *testing.T) {
	input := func(last any) Input {
		files, values := map[string][]byte{}, map[string]any{}
		for i := range 50 {
			files[fmt.Sprint(i)], values[fmt.Sprint(i)] = []byte{byte(i)}, map[string]any{"a": "b", "c": last}
		}
		return Input{Input: spec.Input{Files: spec.Files{FS: memfs.New(files)}, Values: values}}
	}
	first := mustDigest(t, input(int64(1)))
	if again := mustDigest(t, input(int64(1))); again != first {
		t.Error("the digest depends on the order of a map")
	}
	if mustDigest(t, input(1.0)) == first {
		t.Error("the digest does not tell 1 from 1.0")
	}
}

// holdsFunction reports whether the encoder can reach a function in a value of a type.
func holdsFunction(t reflect.Type) bool {
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return holdsFunction(t.Elem())
	case reflect.Struct:
		return slices.ContainsFunc(leavesOf(t), func(field reflect.StructField) bool { return holdsFunction(field.Type) })
	}
	return t.Kind() == reflect.Func
}

// The journal would miss the calls of a nested function, and the shortcut of a plan would hide changes.
func TestInputHasNoNestedFunction(t *testing.T) {
	if !holdsFunction(reflect.TypeFor[[]*Input]()) {
		t.Fatal("the search finds no function in a list of inputs")
	}
	for _, field := range reflect.VisibleFields(reflect.TypeFor[Input]()) {
		if !field.Anonymous && field.Type.Kind() != reflect.Func && holdsFunction(field.Type) {
			t.Errorf("%s contains a function. Move it to the top level of the input", field.Name)
		}
	}
}

func TestJournalNoticesOtherAnswers(t *testing.T) {
	answer := "a"
	in := Input{Input: spec.Input{
		Fetch: func(_ context.Context, address string) ([]byte, error) { return []byte(address + answer), nil },
	}}
	var journal Journal
	watched := journal.Watch(in)
	for _, address := range []string{"one", "two", "one"} {
		if got, err := watched.Fetch(t.Context(), address); err != nil || string(got) != address+"a" {
			t.Fatalf("the watched function returns %q, %v", got, err)
		}
	}
	calls := journal.Calls()
	if len(calls) != 2 || !in.GetsSameAnswers(t.Context(), calls) {
		t.Errorf("want two calls that repeat, got %v", calls)
	}
	if (Input{}).GetsSameAnswers(t.Context(), calls) {
		t.Error("the calls repeat without their function")
	}
	answer = "b"
	if in.GetsSameAnswers(t.Context(), calls) {
		t.Error("the calls repeat with another answer")
	}
}

func TestBuildCoversTheBuildID(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	id, err := exec.CommandContext(t.Context(), "go", "tool", "buildid", program).Output()
	id = bytes.TrimSpace(id)
	if err != nil || len(id) == 0 {
		t.Fatalf("go tool buildid: %q, %v", id, err)
	}
	content, err := os.ReadFile(program)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(content[:headSize], id) {
		t.Errorf("the build ID is not in the first %d bytes", headSize)
	}
	if digest, err := Build(); err != nil || len(digest) == 0 {
		t.Errorf("got %x, %v", digest, err)
	}
}
