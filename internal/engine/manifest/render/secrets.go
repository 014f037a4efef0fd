package render

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strconv"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Alternative is an input with placeholders instead of secret values. Whatever differs in its
// objects derives from the secret values, such as a checksum, a part of a value, or a value in
// base64.
type Alternative struct {
	Values map[string]any
}

// secretLeaves returns the fields of objects that derive from secret values, for each alternative.
// They are the fields that differ in the rendering of the alternative.
func secretLeaves(ctx context.Context, in Input, out *Output) (found []map[object.ID][]string, problems []error) {
	for i, alternative := range in.Alternatives {
		hidden := &placeholderSearch{in: in, out: out, hidden: alternative.Values, alternative: i + 1}
		found = append(found, hidden.differing(ctx))
		if i == 0 {
			problems = hidden.secretNames()
			out.Notes = append(out.Notes, hidden.notes()...)
		}
	}
	return found, problems
}

// decryptedLeaves returns the fields of objects that contain texts of encrypted files.
func decryptedLeaves(in Input, out *Output) map[object.ID][]string {
	if len(in.Decrypted) == 0 {
		return nil
	}
	found := map[object.ID][]string{}
	secrets := redact.New(in.Decrypted)
	for _, manifest := range allManifests(out) {
		if pointers := holding(manifest.Object.Object, "", secrets); len(pointers) > 0 {
			found[manifest.ID()] = pointers
		}
	}
	return found
}

// holding returns the pointers to leaves that contain a secret text, and to maps with such a key.
func holding(value any, at string, secrets *redact.Redactor) []string {
	switch v := value.(type) {
	case map[string]any:
		var found []string
		for key, item := range v {
			if secrets.HoldsPart(key) && !isIdentity(at) {
				return []string{at}
			}
			found = append(found, holding(item, at+"/"+object.EscapePointer(key), secrets)...)
		}
		return found
	case []any:
		var found []string
		for i, item := range v {
			found = append(found, holding(item, at+"/"+strconv.Itoa(i), secrets)...)
		}
		return found
	case nil, bool:
		return nil
	}
	if secrets.Holds(fmt.Sprint(value)) && !isIdentity(at) {
		return []string{at}
	}
	return nil
}

// allManifests returns all objects of a rendering, including the hooks of the deletion.
func allManifests(out *Output) []object.Manifest {
	all := slices.Clone(out.Manifests)
	for _, hook := range out.Hooks {
		all = append(all, hook.Manifest)
	}
	return all
}

// differences compares the objects that two renderings have in common.
func differences(out, other *Output) map[object.ID][]string {
	found := map[object.ID][]string{}
	for _, pair := range Counterparts(out, other) {
		if pointers := differing(pair[0].Object.Object, pair[1].Object.Object, ""); len(pointers) > 0 {
			found[pair[0].ID()] = union(found[pair[0].ID()], pointers)
		}
	}
	return found
}

// differing returns the pointers at which two values differ. If their keys or lengths differ, this
// is the whole map or list, because its keys can reveal something.
func differing(a, b any, at string) []string {
	switch v := a.(type) {
	case map[string]any:
		w, ok := b.(map[string]any)
		if !ok || !sameKeys(v, w) {
			break
		}
		var found []string
		for key, item := range v {
			found = append(found, differing(item, w[key], at+"/"+object.EscapePointer(key))...)
		}
		return found
	case []any:
		w, ok := b.([]any)
		if !ok || len(v) != len(w) {
			break
		}
		var found []string
		for i, item := range v {
			found = append(found, differing(item, w[i], at+"/"+strconv.Itoa(i))...)
		}
		return found
	default:
		if reflect.DeepEqual(a, b) {
			return nil
		}
	}
	if isIdentity(at) {
		return nil
	}
	return []string{at}
}

// isIdentity reports whether an object would be invalid without the field at a pointer. Secrets in
// these fields are found by value.
func isIdentity(pointer string) bool {
	return slices.Contains([]string{"", "/metadata", "/apiVersion", "/kind", "/metadata/name", "/metadata/namespace"}, pointer)
}

func sameKeys(a, b map[string]any) bool {
	if len(a) != len(b) {
		return false
	}
	for key := range a {
		if _, ok := b[key]; !ok {
			return false
		}
	}
	return true
}

func union(first, second []string) []string {
	all := append(slices.Clone(first), second...)
	slices.Sort(all)
	return slices.Compact(all)
}
