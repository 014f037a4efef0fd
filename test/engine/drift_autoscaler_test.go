package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// autoscaled is a story about the Deployment web and its autoscaler.
type autoscaled struct{ *story }

// deploy applies the Deployment with some fields and the autoscaler, and expects a number of replicas.
func (a autoscaled) deploy(spec string, replicas int64) {
	a.Helper()
	a.write(workload("Deployment", "web", spec) + webAutoscaler)
	a.mustApply()
	a.wantReplicas(replicas)
}

func (a autoscaled) wantReplicas(replicas int64) {
	a.Helper()
	a.wantFields(map[string]any{"Deployment.apps/web spec.replicas": replicas})
}

func TestAnAutoscalerOwnsTheReplicas(t *testing.T) {
	t.Parallel()
	for _, policy := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateReplace} {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			s := autoscaled{newRig(t).story("c", "")}
			s.component.Defaults.Update = policy
			s.deploy("replicas: 2,", 2)
			// The field leaves the manifest while the provider still manages it.
			s.deploy("minReadySeconds: 2,", 2)
			s.scale("Deployment.apps/web", "3")
			s.wantNothingToDo()
			s.deploy("replicas: 2, minReadySeconds: 1,", 3)

			s.switchTo(component.StatusStopped)
			s.wantReplicas(0)
			s.switchTo(component.StatusReady)
			s.wantReplicas(3)

			s.write(workload("Deployment", "web", "replicas: 2,"))
			s.mustApply()
			s.wantReplicas(2)
		})
	}
}

// An autoscaler never starts a workload that has no replicas.
func TestAnAutoscaledWorkloadReturnsFromZero(t *testing.T) {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", "")}
	s.deploy("replicas: 1,", 1)
	s.deploy("replicas: 0,", 0)
	s.deploy("replicas: 2,", 2)
	s.deploy("replicas: 0,", 0)
	s.deploy("", 1)

	s.deploy("replicas: 0,", 0)
	s.switchTo(component.StatusStopped)
	s.write(workload("Deployment", "web", "replicas: 2,") + webAutoscaler)
	s.switchTo(component.StatusReady)
	s.wantReplicas(2)

	// A zero of the autoscaler stays, as KEDA sets it.
	s.scale("Deployment.apps/web", "0")
	s.deploy("replicas: 2, minReadySeconds: 1,", 0)
}

func TestAWorkloadThatNothingStartsGetsAWarning(t *testing.T) {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", "")}
	// Terraform folds warnings with the same title, such as those of one component in two clusters.
	named := s.identity()
	named.Cluster = "east"
	warnings := func() []fault.Warning {
		found, err := s.engine.Refresh(t.Context(), named, *s.prior)
		if err != nil {
			t.Fatal(err)
		}
		return found.Warnings
	}
	s.deploy("replicas: 0,", 0)
	s.compare("", text(warnings()))
	s.deploy("replicas: 2,", 2)
	s.compare("", text(warnings()))
	s.switchTo(component.StatusStopped)
	s.compare("", text(warnings()))
	s.switchTo(component.StatusReady)

	s.scale("Deployment.apps/web", "0")
	s.wantSays(text(warnings()), "1 workload at zero replicas", s.place("kubectl scale deployment.apps/web -n NAMESPACE --replicas=1"))
	s.write(strings.Replace(workload("Deployment", "web", ""), "app:1", "app:2", 1) + webAutoscaler)
	s.compare("", s.planWarnings())
	s.mustApply()
	s.wantSays(text(warnings()), "Component east:NAMESPACE/c has 1 workload at zero replicas")
	s.runAdvised(text(warnings()))
	s.wantReplicas(1)
	s.compare("", text(warnings()))
	s.wantNothingToDo()
	s.scale("Deployment.apps/web", "0")

	s.component.IgnoreFields = map[string][]string{"Deployment.apps/*/web": {"/spec/replicas"}}
	s.mustApply()
	s.compare("", text(warnings()))
}
