package refresh

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichWorkloadsNothingWillStart(t *testing.T) {
	const (
		hpa   = "HorizontalPodAutoscaler.autoscaling/shop/web"
		toWeb = "spec: {minReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}"
		zero  = "spec: {replicas: 0}"
		warns = "has 1 workload at zero replicas"
	)
	scaler := testinput.Object(hpa, toWeb)
	atZero := testinput.Object(web, zero)
	stopped := testinput.Object(web, zero, testinput.Annotation(object.AnnotationPrefix+"/stopped", "2"))
	ignoresReplicas := func(item *record.Item) { item.IgnoresReplicas = true }
	for name, c := range map[string]struct {
		autoscaler, workload record.Item
		live                 observe.LiveObjects
		want                 string
	}{
		"somebody has scaled it to zero":  {itemOf(hpa), itemOf(web), liveOf(scaler, atZero), warns},
		"its manifest has replicas":       {itemOf(hpa), itemOf(web, planned("spec: {replicas: '"+fields.IgnoredMask+"'}")), liveOf(scaler, atZero), warns},
		"its manifest asks for zero":      {itemOf(hpa), itemOf(web, planned(zero)), liveOf(scaler, atZero), ""},
		"it has a replica":                {itemOf(hpa), itemOf(web), liveOf(scaler, testinput.Object(web, "spec: {replicas: 1}")), ""},
		"the component is stopped":        {itemOf(hpa), itemOf(web), liveOf(scaler, stopped), ""},
		"the user ignores its replicas":   {itemOf(hpa), itemOf(web, ignoresReplicas), liveOf(scaler, atZero), ""},
		"it is a hook":                    {itemOf(hpa), itemOf(web, asHook), liveOf(scaler, atZero), ""},
		"it is missing":                   {itemOf(hpa), itemOf(web), liveOf(scaler), ""},
		"it is not in the component":      {itemOf(hpa), itemOf(db), liveOf(scaler, atZero), ""},
		"the autoscaler is missing":       {itemOf(hpa), itemOf(web), liveOf(atZero), ""},
		"the autoscaler is a hook":        {itemOf(hpa, asHook), itemOf(web), liveOf(scaler, atZero), ""},
		"the autoscaler scales from zero": {itemOf(hpa), itemOf(web), liveOf(testinput.Object(hpa, toWeb, "spec: {minReplicas: 0}"), atZero), ""},
		"the autoscaler is no HPA":        {itemOf(widget), itemOf(web), liveOf(testinput.Object(widget, toWeb), atZero), ""},
	} {
		wantWarning(t, name, refresherOf(c.autoscaler, c.workload).scaledToZeroWarnings(c.live), c.want)
	}
}
