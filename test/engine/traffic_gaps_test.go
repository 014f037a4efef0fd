package engine_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Each gap in the EndpointSlices was announced, and each sure announcement has its gap.
func TestAPlanAnnouncesTheGapsOfServices(t *testing.T) {
	t.Parallel()
	for _, seed := range testneed.Seeds(10, 1) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) { newRig(t).changeServedApps(rand.New(rand.NewPCG(seed, 0))) })
	}
}

// appChanges are drawn in turn, so that each seed has all of them.
var appChanges = []func(*servedApp){
	func(a *servedApp) { a.tag++ },
	(*servedApp).gainLabel,
	(*servedApp).renamePort,
	(*servedApp).renameWorkload,
	func(a *servedApp) { a.selector += "-typo" },
	func(a *servedApp) { a.port = "web" },
	func(a *servedApp) { a.workload += "-next" },
	func(a *servedApp) { a.labels = "part: web" },
	func(a *servedApp) { a.targetPort = "8080" },
	func(a *servedApp) { // The workload is recreated.
		a.labels = "part: web"
		a.matchLabels = a.labels
	},
}

func drawServedApp(random *rand.Rand, n int) (before, after servedApp) {
	before = newServedApp(fmt.Sprint("app", n))
	before.kind = oneOf(random, "Deployment", "Deployment", "StatefulSet")
	before.replicas = oneOf(random, 1, 2)
	if before.kind == "Deployment" {
		before.spec = oneOf(random, "", "", "strategy: {type: Recreate}", "strategy: {rollingUpdate: {maxUnavailable: 1}}",
			"strategy: {rollingUpdate: {maxUnavailable: 50%, maxSurge: 0}}", "strategy: {rollingUpdate: {maxUnavailable: 100%}}")
	}
	before.startSlowly()
	after = before.with(appChanges[n%len(appChanges)])
	after.replicas = oneOf(random, before.replicas, before.replicas, 1, 2)
	if random.IntN(3) == 0 {
		after.comeLater()
	}
	return before, after
}

// pauseBetweenWaves makes a gap before a later Service long enough for the controller to notice.
const pauseBetweenWaves = `
---
apiVersion: v1
kind: Pod
metadata: {name: pause, annotations: {terraform-provider-component/apply-order: "1", cluster.test/ready-after: 2s}}
spec: {containers: [{name: main, image: registry.example/app:1}]}
`

func (r *rig) changeServedApps(random *rand.Rand) {
	before := make([]servedApp, 2*len(appChanges))
	after := slices.Clone(before)
	for i := range before {
		before[i], after[i] = drawServedApp(random, i)
	}
	s := r.story("c", manifestsOfApps(before))
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.mustApply()
	endpoints := r.watchEndpoints(before)

	s.write(manifestsOfApps(after) + pauseBetweenWaves)
	planned := s.mustPlan()
	warning := titled(planned.Checked.Warnings, podsDropped)
	// The printed line only counts the last of so many workloads.
	entries := overview.EntriesSince(s.prior.Changes, planned.Preview.Planned.Changes)
	down := overview.Change{Before: s.prior.Objects, After: planned.Preview.Planned.Objects, Entries: entries}.Downtime()
	printed, _ := planned.Preview.Overview()
	r.compare(len(down.Sure)+len(down.Possible) > 0, strings.Contains(printed, "Downtime: "))
	r.Logf("%s\n%+v", warning, down)
	s.mustApply()
	r.awaitEndpoints(endpoints, before, after)

	for i, app := range after {
		key := app.kind + ".apps/" + r.namespace + "/" + app.workload
		said := saidOfService(warning, app.name)
		isSure := said != "" || slices.Contains(down.Sure, key)
		isOpen := !isSure && slices.Contains(down.Possible, key)
		if hadGap := endpoints.hadGap(app.name); hadGap != isSure && !isOpen {
			r.Errorf("gap: %t, announced: %t\nbefore: %+v\nafter:  %+v", hadGap, isSure, before[i], app)
		}
		if serves := endpoints.serves(app.name); serves == strings.Contains(said, "stays down") {
			r.Errorf("serves at the end: %t, but the plan said %q\nbefore: %+v\nafter:  %+v", serves, said, before[i], app)
		}
	}
}

func TestTheAdvisedOrderOfAServiceAvoidsItsGap(t *testing.T) {
	t.Parallel()
	before := []servedApp{newServedApp("labelled"), newServedApp("renamed"), newServedApp("single")}
	before[2].replicas = 1
	s := newRig(t).story("c", manifestsOfApps(before))
	s.mustApply()
	endpoints := s.watchEndpoints(before)
	after := slices.Clone(before)
	for i, change := range []func(*servedApp){(*servedApp).gainLabel, (*servedApp).renameWorkload, (*servedApp).gainLabel} {
		after[i] = before[i].with(change).with((*servedApp).startSlowly)
	}
	s.write(manifestsOfApps(after))
	said := s.planWarnings()
	for i, app := range after {
		after[i].serviceAnnotations = s.advisedAnnotation(saidOfService(said, app.name), "apply-order")
	}
	s.write(manifestsOfApps(after))
	s.wantNoWarning()
	s.mustApply()
	s.awaitEndpoints(endpoints, before, after)
	for _, app := range after {
		if endpoints.hadGap(app.name) {
			t.Errorf("the Service %s has had a gap", app.name)
		}
	}
}
