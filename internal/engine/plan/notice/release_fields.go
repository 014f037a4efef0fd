package notice

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// withoutReleased returns the leaving fields without those that the manifest of a Helm release had. The plan
// shows their removal, and no other tool has set them. kept are the fields of the new manifest.
func withoutReleased(ctx context.Context, s *session.Access, change *decide.Change, leaving, kept *fieldpath.Set) (*fieldpath.Set, error) {
	if change.Recorded == nil || change.Recorded.Planned == "" {
		return leaving, nil
	}
	manifest, err := object.DecodeCanonical(change.Recorded.Planned)
	if err != nil {
		return nil, err
	}
	former, err := observe.Project(ctx, s, fields.Fill(manifest, change.Live.Object, change.Recorded.Ignored), change.Live.Object)
	if err != nil {
		return nil, err
	}
	byHelm, _, err := send.TakenFields(change, func(entry metav1.ManagedFieldsEntry) bool {
		return strings.HasPrefix(entry.Manager, "helm") || observe.IsEmbeddedHelm(s, entry)
	})
	if err != nil {
		return nil, err
	}
	return fields.Filter(leaving, func(path fieldpath.Path) bool {
		// Helm also owns the defaults within a part that the chart drops, such as those of a probe.
		for i := range path {
			if part := path[:i+1]; fields.Reaches(former.Fields, part) && !fields.Reaches(kept, part) && fields.Reaches(byHelm, path) {
				return false
			}
		}
		return true
	}), nil
}
