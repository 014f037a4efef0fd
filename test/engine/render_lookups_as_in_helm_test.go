package engine_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Helm 3 is the oracle. Each seed draws a chart that looks up one of its own objects. Helm deploys it in one namespace.
// In another, the component installs it, or imports a release. Two upgrades follow. After each step, the objects and
// the runs of hooks are the same, and the plan is empty.
//
// A comment with "Difference" marks each exception. COMPONENT_TEST_SEED repeats one chart.
func TestLookupsWorkAsInHelm(t *testing.T) {
	t.Parallel()
	helm := testneed.Program(t, "helm3")
	for _, seed := range testneed.Seeds(200, 6, 10, 17, 22, 28, 48) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			chart := drawLookingChart(rand.New(rand.NewPCG(seed, 0)))
			t.Logf("%+v", chart)
			o := lookupOracle{chart: chart, theirs: chart.prepare(t, helm), ours: chart.prepare(t, helm)}

			first := o.begin()
			o.deploy(first + 1)
			o.deploy(first + 2)
		})
	}
}

// prepare returns a namespace for the chart, with an object of the subject's kind that belongs to somebody else.
func (c lookingChart) prepare(t *testing.T, helm string) helmRelease {
	s := helmRelease{newRig(t).story("c", ""), helm}
	s.component.HelmVersion = c.library
	if c.subject.kind == "Queue" {
		s.create(s.queueDefinition("Cluster", ""))
		s.create("{apiVersion: GROUP/v1, kind: Queue, metadata: {name: bystander}}")
	} else if c.subject.isClusterWide {
		s.leaves(s.named(c.subject.id))
	} else {
		s.create("{apiVersion: v1, kind: " + c.subject.kind + ", metadata: {name: bystander}}")
	}
	return s
}

// lookupOracle takes one chart through the same steps with Helm and with the engine.
type lookupOracle struct {
	chart        lookingChart
	theirs, ours helmRelease
}

// begin installs the chart or imports its release, and returns the version that both sides then have.
func (o lookupOracle) begin() int {
	if o.chart.helmVersions == 0 {
		o.deploy(1)
		return 1
	}
	o.importRelease()
	return o.chart.helmVersions
}

// deploy installs a version on both sides, or upgrades to it.
func (o lookupOracle) deploy(version int) {
	step := fmt.Sprint("version ", version)
	o.ours.component.Source = o.chart.files(o.ours.rig, version)
	apply := func() {
		if _, err := o.ours.apply(); err != nil {
			o.ours.Fatalf("%s: %s", step, full(err))
		}
	}
	o.compareHooks(step, func() { o.runHelm(o.theirs, version) }, apply)

	if o.chart.use == copiesField {
		// Difference: a changed answer to a lookup is an upgrade, where Helm waits until somebody starts one.
		upgrade := func() { o.runHelm(o.theirs, version) }
		if kind := o.chart.subject.kind; version == 1 && (kind == "ConfigMap" || kind == "Secret") {
			// Difference: in an installation, templates already find the ConfigMaps and Secrets that they render.
			o.theirs.edit("ConfigMap/companion", `{"metadata": {"annotations": {"test/note": "1"}}}`)
		} else {
			o.compareHooks(step+", repeated", upgrade, apply)
		}
	}
	o.compareObjects(step)
}

// importRelease lets Helm deploy the first versions on both sides. Then the component takes over, which runs no hook.
func (o lookupOracle) importRelease() {
	for _, side := range []helmRelease{o.theirs, o.ours} {
		for version := 1; version <= o.chart.helmVersions; version++ {
			o.runHelm(side, version)
		}
		if o.chart.use == copiesField {
			// The copy catches up, or else the takeover would be an upgrade.
			o.runHelm(side, o.chart.helmVersions)
		}
	}

	o.ours.importIt()
	o.compareHooks("takeover", func() {}, func() { o.ours.mustApply() })
	o.compareObjects("takeover")
}

// runHelm installs a version with Helm, or upgrades to it.
func (o lookupOracle) runHelm(side helmRelease, version int) {
	side.component.Source = o.chart.files(side.rig, version)
	side.must(side.upgradeToItsStep())
	if o.chart.part == inCRDs && version > 1 {
		// Difference: the provider updates the files of crds/, which users of Helm do with kubectl.
		side.rig.apply("helm", o.chart.subjectManifest(version))
	}
}

// compareHooks runs a step on both sides, and compares which hooks it has created, in their order.
func (o lookupOracle) compareHooks(step string, theirs, ours func()) {
	if diff := cmp.Diff(o.hooksDuring(o.theirs, theirs), o.hooksDuring(o.ours, ours)); diff != "" {
		o.ours.Fatalf("%s runs other hooks (-Helm +engine):\n%s", step, diff)
	}
}

func (o lookupOracle) hooksDuring(side helmRelease, step func()) []string {
	audit := testcluster.OpenAudit(side.T, side.kubeconfigFile())
	step()

	hooks := []string{"setup", "migrate"}
	// Difference: a hook that is a ServiceAccount is updated in place. Its annotations show whether it has run.
	if o.chart.part == asHook && o.chart.subject.kind != "ServiceAccount" {
		hooks = append(hooks, side.place(o.chart.subject.name))
	}

	var created []string
	for _, w := range audit.Writes(side.T, func(w testcluster.Write) bool { return w.Code == http.StatusCreated && !w.DryRun }) {
		isOfSide := w.Namespace == side.namespace || (w.Namespace == "" && w.Name == side.namespace)
		if isOfSide && slices.Contains(hooks, w.Name) {
			created = append(created, strings.ReplaceAll(w.Name, side.namespace, "subject"))
		}
	}
	return created
}

// compareObjects compares the live objects of both sides, and checks that the plan is empty.
func (o lookupOracle) compareObjects(step string) {
	want := o.objectsOf(o.theirs)
	if o.chart.isDroppedByHelm() {
		// Difference: Helm drops an object that the chart omits once it exists. The provider keeps it as it was.
		want[o.chart.subject.id] = "version 1, note "
	}
	got := o.objectsOf(o.ours)
	if diff := cmp.Diff(want, got); diff != "" {
		o.ours.Fatalf("the objects differ after %s (-Helm +engine):\n%s", step, diff)
	}

	for id := range got {
		if strings.Contains(id, anyTime) {
			continue // No object has this very name.
		}
		// Difference: a takeover does not write an object that the chart creates only once.
		isUnwritten := id == o.chart.subject.id && o.chart.use == createsOnce && o.chart.helmVersions > 0
		if name := o.ours.mustLive(id).GetAnnotations()[object.ReleaseNameAnnotation]; name != "" && !isUnwritten {
			o.ours.Errorf("after %s, %s names the Helm release %s", step, id, name)
		}
	}
	o.ours.wantNothingToDo()
	if o.ours.Failed() {
		o.ours.Fatalf("that was after %s", step)
	}
}

// objectsOf returns what the chart has written into each of its objects that exists.
func (o lookupOracle) objectsOf(side helmRelease) map[string]string {
	found := map[string]string{}
	for _, id := range []string{o.chart.subject.id, "ConfigMap/main", "ConfigMap/companion", "Job.batch/setup", "Job.batch/migrate"} {
		if live := side.live(id); live != nil {
			annotations := live.GetAnnotations()
			found[id] = fmt.Sprintf("version %s, note %s", annotations["test/version"], annotations["test/note"])
		}
	}
	maps.Copy(found, side.objectsOfMoment())
	return found
}
