// Package storednames pins the names of fields that outlive a build of the provider: in records, private
// state, hints, caches and JSON output. The expected names are in a text file, which a tool that renames Go
// identifiers cannot change along with the code.
package storednames

import (
	"encoding"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// listFile has a line for each expected field, in the order of the encoding.
const listFile = "testdata/stored_names.txt"

// Roots has a value of each type that is encoded as a whole, by its name in the list.
type Roots map[string]any

// Check compares the JSON names of all fields below the roots with the list of the calling package.
// It also fails for a field without a name in its tag, because renaming that field would change the JSON.
func Check(t *testing.T, roots Roots) {
	t.Helper()
	checkFields(t, &walker{roots: roots})
}

// CheckWithGoNames is like [Check], for values that templates get. It also pins the Go names of types,
// fields and methods.
func CheckWithGoNames(t *testing.T, roots Roots) {
	t.Helper()
	checkFields(t, &walker{roots: roots, withGoNames: true})
}

func checkFields(t *testing.T, w *walker) {
	t.Helper()
	w.walkRoots()
	for _, path := range w.untagged {
		t.Errorf("%s has no name in a JSON tag. Give it one, so that renaming the field keeps the JSON", path)
	}
	compareWithList(t, w.lines)
}

func compareWithList(t *testing.T, lines []string) {
	t.Helper()
	text, err := os.ReadFile(listFile)
	if err != nil {
		t.Fatal(err)
	}
	want := strings.Split(strings.TrimSpace(string(text)), "\n")

	if diff := cmp.Diff(want, lines); diff != "" {
		t.Errorf("The names differ from %s (-want +got). Add the lines of new fields. "+
			"Never change a line, because stored data and users rely on it.\n%s", listFile, diff)
	}
}

// walker lists the fields below some roots.
type walker struct {
	roots       Roots
	withGoNames bool

	lines    []string
	untagged []string
	// pathOf has the structs whose fields are listed elsewhere: the roots, and the structs around the current field.
	pathOf map[reflect.Type]string
}

func (w *walker) walkRoots() {
	w.pathOf = map[reflect.Type]string{}
	for name, value := range w.roots {
		w.pathOf[reflect.TypeOf(value)] = name
	}

	for _, name := range slices.Sorted(maps.Keys(w.roots)) {
		w.walkStruct(name, reflect.TypeOf(w.roots[name]))
	}
}

func (w *walker) walkStruct(path string, t reflect.Type) {
	if w.withGoNames {
		w.lines = append(w.lines, fmt.Sprintf("%s has the type %s", path, t))
		for method := range reflect.PointerTo(t).Methods() {
			w.lines = append(w.lines, fmt.Sprintf("%s has the method %s", path, method.Name))
		}
	}

	for field := range t.Fields() {
		w.walkField(path, field)
	}
}

func (w *walker) walkField(parent string, field reflect.StructField) {
	tag := field.Tag.Get("json")
	name, options, _ := strings.Cut(tag, ",")

	if field.Anonymous && name == "" && field.Type.Kind() == reflect.Struct {
		// JSON has the fields of an embedded struct in place of that struct, even if its type is not exported.
		w.walkStruct(parent, field.Type)
		return
	}
	if !field.IsExported() {
		return
	}
	if w.withGoNames {
		w.lines = append(w.lines, fmt.Sprintf("%s has the field %s", parent, field.Name))
	}
	if tag == "-" {
		return
	}

	if name == "" {
		name = field.Name
		w.untagged = append(w.untagged, parent+"."+name)
	}
	w.walkValue(parent+"."+name, field.Type, options)
}

// walkValue adds the line of a field, and those of the fields below it. options is the rest of its tag.
func (w *walker) walkValue(path string, t reflect.Type, options string) {
	addLine := func(shape string) {
		w.lines = append(w.lines, strings.TrimSpace(path+" "+shape+" "+options))
	}

	switch kind := t.Kind(); {
	case kind == reflect.Pointer:
		w.walkValue(path, t.Elem(), options)
	case encodesItself(t):
		addLine("custom")
	case kind == reflect.Slice && t.Elem().Kind() == reflect.Uint8:
		addLine("bytes")
	case kind == reflect.Slice || kind == reflect.Array:
		w.walkValue(path+"[]", t.Elem(), options)
	case kind == reflect.Map:
		w.walkValue(path+"{}", t.Elem(), options)
	case kind != reflect.Struct:
		addLine(kind.String())
	case w.pathOf[t] != "":
		addLine("like " + w.pathOf[t])
	default:
		addLine("object")
		w.pathOf[t] = path
		w.walkStruct(path, t)
		delete(w.pathOf, t)
	}
}

// encodesItself reports whether a method decides the JSON of a type, as for [time.Time].
func encodesItself(t reflect.Type) bool {
	pointer := reflect.PointerTo(t)
	return pointer.Implements(reflect.TypeFor[json.Marshaler]()) ||
		pointer.Implements(reflect.TypeFor[encoding.TextMarshaler]())
}
