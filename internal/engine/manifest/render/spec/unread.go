package spec

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// UnreadFile is a file that a rendering has left out, or has read only in part. The record does not say which file an
// object came from, so only the file itself can show which objects it is about.
type UnreadFile struct {
	// Problem is a sentence that names the file, and says what is wrong with it.
	Problem string
	// Objects are what is left of the objects that are not deployed.
	Objects []Remains
	// Text is set if a syntax error hides the objects. It may contain secrets.
	Text string
}

// Remains are what a damaged file still shows of one object. The zero value can be any object.
type Remains struct {
	// Kind and Name are empty if they are lost.
	Kind, Name string
	// Keys are the fields at the top level. One of them may be cut off.
	Keys []string
}

// MayContain reports whether an object may be missing from the rendering only because of the file. applied is the last
// manifest of that object; nil if it is not known.
func (f UnreadFile) MayContain(id object.ID, applied map[string]any) bool {
	// A typo that breaks the syntax leaves the words intact. At worst, it joins one with the key of the next line.
	spells := func(word string) bool {
		return regexp.MustCompile(`(^|[^\w.-])` + regexp.QuoteMeta(word) + `($|[^\w.-]|\w+:)`).MatchString(f.Text)
	}
	if spells(id.Kind) && (spells(id.Name) || strings.Contains(f.Text, variable)) {
		return true
	}
	return slices.ContainsFunc(f.Objects, func(r Remains) bool { return r.mayBe(id, applied) })
}

// variable begins a text that post_build replaces.
const variable = "${"

func (r Remains) mayBe(id object.ID, applied map[string]any) bool {
	if r.Kind == "" && r.Name == "" {
		return r.BeginsLike(applied)
	}

	// If a part of the identity is lost, a YAML file may also end in the middle of another.
	isWhole := r.Kind != "" && r.Name != "" && slices.Contains(r.Keys, "apiVersion")
	matches := func(left, whole string) bool {
		return left == whole || !isWhole && strings.HasPrefix(whole, left) || strings.Contains(left, variable)
	}
	return matches(r.Kind, id.Kind) && matches(r.Name, id.Name)
}

// commonKeys can be at the top level of a manifest, even if the applied object lacks them.
var commonKeys = []string{"apiVersion", "kind", "metadata", "items", "stringData", "status"}

// BeginsLike reports whether each key may be one of a manifest, or one that all manifests can have. That tells the
// beginning of a manifest from that of a file such as package.json.
func (r Remains) BeginsLike(manifest map[string]any) bool {
	known := slices.AppendSeq(slices.Clone(commonKeys), maps.Keys(manifest))
	isForeign := func(key string) bool {
		return !slices.ContainsFunc(known, func(field string) bool { return strings.HasPrefix(field, key) })
	}
	return !slices.ContainsFunc(r.Keys, isForeign)
}
