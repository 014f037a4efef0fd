package drift

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// drifted returns the applied object with the live values of the differing fields. It leaves out the additions that
// a repair keeps, such as the token of a role in Argo CD. Otherwise, the plan would show them as removed.
func (p *Projection) drifted(
	s *session.Access, item *record.Item, live *unstructured.Unstructured, differing *fieldpath.Set,
) (map[string]any, error) {
	content, err := p.withLive(differing)
	if err != nil || item.Digest == record.CreateOnceDigest {
		// An object that is created once and never updated gets no repair, so it is shown as it is.
		return content, err
	}

	// The digest is empty if the object lacks our annotation, as when Helm has written it. That is no sign of another
	// manifest.
	digest := record.AppliedDigest(s, item, live)
	if digest != "" && digest != item.Digest {
		// A killed run has written another manifest than the record has. Its entries cannot be told from
		// additions, so the repair keeps none.
		return content, nil
	}

	additions, err := p.Additions(s, live)
	for _, addition := range additions {
		// Only the differing fields have their live value in content, and thus the additions.
		value, exists := fields.At(content, addition.Path)
		if exists && differing.Has(addition.Path) {
			fields.Put(content, addition.Path, addition.Without(value))
		}
	}
	return content, err
}
