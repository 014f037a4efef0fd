package desired

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichScaledObjectsAStopPauses(t *testing.T) {
	const keda = "ScaledObject.keda.sh/app/k"
	inWave := func(order int, want *component.Want) *component.Want {
		want.Policies.ApplyOrder = order
		return want
	}
	scaler := func(target string) *component.Want {
		return inWave(5, wantWith(keda, "spec: {scaleTargetRef: {name: "+target+"}}"))
	}
	const definition = "CustomResourceDefinition.apiextensions.k8s.io/"
	for name, c := range map[string]struct {
		scaler, other *component.Want
		isPaused      bool
		order         int
	}{
		"it scales a stopped workload": {scaler("web"), inWave(3, wantWith(aConfigMap)), true, 1},
		"it scales one of others":      {scaler("other"), wantWith(aConfigMap), false, 5},
		"it is a hook":                 {changedWant(scaler("web"), func(w *component.Want) { w.Hook = &object.Hook{} }), wantWith(aConfigMap), false, 5},
		"it reads an export":           {changedWant(scaler("web"), func(w *component.Want) { w.Reads = []string{"IP"} }), wantWith(aConfigMap), true, 5},
		"its CRD comes later":          {scaler("web"), inWave(3, wantWith(definition+"scaledobjects.keda.sh")), true, 3},
		"another CRD comes later":      {scaler("web"), inWave(3, wantWith(definition+"widgets.example.com")), true, 1},
		"a ConfigMap has such a name":  {scaler("web"), inWave(3, wantWith("ConfigMap/app/scaledobjects.keda.sh")), true, 1},
	} {
		workload := inWave(1, wantWith(aDeployment, "spec: {replicas: 2}"))
		stopped := renderedWith(workload, c.scaler, c.other).Stopped("app", false).Wants
		if got := stopped[1]; (got.Digest != c.scaler.Digest) != c.isPaused || got.Policies.ApplyOrder != c.order {
			t.Errorf("%s: got %v in wave %d", name, got.Object, got.Policies.ApplyOrder)
		}
		if stopped[0].Digest == workload.Digest || stopped[2] != c.other {
			t.Errorf("%s: not only the workload has changed", name)
		}
	}
}
