package engine_test

import (
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Helm 3 is the oracle. Each seed draws a chart with a hook that works on one of the chart's objects. Helm and the
// engine each install it, upgrade it twice and uninstall it. After each step, the objects and the runs of Jobs are the
// same. The next plan is empty, unless it has a hotfix to show. Some lives also have a takeover, a repair, a retry, or
// an upgrade that drops the hook.
//
// A comment with "Difference" names each documented exception. COMPONENT_TEST_SEED repeats one chart.
func TestTheWorkOfHooksStaysAsInHelm(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	helm := testneed.Program(t, "helm3")
	for _, seed := range testneed.Seeds(200, 31, 36, 43, 126, 158, 167, 177, 182, 204, 214, 324) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			chart := drawErrandChart(rand.New(rand.NewPCG(seed, 0)))
			t.Log(chart)
			o := errandOracle{chart: chart, theirs: newErrandSide(t, helm, chart), ours: newErrandSide(t, helm, chart)}

			if chart.detour == errandTakeover {
				o.takeOver(1)
			} else {
				o.deploy(1, noErrandMishap)
			}
			if chart.mishap == errandRolledBack {
				o.rollBack(2)
			}
			o.deploy(2, chart.mishap)
			o.deploy(3, noErrandMishap)
			switch chart.detour {
			case errandRepair:
				o.repair(3)
			case errandRetry:
				o.retry(4)
			case errandDropped:
				o.theirs.hooks = ""
				o.ours.hooks = ""
				o.deploy(4, noErrandMishap)
			}
			o.uninstall()
		})
	}
}

// targetState is what the comparison knows of the target.
type targetState struct {
	Exists, IsClosed, HasHotfix, IsScaled bool
	Edition                               string
}

// errandSide is the namespace of Helm or of the engine.
type errandSide struct {
	helmRelease
	drawn errandChart
	hooks string
	// version is that of the chart whose hooks run.
	version atomic.Int64
	// beforeWrite is the target before the current step, or after its last pre-upgrade hook.
	beforeWrite atomic.Pointer[targetState]
}

func newErrandSide(t *testing.T, helm string, chart errandChart) *errandSide {
	s := &errandSide{helmRelease: helmRelease{newRig(t).story("c", ""), helm}, drawn: chart}
	if !chart.reapplies {
		s.withinReapplyInterval()
	}
	if chart.target.isClusterWide {
		s.leaves(s.named(chart.target.id))
	}

	addHook := func(hook workingHook, work func(hookAccount) error) {
		s.hooks += s.giveWork(hook, func(as hookAccount) error {
			err := work(as)
			if strings.Contains(hook.events, "pre-upgrade") {
				s.beforeWrite.Store(new(s.target()))
			}
			return err
		})
	}
	addHook(chart.errand(), func(as hookAccount) error { return chart.do(as, int(s.version.Load())) })
	if chart.mishap == hotfixBeforeErrand || chart.mishap == hotfixAfterErrand {
		addHook(chart.hotfix(), func(hookAccount) error {
			if s.version.Load() == 2 && s.target().Exists {
				s.edit(chart.target.id, levelHotfix)
			}
			return nil
		})
	}
	return s
}

// use selects a version of the chart, with further hooks.
func (s *errandSide) use(version int, more string) {
	s.version.Store(int64(version))
	s.component.Source = s.drawn.files(s.rig, version, s.hooks+more)
}

func (s *errandSide) target() targetState {
	live := s.live(s.drawn.target.id)
	if object.IsGoneOrTerminating(live) {
		return targetState{}
	}
	replicas, hasReplicas := object.ReplicasOf(live.Object)
	return targetState{
		Exists:    true,
		IsClosed:  s.drawn.target.isClosed(live),
		HasHotfix: live.GetAnnotations()["level"] == "debug",
		IsScaled:  hasReplicas && replicas != 1,
		Edition:   live.GetLabels()["edition"],
	}
}

// jobsDuring returns the names of the Jobs that are created during a step, in their order.
func (s *errandSide) jobsDuring(step func()) (names []string) {
	audit := testcluster.OpenAudit(s.T, s.kubeconfigFile())
	step()
	for _, w := range audit.Writes(s.T, func(w testcluster.Write) bool { return w.Namespace == s.namespace }) {
		if w.Resource == "jobs.batch" && w.Code == http.StatusCreated && !w.DryRun {
			names = append(names, w.Name)
		}
	}
	return names
}

// errandOracle takes one chart through the same steps with Helm and with the engine.
type errandOracle struct {
	chart        errandChart
	theirs, ours *errandSide
}

// errandOutcome is what a step has left, and which Jobs it has run.
type errandOutcome struct {
	Target targetState
	Main   string
	Jobs   []string
}

func (s *errandSide) outcomeOf(step func()) errandOutcome {
	jobs := s.jobsDuring(step)
	outcome := errandOutcome{Target: s.target(), Jobs: jobs}
	if main := s.live("ConfigMap/main"); main != nil {
		outcome.Main = canonical(main.Object["data"])
	}
	return outcome
}

// deploy installs a version on both sides, or upgrades to it.
func (o errandOracle) deploy(version int, mishap errandMishap) {
	chart := o.chart
	o.theirs.use(version, "")
	o.ours.use(version, "")
	existedOnOneSide := o.theirs.target().Exists != o.ours.target().Exists

	want := o.theirs.outcomeOf(func() { o.theirs.must(o.upgradeWithHelm(version)) })
	var isUnchanged bool
	got := o.ours.outcomeOf(func() { isUnchanged = o.apply(mishap) })

	withoutTarget := func() {
		isTarget := func(job string) bool { return job == "target" }
		want.Jobs = slices.DeleteFunc(want.Jobs, isTarget)
		got.Jobs = slices.DeleteFunc(got.Jobs, isTarget)
	}
	if existedOnOneSide {
		// An earlier difference has left the Job on one side, where it does not run again.
		withoutTarget()
	}
	if mishap == killedDuringErrand && chart.isMeantToEdit() && want.Target.IsClosed {
		// The next apply repairs the edit in another upgrade, whose hook makes it again.
		got.Jobs = slices.Compact(got.Jobs)
	} else if mishap == killedDuringErrand {
		// Difference "killed apply": other work of the hook is drift, which the next apply repairs.
		want.Target = targetState{Exists: true, Edition: fmt.Sprint("v", chart.edition(version))}
		if chart.work == errandDeletes && chart.isPost() {
			withoutTarget()
		}
	}
	if found := o.ours.beforeWrite.Load(); isUnchanged {
		// Difference "unchanged object": an upgrade does not write it, so a pre- hook's edits stay, as do those in crds/.
		want.Target.IsClosed = want.Target.IsClosed || found.IsClosed && (!chart.isPost() || chart.isInCRDs)
		want.Target.HasHotfix = want.Target.HasHotfix || found.HasHotfix
	}
	if chart.clearsJob() && chart.events == "post-install" && !chart.changesTarget && version > 1 {
		// Difference "Job of an installation": without its hook, an upgrade runs it only if its manifest changes.
		want.Target = targetState{}
		want.Jobs = slices.DeleteFunc(want.Jobs, func(job string) bool { return job == "target" })
	}

	o.compare(fmt.Sprint("version ", version), want, got)
	o.checkNextPlan(version, got.Target)
}

func (o errandOracle) upgradeWithHelm(version int) error {
	if o.chart.isInCRDs && version > 1 {
		// Difference "crds/": the provider updates these files, which users of Helm do with kubectl.
		o.theirs.rig.apply("kubectl", o.chart.target.manifest(o.chart.edition(version)))
	}
	return o.theirs.upgrade()
}

// apply deploys the current version with the engine. It reports whether the plan has shown the target as unchanged.
func (o errandOracle) apply(mishap errandMishap) (isUnchanged bool) {
	s := o.ours
	key := s.place(o.chart.target.id)
	s.unannounced = nil
	if !o.chart.isPost() || o.chart.target == errandCRD && o.chart.work == errandReplaces {
		// No plan knows that it has to bring back an object, its replicas or its labels.
		s.unannounced = []string{key}
	}

	switch mishap {
	case killedBeforeErrand:
		s.killApplyAfter(writesTo("secrets/component.c"))
	case killedDuringErrand:
		// The request for a Job lacks its name, but the hook's follows that for its binding.
		isBound := false
		s.killApplyAfter(func(q request) bool {
			isBound = isBound || q.writes() && strings.Contains(q.path, "rolebindings")
			return isBound && q.writes() && createsJob(q)
		})
		s.eventually("the hook has ended", func() bool { return s.field("Job.batch/errand", "status.succeeded") != nil })

		// The next apply only waits for the hook, and then deletes its objects.
		for hook := range s.record().Keys() {
			if strings.HasSuffix(hook, "errand") {
				s.unannounced = append(s.unannounced, hook)
			}
		}
	}

	s.beforeWrite.Store(new(s.target()))
	planned := s.mustPlan()
	isUnchanged = actions(planned)[key] == decide.Keep
	if _, err := s.applyApproved(s.Context(), planned); err != nil {
		s.Fatal(full(err))
	}
	return isUnchanged
}

// takeOver lets Helm install a version on both sides, and the engine take over its release.
func (o errandOracle) takeOver(version int) {
	for _, side := range []*errandSide{o.theirs, o.ours} {
		side.use(version, "")
		side.must(side.upgrade())
	}
	o.ours.importIt()
	o.applyAgain("the takeover", version)
}

// repair undoes a hotfix on both sides.
func (o errandOracle) repair(version int) {
	o.theirs.edit(o.chart.target.id, levelHotfix)
	o.ours.edit(o.chart.target.id, levelHotfix)
	o.applyAgain("the repair", version)
}

// applyAgain compares an apply without a change with an upgrade to the same version, which is all that Helm has.
func (o errandOracle) applyAgain(step string, version int) {
	wasClosed := o.ours.target().IsClosed
	want := o.theirs.outcomeOf(func() { o.theirs.must(o.upgradeWithHelm(version)) })
	got := o.ours.outcomeOf(func() { o.apply(noErrandMishap) })
	if !wasClosed {
		// Difference "no upgrade": without an edit to bring back, no hook runs.
		want.Target.IsClosed = false
		want.Jobs = nil
	}
	o.compare(step, want, got)
	o.checkNextPlan(version, got.Target)
}

// retry lets the last hook of an upgrade fail once on both sides, and repeats that upgrade.
func (o errandOracle) retry(version int) {
	for _, side := range []*errandSide{o.theirs, o.ours} {
		side.use(version, side.giveWork(workingHook{name: "verify", events: "post-upgrade", weight: 9}, failingOnce()))
	}
	o.theirs.wantError(o.upgradeWithHelm(version), "verify")
	_, err := o.ours.apply()
	o.ours.wantError(err, "verify")

	want := o.theirs.outcomeOf(func() { o.theirs.must(o.upgradeWithHelm(version)) })
	got := o.ours.outcomeOf(func() { o.apply(noErrandMishap) })
	// Difference "retry": a hook that has finished does not run again.
	want.Jobs = slices.DeleteFunc(want.Jobs, func(job string) bool { return job == "errand" })
	o.compare("the retry", want, got)
	o.checkNextPlan(version, got.Target)
}

// rollBack lets the last hook of an upgrade fail on both sides.
func (o errandOracle) rollBack(version int) {
	failing := withFailingPods(hookJob("verify", "post-upgrade", `, helm.sh/hook-weight: "9"`))
	o.theirs.use(version, failing)
	o.theirs.wantError(o.upgradeWithHelm(version), "verify")
	o.theirs.must(o.theirs.helm("rollback", "c"))

	o.ours.use(version, failing)
	o.ours.component.OnNotReady = component.NotReadyRollsBack
	_, err := o.ours.apply()
	o.ours.wantError(err, "verify", "rolled back")
	o.ours.compare(o.theirs.field("ConfigMap/main", "data"), o.ours.field("ConfigMap/main", "data"))
}

func (o errandOracle) uninstall() {
	want := o.theirs.outcomeOf(func() { o.theirs.must(o.theirs.helm("uninstall", "c")) })
	got := o.ours.outcomeOf(o.ours.mustDestroy)

	// Only a CRD of crds/ stays, with the content that the last step has compared.
	want.Target = targetState{Exists: want.Target.Exists}
	got.Target = targetState{Exists: got.Target.Exists}
	o.compare("the destroy", want, got)
}

func (o errandOracle) compare(step string, want, got errandOutcome) {
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		o.ours.Fatalf("%s differs (-Helm +engine):\n%s", step, diff)
	}
}

// clearsJob reports whether the chart has a post- hook whose role is made for deleting its Job.
func (c errandChart) clearsJob() bool {
	return c.isPost() && !c.isOperator && c.work == errandDeletes && c.target == errandJob
}

// checkNextPlan expects an empty plan, unless the target has a hotfix or differs from its manifest by a documented rule.
func (o errandOracle) checkNextPlan(version int, target targetState) {
	chart := o.chart

	// Difference "other edits": those of a pre- hook and of an operator's account are drift.
	hasOtherEdit := target.IsClosed && !chart.isMeantToEdit()
	// Difference "scaled or missing object": what a post- hook scales or deletes is drift, unless it is meant to delete that Job.
	isScaledOrMissing := target.IsScaled || !target.Exists && !chart.clearsJob()

	switch {
	case target.HasHotfix:
		o.ours.wantSays(o.ours.plannedDetails(), "debug")
	case hasOtherEdit, isScaledOrMissing:
		planned := o.ours.mustPlan()
		key := o.ours.place(chart.target.id)
		if planned.Preview.Planned.Changes[key] == o.ours.prior.Changes[key] {
			o.ours.Errorf("the plan does not repair the target: %+v", target)
		}
	default:
		o.ours.wantNothingToDo()
	}
	if o.ours.Failed() {
		o.ours.Fatalf("that was after version %d", version)
	}
}
