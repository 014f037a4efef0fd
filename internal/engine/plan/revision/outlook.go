package revision

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// Outlook says what is likely to follow the first rendering of a plan. A slow chart is then evaluated for that on
// an idle core; see [spec.Next]. It changes no result.
type Outlook struct {
	// Change means that the user has edited the arguments, which usually begins a revision.
	Change bool
	// UnusedValues means that the plan of a create goes on with the search for values without effect.
	UnusedValues bool
}

// after returns the rendering that is likely to follow that of the recorded revision; nil if there is none.
func (o Outlook) after(v preview.Preview) *spec.Next {
	switch {
	case v.Baseline.Prior == nil && o.UnusedValues:
		return &spec.Next{UnusedValues: true}
	case hasRecordedRevision(v) && o.Change:
		next := nextRevision(v).Release
		return &spec.Next{Revision: int(next.Revision), IsInstall: !next.Installed}
	}
	return nil
}
