package desired

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Field is a field of an object, given by key and JSON pointer.
type Field struct{ Object, Pointer string }

// withHelmGeneratedFields returns a set whose objects have the texts of the Helm-generated fields: those of the record,
// and those of the objects that are taken over now.
func (req Request) withHelmGeneratedFields(set Set, taken []generated.Pair) (Set, error) {
	helmGenerated, ended := req.recordedFields(set.Rendered)
	for _, field := range ended {
		set.noteReplaced(field.Object, field.Pointer)
	}
	unchanged := req.isSameRelease(set.Rendered)
	for _, field := range set.keepLive(taken, unchanged) {
		helmGenerated = append(helmGenerated, field)
		if !unchanged {
			set.MayHideChanges = append(set.MayHideChanges, Field{field.Object, field.Pointer})
		}
	}
	var err error
	set.HelmGeneratedFields = helmGenerated
	set.Rendered, err = set.Rendered.withHelmGeneratedTexts(helmGenerated)
	if err != nil || set.Renewed != nil {
		return set, err
	}
	for _, want := range set.Rendered.Wants {
		set.noteReplaced(want.Key, overwritten(want, req.PriorObjects()[want.Key])...)
	}
	return set, nil
}

// keepLive returns the fields of objects that are taken over which keep their live texts, and notes the others.
func (s *Set) keepLive(taken []generated.Pair, unchanged bool) (helmGenerated []component.HelmGeneratedField) {
	var pairs []generated.Pair
	var differences []generated.Difference
	others := map[string][]string{}
	for _, pair := range taken {
		want := s.Rendered.find(pair.Key)
		if want == nil {
			continue
		}
		pair.Rendered = want.Object
		fields, rest := pair.Keep(s.Rendered.Generated, want.NondeterministicFields, unchanged)
		pairs = append(pairs, pair)
		others[pair.Key] = rest
		helmGenerated = append(helmGenerated, fields...)
		differences = append(differences, pair.Differences(fields)...)
	}
	for _, pair := range pairs {
		fields, lost := pair.KeepRepeated(others[pair.Key], differences)
		helmGenerated = append(helmGenerated, fields...)
		s.noteReplaced(pair.Key, lost...)
	}
	return helmGenerated
}

// overwritten returns the fields that get new generated values, although the state has values for them.
func overwritten(want *component.Want, stateJSON string) []string {
	if want.Nondeterministic != component.NondeterministicContent || stateJSON == "" {
		return nil
	}
	content, _ := object.DecodeCanonical(stateJSON)
	rendered := diff.Privacy{Pointers: want.NondeterministicFields}.Cover(want.Object.Object) // A new value identifies no item.
	return slices.DeleteFunc(slices.Clone(want.NondeterministicFields), func(pointer string) bool {
		former, hasItem := diff.Counterpart(pointer, rendered, content)
		_, exists := jsonvalue.ValueAt(content, former)
		return !hasItem || !exists
	})
}

// noteReplaced notes fields that lose their values. Annotations only contain checksums and times.
func (s *Set) noteReplaced(key string, pointers ...string) {
	want := s.Rendered.find(key)
	if want.Policies.Reconcile.WritesOnce() || want.IsTask() {
		return
	}
	for _, pointer := range pointers {
		if !strings.Contains(pointer, "/metadata/") {
			s.Replaced = append(s.Replaced, Field{key, pointer})
		}
	}
}

// recordedFields sorts the Helm-generated fields of the record. One ends if its rendered text has changed, or if
// regenerate names an object with its text. It stays while its object is not rendered.
func (req Request) recordedFields(rendered *Rendered) (active, ended []component.HelmGeneratedField) {
	if req.Record == nil {
		return nil, nil
	}
	regenerated := map[string]bool{}
	for _, field := range req.Record.HelmGeneratedFields {
		for pattern, mark := range req.Component.Regenerate {
			isNewRequest := req.Record.Regenerated[pattern] != mark
			if isNewRequest && component.MatchesID(pattern, req.Component.Spellings(field.Object)...) {
				regenerated[field.Text] = true
			}
		}
	}
	for _, field := range req.Record.HelmGeneratedFields {
		want := rendered.find(field.Object)
		if want != nil && (regenerated[field.Text] || generated.Locate(field, want.Object) == "") {
			ended = append(ended, field)
		} else {
			active = append(active, field)
		}
	}
	return active, ended
}

// withHelmGeneratedCertificates adds all certificates to the values to renew if one of them changes while a field
// keeps a certificate. The stored CA is then not the one that clients trust.
func (req Request) withHelmGeneratedCertificates(ids []string, rendered *Rendered) []string {
	if !slices.ContainsFunc(req.Record.HelmGeneratedFields, generated.HoldsCertificate) {
		return ids
	}
	stored := generated.Certificates(req.Record.Generated)
	_, ended := req.recordedFields(rendered)
	givesUpCertificate := slices.ContainsFunc(ended, generated.HoldsCertificate)
	renewsCertificate := slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(stored, id) })
	if givesUpCertificate || len(generated.Certificates(rendered.Generated)) > len(stored) || renewsCertificate {
		return append(ids, stored...)
	}
	return ids
}

// withHelmGeneratedTexts returns the rendering with the texts of Helm-generated fields, which no longer depend on
// new values.
func (r Rendered) withHelmGeneratedTexts(helmGenerated []component.HelmGeneratedField) (*Rendered, error) {
	r.Wants = slices.Clone(r.Wants)
	var err error
	for _, field := range helmGenerated {
		at := slices.IndexFunc(r.Wants, func(want *component.Want) bool { return want.Key == field.Object })
		if at < 0 {
			continue
		}
		want := *r.Wants[at]
		pointer := generated.Locate(field, want.Object)
		if pointer == "" {
			continue
		}
		want.Object = want.Object.DeepCopy()
		jsonvalue.SetValueAt(want.Object.Object, pointer, field.Text)
		want.NondeterministicFields = slices.DeleteFunc(slices.Clone(want.NondeterministicFields),
			func(other string) bool { return other == pointer })
		if len(want.NondeterministicFields) == 0 {
			want.Nondeterministic = ""
		}
		err = cmp.Or(err, identify(&want))
		r.Wants[at] = &want
	}
	return &r, err
}

// find returns the object with a key; nil if there is none.
func (r *Rendered) find(key string) *component.Want {
	for _, want := range r.Wants {
		if want.Key == key {
			return want
		}
	}
	return nil
}
