package engine_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func scaledObject(name, target, annotations string) string {
	return "\n---\n{apiVersion: keda.sh/v1alpha1, kind: ScaledObject, metadata: {name: " + name + ", annotations: {" + annotations +
		"}}, spec: {minReplicaCount: 2, scaleTargetRef: {" + target + "}}}"
}

// pauses returns KEDA's annotations of the ScaledObjects that have any.
func (r *rig) pauses(names ...string) map[string]string {
	found := map[string]string{}
	for _, name := range names {
		for key, value := range r.mustLive("ScaledObject.keda.sh/" + name).GetAnnotations() {
			if short, ok := strings.CutPrefix(key, "autoscaling.keda.sh/"); ok {
				found[name] += short + "=" + value
			}
		}
	}
	return found
}

func TestAStopPausesKEDA(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	const pause = "autoscaling.keda.sh/paused-replicas"
	owner := newRig(t)
	owner.create(strings.Replace(schemalessType("ScaledObject", "keda.sh"), "name: v1,", "name: v1alpha1,", 1))
	owner.parse(scaledObject("probe", "", "")) // waits until the type is served
	names := []string{"web", "db", "fixed", "edited", "others"}
	manifests := workload("StatefulSet", "db", "serviceName: db,") + scaledObject("db", "kind: StatefulSet, name: db", "") +
		scaledObject("fixed", "name: fixed", pause+": '1'") + scaledObject("others", "name: others", "")
	for _, name := range []string{"web", "edited"} {
		manifests += workload("Deployment", name, "") + scaledObject(name, "name: "+name, "")
	}
	manifests += workload("Deployment", "fixed", "")
	for name, c := range map[string]struct {
		policy  component.UpdatePolicy
		ignored component.FieldPaths
	}{
		"server-side apply": {policy: component.UpdateSSAOverride},
		"replace":           {policy: component.UpdateReplace},
		"an ignored annotation": {component.UpdateSSAOverride, component.FieldPaths{
			"ScaledObject.keda.sh/*/web": {"/metadata/annotations/autoscaling.keda.sh~1paused-replicas"},
		}},
	} {
		// The keys of the ScaledObjects have no namespace, so the audit could not tell parallel stories apart.
		t.Run(name, func(t *testing.T) {
			r := newRig(t)
			s := r.story("c", manifests)
			s.component.Defaults.Update, s.component.IgnoreFields = c.policy, c.ignored
			s.component.ReadyWhen = component.Conditions{"ScaledObject.keda.sh/*/*": "true"} // KEDA does not run.
			s.mustApply()
			r.scale("Deployment.apps/web", "2")
			r.editAs("downscaler", "ScaledObject.keda.sh/edited", `{"metadata": {"annotations": {"`+pause+`": "3"}}}`)
			running := map[string]string{"fixed": "paused-replicas=1", "edited": "paused-replicas=3"}
			r.compare(running, r.pauses(names...))

			s.component.Stopped = true
			s.wantOmits(s.planWarnings(), "is stopped, but")
			s.switchTo(component.StatusStopped)
			const atZero = "paused-replicas=0"
			r.compare(map[string]string{"web": atZero, "fixed": atZero, "edited": atZero, "db": "paused=true"}, r.pauses(names...))

			s.switchTo(component.StatusReady)
			r.compare(running, r.pauses(names...))
			r.wantFields(map[string]any{"Deployment.apps/web spec.replicas": int64(2)})
			r.compare(int64(1), s.prior.Revision)
			if c.policy.IsServerSide() {
				// The restored annotation belongs to others again.
				s.write(strings.ReplaceAll(manifests, "minReplicaCount: 2", "minReplicaCount: 1"))
				s.mustApply()
				r.compare(running, r.pauses(names...))
			}
		})
	}
	t.Run("a ScaledObject of a later wave is paused before the next wave", func(t *testing.T) {
		const wave = "terraform-provider-component/apply-order: "
		r := newRig(t)
		s := r.story("c", annotatedMap("between", wave+"'1'", "running")+workload("Deployment", "web", "")+scaledObject("web", "name: web", wave+"'2'"))
		s.component.ReadyWhen = component.Conditions{"ScaledObject.keda.sh/*/*": "true"}
		s.mustApply()
		s.write(annotatedMap("between", wave+"'1'", "stopped") + workload("Deployment", "web", "") + scaledObject("web", "name: web", wave+"'2'"))
		s.component.Stopped = true
		s.switchTo(component.StatusStopped)
		written := func(id string) int {
			version, err := strconv.Atoi(r.mustLive(id).GetResourceVersion())
			r.must(err)
			return version
		}
		r.compare(map[string]string{"web": "paused-replicas=0"}, r.pauses("web"))
		r.compare(true, written("ScaledObject.keda.sh/web") < written("ConfigMap/between"))
	})
	t.Run("a start without the ScaledObject gives the replicas of the manifest", func(t *testing.T) {
		s := newRig(t).story("c", workload("Deployment", "web", "")+scaledObject("web", "name: web", ""))
		s.component.ReadyWhen = component.Conditions{"ScaledObject.keda.sh/*/*": "true"}
		s.mustApply()
		s.switchTo(component.StatusStopped)
		s.write(workload("Deployment", "web", "replicas: 3,"))
		s.component.ReadyWhen = nil
		// Until the prune, KEDA holds the workload at its paused replicas.
		var beforePrune int64
		s.wire.onceBefore(writesTo("scaledobjects/web"), func() {
			beforePrune, _ = s.field("Deployment.apps/web", "spec.replicas").(int64)
			s.scale("Deployment.apps/web", "0")
		})
		s.switchTo(component.StatusReady)
		s.compare(int64(3), beforePrune)
		s.compare(int64(3), s.field("Deployment.apps/web", "spec.replicas"))
	})
	t.Run("a ScaledObject that is never changed is named", func(t *testing.T) {
		t.Parallel()
		s := newRig(t).story("c", workload("Deployment", "web", "")+
			scaledObject("web", "name: web", "terraform-provider-component/reconcile-policy: once"))
		s.component.Stopped = true
		s.wantSays(s.planWarnings(), "1 object will keep its pods\n ScaledObject.keda.sh/")
	})
}
