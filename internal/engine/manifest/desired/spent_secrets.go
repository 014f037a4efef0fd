package desired

import (
	"context"
	"slices"
	"sync"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/lookup"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// spentSecrets hides Secrets from the lookups of a create, if a component has left them for PVCs that no longer exist.
// The chart then renders as in a first installation, and no former password wins over a configured one. Generated
// passwords are still read back from such a Secret, because a retained volume may need them.
//
// An update finds each Secret, because many charts fail without theirs. The zero value hides nothing.
type spentSecrets struct {
	mu sync.Mutex
	// hidden are the Secrets that templates have missed. needed are those that they must find after all.
	hidden, needed []object.ID
}

// wrapLookup returns a lookup that does not find spent Secrets.
func (s *spentSecrets) wrapLookup(labels component.OwnerLabels, ask lookup.Func) lookup.Func {
	return func(q lookup.Query) (map[string]any, error) {
		answer, err := ask.Ask(q)
		id := forecast.IDOf(q)
		if err != nil || id.GroupKind() != object.SecretKind || !isSpent(labels, answer, ask) {
			return answer, err
		}

		s.mu.Lock()
		defer s.mu.Unlock()
		if slices.Contains(s.needed, id) {
			return answer, nil
		}
		s.hidden = append(s.hidden, id)
		return nil, nil
	}
}

// isSpent reports whether a Secret was left for some PVCs, and all of them are known to be gone. It asks like a
// template, so that a cached rendering is only reused while the answer is the same.
func isSpent(labels component.OwnerLabels, secret map[string]any, ask lookup.Func) bool {
	live := &unstructured.Unstructured{Object: secret}
	patterns := labels.PasswordOf(live)
	if len(patterns) == 0 || !labels.IsDisowned(live) {
		return false
	}

	list, err := ask(lookup.Query{APIVersion: "v1", Kind: object.PVCKind.Kind, Namespace: live.GetNamespace()})
	exists := false
	jsonvalue.EachMap(list["items"], func(item map[string]any) {
		pvc := &unstructured.Unstructured{Object: item}
		id := object.ID{Kind: object.PVCKind.Kind, Namespace: pvc.GetNamespace(), Name: pvc.GetName()}
		matches := slices.ContainsFunc(patterns, func(pattern object.ID) bool { return loss.Matches(pattern, id) })
		exists = exists || matches && pvc.GetDeletionTimestamp() == nil
	})
	return err == nil && !exists
}

// revealUnrendered stops hiding the Secrets that a rendering does not contain, and returns them. They are an input of
// the chart, as with the value existingSecret. out is nil if the rendering has failed.
func (s *spentSecrets) revealUnrendered(out *spec.Output, namespace string) []object.ID {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.needed = slices.DeleteFunc(slices.Clone(s.hidden), func(id object.ID) bool {
		isItsManifest := func(manifest object.Manifest) bool { return isManifestOf(id, manifest, namespace) }
		return out != nil && slices.ContainsFunc(out.Manifests, isItsManifest)
	})
	return s.needed
}

// renderFirst renders the source, and once more if it needs a spent Secret.
func (s *selfLookups) renderFirst(ctx context.Context) (*spec.Output, error) {
	out, err := s.marks.render(ctx, s.in)
	needed := s.spent.revealUnrendered(out, s.in.Release.Namespace)
	if len(needed) == 0 {
		return out, err
	}

	s.view.forget(needed)
	again, againErr := s.marks.render(ctx, s.in)
	if err != nil && againErr != nil {
		return out, err // The Secret was not the cause, and may only have led to a further error.
	}
	return again, againErr
}
