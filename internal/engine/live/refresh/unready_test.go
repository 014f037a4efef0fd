package refresh

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichUnreadyWorkloadsAreNamed(t *testing.T) {
	const warns = "is not ready\n " + web
	unready := testinput.Object(web, "{metadata: {generation: 2}, spec: {replicas: 1}, status: {observedGeneration: 1}}")
	readyByRule := func(item *record.Item) { item.ReadyWhen = "true" }
	for name, c := range map[string]struct {
		status string
		item   record.Item
		live   *unstructured.Unstructured
		want   string
	}{
		"no apply has waited for it": {component.StatusApplied, itemOf(web), unready, warns},
		"the apply has waited":       {"", itemOf(web), unready, ""},
		"ready_when holds":           {component.StatusApplied, itemOf(web, readyByRule), testinput.Object(web), ""},
		"it is missing":              {component.StatusApplied, itemOf(web), nil, ""},
		"it is a hook":               {component.StatusApplied, itemOf(web, asHook), unready, ""},
		"it has left the manifests":  {component.StatusApplied, itemOf(web, postponed), unready, ""},
		"a PVC is still unbound":     {component.StatusApplied, itemOf(data), testinput.Object(data, "status: {phase: Pending}"), ""},
	} {
		r := refresherOf(c.item)
		r.in.Record.Reason = c.status
		wantWarning(t, name, r.unreadyWarnings(liveOf(c.live)), c.want)
	}
}
