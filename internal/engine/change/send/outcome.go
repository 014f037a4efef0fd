package send

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// ContentAfter returns the fields that the component gives an object, with the live values of those that it leaves to
// others. It needs no dry run, so it also serves a user who can only read.
func ContentAfter(change *decide.Change) map[string]any {
	switch {
	case change.Live == nil, change.Action() == decide.Recreate:
		// A new object gets all fields of the manifest, even the ignored ones.
		return change.Object.Object
	case change.Action() == decide.Patch:
		// A patched object is owned by others, too, so this case precedes the next.
		return jsonvalue.Merge(change.Live.DeepCopy().Object, change.Object.Object)
	case change.Action() == decide.Keep, change.KeepsContent(), change.IsOwnedByOthers():
		// The apply does not write the content.
		return change.Live.Object
	}

	// An update keeps the entries that controllers have added to lists and maps.
	content := change.Object.DeepCopy().Object
	fields.PutAdditions(content, change.Preserved.Additions)
	return withLiveValuesOfIgnored(change, content)
}

// withLiveValuesOfIgnored returns a copy of a manifest whose ignored fields are as in the live object. Those of a new
// list item keep their values.
func withLiveValuesOfIgnored(change *decide.Change, manifest map[string]any) map[string]any {
	content := runtime.DeepCopyJSON(manifest)
	keys := change.Preserved.Keys
	live := change.Live.Object

	// If the live object lacks an ignored field of an existing item, the update does not add it.
	var unsent []string
	for _, pointer := range jsonvalue.ExpandAll(manifest, change.Ignored) {
		inLive, hasItems := keys.InLive(pointer, manifest, live)
		if !hasItems {
			continue
		}
		if value, exists := jsonvalue.ValueAt(live, inLive); exists {
			jsonvalue.SetValueAt(content, pointer, runtime.DeepCopyJSONValue(value))
		} else {
			unsent = append(unsent, pointer)
		}
	}

	// An ignored field that only the live object has stays, unless its item leaves.
	for _, pointer := range jsonvalue.ExpandAll(live, change.Ignored) {
		inManifest, hasItems := keys.InManifest(pointer, manifest, live)
		if _, exists := jsonvalue.ValueAt(content, inManifest); hasItems && !exists {
			value, _ := jsonvalue.ValueAt(live, pointer)
			jsonvalue.PutValueAt(content, inManifest, runtime.DeepCopyJSONValue(value))
		}
	}

	content, _ = jsonvalue.Without(content, unsent).(map[string]any)
	return content
}

// KeepsField reports whether an update leaves a field of the live object that its manifest does not have.
func KeepsField(s *session.Access, change *decide.Change, path fieldpath.Path) bool {
	if !change.Policies.Update.IsServerSide() {
		// A PUT or a recreation keeps only what is sent.
		return false
	}

	takesOver := TakesOver(s, change)
	ours, others, err := TakenFields(change, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == s.Options.FieldManager || takesOver(entry)
	})
	// A server-side apply removes a field only if it is ours, and nobody else has it. If the field managers cannot be
	// read, nothing shows that the field stays.
	return err == nil && (fields.Overlaps(others, path) || !fields.Overlaps(ours, path))
}
