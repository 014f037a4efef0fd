package drift

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// drifted returns the applied object with the live values of the drifted fields. It leaves out the additions that
// a repair keeps, such as the token of a role in Argo CD. Otherwise, the plan would show them as removed.
func (p *Projection) drifted(
	s *session.Access, item *record.Item, live *unstructured.Unstructured, set *fieldpath.Set,
) (map[string]any, error) {
	content, err := p.withLive(set)
	if err != nil || item.Digest == record.CreateOnceDigest {
		return content, err
	}
	digest := record.AppliedDigest(s, item, live)
	if digest != "" && digest != item.Digest {
		return content, nil // After a killed run, the repair keeps no addition.
	}
	additions, err := p.Additions(s, live)
	for _, addition := range additions {
		value, exists := fields.At(content, addition.Path)
		if exists && set.Has(addition.Path) {
			fields.Put(content, addition.Path, addition.Without(value))
		}
	}
	return content, err
}
