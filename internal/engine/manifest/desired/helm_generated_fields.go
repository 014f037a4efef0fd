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

// withHelmGeneratedFields puts the live texts of Helm-generated fields into the objects of a set. Such a field derives
// from a random value that a takeover cannot read back, such as the password behind a checksum. It keeps its text,
// or the takeover would change passwords and restart pods. taken are the objects that are taken over now.
//
// It also notes in set.Replaced which existing fields get new generated values, so that the plan can warn.
func (req Request) withHelmGeneratedFields(set Set, taken []generated.Pair) (Set, error) {
	// The record has the fields of an earlier takeover.
	helmGenerated, ended := req.recordedFields(set.Rendered)
	for _, field := range ended {
		set.noteReplaced(field.Object, field.Pointer)
	}

	unchanged := req.IsSameRelease(set.Rendered)
	for _, field := range set.keepLiveTexts(taken, unchanged) {
		helmGenerated = append(helmGenerated, field)
		if !unchanged {
			// Chart or values may differ from those of the live object, so its text may hide an intended change.
			set.MayHideChanges = append(set.MayHideChanges, Field{field.Object, field.Pointer})
		}
	}

	var err error
	set.HelmGeneratedFields = helmGenerated
	set.Rendered, err = set.Rendered.withHelmGeneratedTexts(helmGenerated)
	if err != nil || set.Renewed != nil {
		return set, err // In a renewal, values are meant to be replaced.
	}

	for _, want := range set.Rendered.Wants {
		set.noteReplaced(want.Key, overwrittenFields(want, req.PriorObjects()[want.Key])...)
	}
	return set, nil
}

// keepLiveTexts returns those fields of the taken-over objects that keep their live texts. It notes the others as
// replaced. unchanged says that chart version and values are those of the Helm release.
func (s *Set) keepLiveTexts(taken []generated.Pair, unchanged bool) (helmGenerated []component.HelmGeneratedField) {
	// First, Keep chooses the fields of each object: all if the release is unchanged, and otherwise only entries of
	// data, as in a Secret. others are the remaining fields, by the key of the object.
	var pairs []generated.Pair
	var differences []generated.Difference
	others := map[string][]string{}
	for _, pair := range taken {
		want := s.Rendered.find(pair.Key)
		if want == nil {
			continue // With the values that were read back, the object has another name, or is no longer rendered.
		}
		// The pair was made from a rendering with new values. Compare the final manifest instead.
		pair.Rendered = want.Object
		fields, rest := pair.Keep(s.Rendered.Generated, want.NondeterministicFields, unchanged)
		pairs = append(pairs, pair)
		others[pair.Key] = rest
		helmGenerated = append(helmGenerated, fields...)
		differences = append(differences, pair.Differences(fields)...)
	}

	// A remaining field may repeat a text that stays, such as a URL with the password of a Secret. Then it stays, too.
	for _, pair := range pairs {
		fields, lost := pair.KeepRepeated(others[pair.Key], differences)
		helmGenerated = append(helmGenerated, fields...)
		s.noteReplaced(pair.Key, lost...)
	}
	return helmGenerated
}

// overwrittenFields returns the fields that get new generated values, although the state has values for them.
func overwrittenFields(want *component.Want, stateJSON string) []string {
	if want.Nondeterministic != component.NondeterministicContent || stateJSON == "" {
		return nil // The object has no new value, or is new itself.
	}

	content, _ := object.DecodeCanonical(stateJSON)
	// A list item, such as a variable in env, may have another index in the state. Counterpart finds it by its name,
	// or else by its place among the masked items. The state masks generated values, so Cover masks the new ones, too.
	rendered := diff.Privacy{Pointers: want.NondeterministicFields}.Cover(want.Object.Object)
	return slices.DeleteFunc(slices.Clone(want.NondeterministicFields), func(pointer string) bool {
		former, hasItem := diff.Counterpart(pointer, rendered, content)
		_, exists := jsonvalue.ValueAt(content, former)
		return !hasItem || !exists
	})
}

// noteReplaced notes fields of an object whose existing values are overwritten, so that the plan warns of them.
func (s *Set) noteReplaced(key string, pointers ...string) {
	want := s.Rendered.find(key)
	if want.Policies.Reconcile.WritesOnce() || want.IsTask() {
		// An object that is never updated keeps its values. Jobs and Pods get no warning either.
		return
	}
	for _, pointer := range pointers {
		// Generated values in annotations are checksums and times, whose loss does no harm.
		if !strings.Contains(pointer, "/metadata/") {
			s.Replaced = append(s.Replaced, Field{key, pointer})
		}
	}
}

// recordedFields splits the record's Helm-generated fields into those that still keep their live texts, and those
// that get the rendered text from now on. A field stays active while its object is not rendered.
func (req Request) recordedFields(rendered *Rendered) (active, ended []component.HelmGeneratedField) {
	if req.Record == nil {
		return nil, nil
	}

	// If regenerate newly names an object, its texts are given up, also where other objects repeat them.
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
		// Locate finds nothing if the chart now renders another text for the field, which is a real change.
		want := rendered.find(field.Object)
		if want != nil && (regenerated[field.Text] || generated.Locate(field, want.Object) == "") {
			ended = append(ended, field)
		} else {
			active = append(active, field)
		}
	}
	return active, ended
}

// withHelmGeneratedCertificates extends ids, the values to renew, if a field keeps a certificate of a Helm release.
// The stored CA is then not the one that clients trust. So if any certificate changes, all must change together.
func (req Request) withHelmGeneratedCertificates(ids []string, rendered *Rendered) []string {
	if !slices.ContainsFunc(req.Record.HelmGeneratedFields, generated.HoldsCertificate) {
		return ids
	}

	stored := generated.Certificates(req.Record.Generated)
	_, ended := req.recordedFields(rendered)
	givesUpCertificate := slices.ContainsFunc(ended, generated.HoldsCertificate)
	renewsCertificate := slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(stored, id) })
	// The rendering has more certificates than the record if the chart has generated a further one.
	if givesUpCertificate || len(generated.Certificates(rendered.Generated)) > len(stored) || renewsCertificate {
		return append(ids, stored...)
	}
	return ids
}

// withHelmGeneratedTexts returns the rendering with the stored texts in its Helm-generated fields.
func (r Rendered) withHelmGeneratedTexts(helmGenerated []component.HelmGeneratedField) (*Rendered, error) {
	r.Wants = slices.Clone(r.Wants)
	var err error
	for _, field := range helmGenerated {
		at := slices.IndexFunc(r.Wants, func(want *component.Want) bool { return want.Key == field.Object })
		if at < 0 {
			continue // The object is not rendered at present.
		}
		want := *r.Wants[at]
		pointer := generated.Locate(field, want.Object)
		if pointer == "" {
			continue // The chart now renders another text for the field.
		}

		want.Object = want.Object.DeepCopy()
		jsonvalue.SetValueAt(want.Object.Object, pointer, field.Text)

		// The field no longer depends on a new value, so the plan knows it.
		want.NondeterministicFields = slices.DeleteFunc(slices.Clone(want.NondeterministicFields),
			func(other string) bool { return other == pointer })
		if len(want.NondeterministicFields) == 0 {
			want.Nondeterministic = ""
		}

		err = cmp.Or(err, setDigests(&want))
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
