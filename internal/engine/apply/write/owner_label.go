package write

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// ensureOwnerLabel takes the answer to a write, sets the ownership label again if admission has changed it, and
// returns the live object. The write has succeeded, so a label that stays wrong is only a reason for a warning.
//
// For example, a policy gives each new Deployment the labels of its Namespace, which another component owns.
func (w *Writer) ensureOwnerLabel(
	ctx context.Context, change *decide.Change, written *unstructured.Unstructured,
) *unstructured.Unstructured {
	// An object that the component only patches, shares or waits for is not meant to have the label.
	if change.IsOwnedByOthers() || w.owns(written) {
		return written
	}

	key := w.Access.OwnerLabels().Owner()
	problem := fmt.Sprintf(" Admission changes the label %s of %s.", key, change.ID)
	if written.GetAnnotations()[key] != w.Author.Owner.ID {
		// A policy has changed the annotation, too. With our label, the object would name two owners.
		w.Mislabelled.add(change.ID, problem)
		return written
	}

	// A server-side apply of the label alone would remove all other fields. The budget does not repeat the
	// patch, because a silent webhook would use up the time that the objects have to become ready.
	patch := map[string]any{"metadata": map[string]any{
		"uid":    written.GetUID(),
		"labels": map[string]any{key: w.Author.Owner.Hash},
	}}
	patched, err := w.Access.Cluster.Merge(ctx, change.Type, written, patch, cluster.Persist)
	if err != nil {
		problem += " The provider could not set it again: " + w.Access.ServerText(change.ID, err)
		w.Mislabelled.add(change.ID, problem)
		return written
	}

	if !w.owns(patched) {
		// Admission has changed the label in the patch, too.
		w.Mislabelled.add(change.ID, problem)
	}
	return patched
}

// Mislabelled lists the objects whose ownership label stays as admission has changed it. It is safe for
// concurrent use.
type Mislabelled struct {
	mu    sync.Mutex
	lines map[object.ID]string
}

func (m *Mislabelled) add(id object.ID, line string) {
	m.mu.Lock()
	defer m.mu.Unlock()

	if m.lines == nil {
		m.lines = map[object.ID]string{}
	}
	m.lines[id] = line
}

// LinesAbout returns what an error says about the label of an object; nil if the list lacks the object.
func (m *Mislabelled) LinesAbout(id object.ID) []string {
	m.mu.Lock()
	defer m.mu.Unlock()

	if line, listed := m.lines[id]; listed {
		return []string{line}
	}
	return nil
}

// Warnings returns a warning with the list, unless that is empty.
func (m *Mislabelled) Warnings(id component.Identity) []fault.Warning {
	m.mu.Lock()
	defer m.mu.Unlock()

	if len(m.lines) == 0 {
		return nil
	}

	count := phrase.Counted(len(m.lines), "object", "objects")
	lines := slices.Sorted(maps.Values(m.lines))
	return []fault.Warning{{
		Title: fmt.Sprintf("Admission changes the ownership label of %s of component %s", count, id),
		Lines: append(lines, " The component does not recognise or delete an object that lacks this label. "+
			"Exempt the label from the admission policy or webhook that changes it. Then run terraform apply again."),
	}}
}
