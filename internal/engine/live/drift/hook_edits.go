package drift

import (
	"context"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fieldmanager"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// EditOfHook returns what a hook may have done to the live object, which was as before when the hook began; nil if
// nothing. A hook uses kubectl or a program of its own. A hotfix by a tool such as Argo CD stays drift, and so does
// a mere removal, whose author the API server does not note.
func (c Comparison) EditOfHook(ctx context.Context, s *session.Access, before *unstructured.Unstructured) (*Edit, error) {
	edit, err := c.EditSince(ctx, s, before)
	switch {
	case err != nil, edit != nil && !edit.byHand:
		return nil, err
	case edit != nil:
		return edit, nil
	}

	// Nothing tells a hook's own program from a controller.
	return c.editSince(ctx, s, before, func(o fieldmanager.Owner) bool { return o.Subresource == "" })
}

// UnrecordedHookEdit returns the applied fields that a client such as kubectl has taken from the provider; nil if
// there are none. They may be the work of a hook, which a record before format 16 does not tell.
// hasProgram says that a hook runs pods. Then unknown managers count, too.
func UnrecordedHookEdit(
	s *session.Access, item *record.Item, live *unstructured.Unstructured, hasProgram bool,
) *record.HookEdit {
	if live == nil || item.Hook || item.OwnedByOthers || item.Digest == record.CreateOnceDigest {
		return nil
	}
	mayBeOfHook := func(o fieldmanager.Owner) bool { return isPerson(s, o) || hasProgram && o.IsController() }
	taken, err := s.Managers().Read(live).Where(mayBeOfHook).Fields()
	if err != nil || taken.Empty() {
		return nil
	}

	own, err := OwnFields(s, live)
	if err != nil {
		return nil // The comparison of the object reports it.
	}
	sent, _ := item.Sent()
	applied := jsonvalue.Without(sent, item.Ignored)
	edited := fields.Filter(taken.Union(own).Leaves(), func(path fieldpath.Path) bool {
		_, isApplied := fields.At(applied, path)
		return isApplied && !own.Has(path)
	})
	if edited.Empty() {
		return nil
	}
	return &record.HookEdit{Fields: (&Edit{Fields: edited, Before: live}).Pointers()}
}

// maxPointerDepth keeps the record small if a hook rewrites the schema of a CRD.
const maxPointerDepth = 5

// Pointers returns the edited fields for [record.HookEdit]. An added field has the pointer of the value around it.
func (e *Edit) Pointers() (pointers []string) {
	for path := range e.Fields.All() {
		for depth := min(len(path), maxPointerDepth); depth > 0; depth-- {
			if pointer, exists := fields.PointerTo(e.Before.Object, path[:depth]); exists {
				pointers = append(pointers, pointer)
				break
			}
		}
	}
	return jsonvalue.Union(pointers)
}
