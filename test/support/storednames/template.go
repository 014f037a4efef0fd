package storednames

import (
	"reflect"
	"regexp"
	"slices"
	"testing"
)

var (
	action = regexp.MustCompile(`\{\{.*?\}\}`)
	member = regexp.MustCompile(`\.([A-Z]\w*)`)
)

// CheckTemplate compares the fields and methods of data that a template names with the list of the calling
// package. A template finds them by their Go names, and only notices a missing one in a branch that it runs.
func CheckTemplate(t *testing.T, template string, data any) {
	t.Helper()
	w := &templateWalker{named: map[string]bool{}}
	for _, text := range action.FindAllString(template, -1) {
		for _, match := range member.FindAllStringSubmatch(text, -1) {
			w.named[match[1]] = true
		}
	}

	w.walk("", reflect.TypeOf(data), nil)
	compareWithList(t, w.lines)
}

// templateWalker lists the paths that consist only of names in a template.
type templateWalker struct {
	named map[string]bool
	lines []string
}

// walk lists the members of a type. outer are the types on the path to it.
func (w *templateWalker) walk(path string, t reflect.Type, outer []reflect.Type) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if slices.Contains(outer, t) {
		return
	}

	visit := func(name string, result reflect.Type) {
		if w.named[name] {
			w.lines = append(w.lines, path+"."+name)
			w.walk(path+"."+name, result, append(slices.Clone(outer), t))
		}
	}
	if t.Kind() == reflect.Struct {
		for _, field := range reflect.VisibleFields(t) {
			visit(field.Name, field.Type)
		}
	}
	for method := range reflect.PointerTo(t).Methods() {
		if method.Type.NumOut() > 0 {
			visit(method.Name, method.Type.Out(0))
		}
	}
}
