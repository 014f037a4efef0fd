package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichUnwantedObjectsThePlanHasNotApproved(t *testing.T) {
	labels := component.OwnerLabels{Prefix: object.AnnotationPrefix}
	for name, c := range map[string]struct {
		sincePlan string
		want      bool
	}{
		"it has only a new status":         {"status: {replicas: 1}", false},
		"somebody has recreated it":        {testinput.Replaced, true},
		"another component has adopted it": {testinput.Label(labels.Owner(), "other"), true},
	} {
		if got := hasChangedHands(labels, testinput.Object(web), testinput.Object(web, c.sincePlan)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
