package engine_test

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// TestMistakesCostNoData installs a database with a generated password and default policies. The user then renames or
// removes parts of it, or gives it another target, and reverts that. Each apply can have an unknown value, lack
// the record, or be killed. A seed also draws [surroundings].
//
//   - Each command succeeds, is killed, or is refused with advice that works. The plan after an apply is empty.
//   - The first volume and its password exist at all times, and are in use again after the revert.
//   - The destroy of a migrated component keeps them. The next installation uses what a destroy has left.
//   - The laws in data_mistakes_laws_test.go hold.
//
// COMPONENT_TEST_SEED plays one story again.
func TestMistakesCostNoData(t *testing.T) {
	t.Parallel()
	shared := newRig(t)
	shared.installDatabases(databaseType)
	connection := shared.unluckyConnection()

	for _, seed := range testneed.Seeds(200, slices.Concat(plainSeeds, seedsWithSurroundings, seedsOfFaults)...) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			r := &rig{T: t, wire: shared.wire, others: shared.others, namespace: fmt.Sprintf("%s-%dx", shared.namespace, seed)}
			r.makeNamespace()
			l := &ledgerStory{
				story:      r.story("ledger", ""),
				plot:       drawLedgerPlot(seed),
				connection: connection,
				group:      shared.place("GROUP"),
				userHome:   t.TempDir(),
				lawMemory:  lawMemory{everInState: sets.New[string](), untracked: sets.New[types.UID]()},
			}
			defer func() {
				for _, breach := range l.breaches {
					t.Error(breach)
				}
				if t.Failed() {
					t.Logf("play it again with COMPONENT_TEST_SEED=%d; its steps:\n%s", seed, strings.Join(l.log, "\n"))
				}
			}()
			l.play()
		})
	}
}

// seedsWithSurroundings have each part of [surroundings] between them.
var seedsWithSurroundings = []uint64{6, 22, 26, 40, 53, 62}

// ledgerStory plays a [ledgerPlot].
type ledgerStory struct {
	*story
	lawMemory
	plot       ledgerPlot
	connection *cluster.Cluster
	// group is the API group of the kind Database.
	group string
	// first is what the database has used after its installation.
	first storage
	// warnings are all that the user has read.
	warnings []fault.Warning
	// migrated is the cluster as the former tool has left it.
	migrated clusterView
	// gaveUpData means that the user has deleted objects to get past the refusal of a destroy.
	hasTenant, gaveUpData bool
	// userHome has the cache of kubectl.
	userHome string
	log      []string
}

// storage is the data of a database, and the password with which it opens them.
type storage struct {
	Claim, Volume string
	UID           types.UID
	Password      string
}

func (l *ledgerStory) note(format string, args ...any) {
	l.log = append(l.log, fmt.Sprintf(format, args...))
}

func (l *ledgerStory) home() string { return l.namespace + rightTarget }

// targets are the namespaces in which the chart can have objects.
func (l *ledgerStory) targets() []string { return []string{l.home(), l.namespace + wrongTarget} }

func (l *ledgerStory) play() {
	plot := l.plot
	l.note("%+v, %+v, adoption %s, record beside the data: %t", plot.chart, plot.surroundings, plot.adoption, plot.recordBesideData)
	l.prepare()

	// Another component has the Namespace if the chart has not.
	platform := l.rig.story("platform", "{apiVersion: v1, kind: Namespace, metadata: {name: "+l.home()+"}}")
	if !plot.chart.hasNamespace {
		platform.engine = l.newProcess()
		platform.mustApply()
	}

	l.install()
	l.makeMistakesAndRevert()
	warnings := l.destroyAndReinstall()

	// Without a further component, only the selector leads to a Namespace that has stayed.
	if plot.tidies || plot.chart.hasNamespace {
		l.tidyUp(warnings)
	}
	if !plot.chart.hasNamespace {
		l.destroyAsAdvised(platform)
	}
	l.checkNoNamespaceIsLeft()
}

func (l *ledgerStory) prepare() {
	for _, target := range l.targets() {
		l.Cleanup(func() { testcluster.Vacate(l.T, l.others.Dynamic(), target) })
	}
	l.component.ReadyTimeout = 2 * time.Minute
	l.component.Defaults.Adoption = l.plot.adoption
	if l.plot.recordBesideData {
		l.component.Namespace = l.home()
	}

	if l.plot.operator == operatorWithCRD {
		l.group = l.place("GROUP")
		l.leaves(l.parse(databaseType)[0])
	}
	if l.plot.operator != "" {
		l.finalizeDatabases()
	}
}

func (l *ledgerStory) install() {
	if l.plot.migration != "" {
		l.installWithFormerTool()
	}
	l.runUntilDone(ledgerRun{name: "the user installs", chart: l.plot.chart})

	if l.plot.migration != "" {
		l.wantFirstStorageInUse(l.plot.chart)
	}
	l.first = l.storageInUse(l.plot.chart)
	if l.plot.hasTenant {
		l.moveTenantIn()
	}
}

func (l *ledgerStory) makeMistakesAndRevert() {
	for _, mistake := range l.plot.mistakes {
		if refused := l.runUntilDone(mistake); refused {
			break
		}
	}

	read := len(l.warnings)
	l.runUntilDone(l.plot.revert)
	if l.plot.tidies {
		l.tidyUp(l.warnings[read:])
		l.settled = l.look()
		l.wantNothingToDo()
		l.wantFirstStorageKept()
	}
	l.wantFirstStorageInUse(l.plot.chart)
}

// destroyAndReinstall returns the warnings of the last destroy.
func (l *ledgerStory) destroyAndReinstall() []fault.Warning {
	plot := l.plot
	if plot.destroysWithoutRecord {
		l.loseRecord()
	}
	if l.hasTenant && l.consents.covers(l.crdKey()) {
		// The user has agreed that the operator may go, and the plan advises to delete its instances first.
		l.moveTenantOut()
	}

	before := l.settled
	warnings := l.destroyAsAdvised(l.story)
	if plot.migration != "" {
		l.wantMigratedDataKept(before)
	}

	switch {
	case plot.reinstall != "":
		l.reinstall()
	case !plot.chart.hasNamespace && plot.chart.store == storeOfSet:
		// Kubernetes keeps such a volume, and the destroy has no reason to delete it.
		l.runUntilDone(ledgerRun{name: "the user installs again", chart: plot.chart})
		l.wantFirstStorageInUse(plot.chart)
	default:
		return warnings
	}
	return l.destroyAsAdvised(l.story)
}

// newProcess returns the engine of a provider on a machine that has no files of earlier runs.
func (l *ledgerStory) newProcess() *engine.Engine {
	e := engine.Offline(engine.Options{Settings: session.Options{ReclaimedFieldManagers: []string{"kubectl"}}})
	e.Access().Cluster = l.connection
	if l.plot.operator == operatorWithCRD {
		// A connection remembers the kinds of the cluster, which this chart changes.
		e.Access().Cluster = l.unluckyConnection()
	}
	e.Access().Outage = 0
	return e
}

// runUntilDone applies a configuration. The user repeats that after a kill or a refusal, or else gives up.
func (l *ledgerStory) runUntilDone(run ledgerRun) (refused bool) {
	l.Helper()
	l.note("%s", run)
	if run.losesRecord {
		l.loseRecord()
	}

	for range mostRefusals + 2 {
		killed, err := l.applyOnce(run)
		switch {
		case killed && run.givesUp:
			return false
		case killed:
			l.note("   the user repeats the apply")
			run = ledgerRun{chart: run.chart, isMistake: run.isMistake}
		case err == nil:
			l.checkLawsOfFinishedCommand()
			l.engine = l.newProcess()
			l.wantNothingToDo()
			l.stopIfFailed()
			return false
		case !l.answerUpdate(run, full(err)):
			return true
		}
	}
	l.Fatalf("%s: the apply is refused again and again", lawOfCommands)
	return true
}

func (l *ledgerStory) loseRecord() {
	l.note("   the record is lost")
	l.lostTrack = l.lostTrack || l.lastWasKilled
	l.untracked.Insert(l.droppedInKill...)
	l.removeIfPresent("Secret/" + l.component.Namespace + "/component.ledger")
}

func (l *ledgerStory) stopIfFailed() {
	if l.Failed() {
		l.FailNow()
	}
}

// applyOnce is terraform plan -out, and the apply of that plan by another process.
func (l *ledgerStory) applyOnce(run ledgerRun) (killed bool, _ error) {
	l.Helper()
	l.configure(run.chart)
	l.engine = l.newProcess()
	first, err := l.planKnowingAllBut(run.unknown)
	if err != nil || first != nil && first.NothingToDo {
		return false, err
	}

	l.engine = l.newProcess()
	var approved map[string]string
	if run.unknown != unknownUntilApply {
		second, err := l.engine.Plan(l.Context(), l.component, l.prior, plan.Options{})
		if err != nil {
			return false, err
		}
		if first != nil && !first.Preview.Planned.UnknownNames {
			l.wantRepeated(first.Preview.Planned, second.Preview.Planned)
		}
		l.warnings = append(l.warnings, second.Checked.Warnings...)
		l.approvedChanges = second.Preview.Planned.KnownChanges()
		approved = second.Preview.Planned.Objects
	}

	before := l.look()
	ctx, cancel := context.WithCancel(l.Context())
	defer cancel()
	process := &unluckyProcess{mishap: run.kill, cancel: cancel}
	result, err := l.applyPlanned(context.WithValue(ctx, unluckyKey{}, process), approved)

	killed = process.hitAt() != ""
	if killed {
		l.note("   the kill is at %s", process.hitAt())
		// Terraform gets no result, and the Lease expires before the next run.
		l.removeIfPresent("Lease.coordination.k8s.io/" + l.component.Namespace + "/component.ledger")
		l.noteKill(before, l.look())
	} else if err == nil || result != nil && result.Started {
		l.warnings = append(l.warnings, result.Warnings...)
		l.prior = &record.Prior{State: result.State, Private: stored(l.T, result.Private)}
	}

	l.operateDatabases()
	l.checkVolumes(before, l.look())
	l.wantFirstStorageKept()
	return killed, err
}

// applyPlanned is the provider's apply. Unlike [story.execute], it accepts that a killed apply has already done a part of
// the plan. approved is nil if neither plan has known the objects.
func (l *ledgerStory) applyPlanned(ctx context.Context, approved map[string]string) (*apply.Result, error) {
	l.Helper()
	options := plan.Options{Apply: true}
	if approved != nil {
		options.Approved = l.approvedChanges
	}
	planned, err := l.engine.Plan(ctx, l.component, l.prior, options)
	if err != nil {
		return nil, err
	}
	result, err := l.runApply(ctx, planned, approved)
	if err == nil {
		result.Warnings = append(result.Warnings, planned.Checked.AdoptionWarnings...)
	}
	return result, err
}

// configure writes a configuration, and creates the Secret to which it refers.
func (l *ledgerStory) configure(chart ledgerChart) {
	l.component.Source = chart.files(l.group, l.namespace)
	l.component.TargetName = chart.targetName
	l.component.TargetNamespace = l.namespace + chart.targetNamespace
	l.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"ROLE": "reader"}}
	if chart.existingLogin {
		l.rig.apply("kubectl", "{apiVersion: v1, kind: Secret, metadata: {name: "+existingLoginName+", namespace: "+l.home()+
			"}, stringData: {password: of-another-database}}")
	}
}

// planKnowingAllBut makes the plan that the user approves. It returns nil if that renders nothing.
func (l *ledgerStory) planKnowingAllBut(unknown unknownInput) (*plan.Plan, error) {
	l.Helper()
	switch unknown {
	case unknownValue, unknownUntilApply:
		l.refresh()
		l.approved = testcluster.Approval{}
		return nil, nil
	case unknownVariable:
		known := l.component
		defer func() { l.component = known }()
		l.component.PostBuild = &component.PostBuild{}
		l.component.Unresolved = []string{"ROLE"}
	}

	planned, err := l.plan()
	if err == nil {
		l.warnings = append(l.warnings, planned.Checked.Warnings...)
	}
	return planned, err
}

// storageInUse asks the running pod or the custom resource which PVC and Secret it uses.
func (l *ledgerStory) storageInUse(chart ledgerChart) storage {
	l.Helper()
	server := l.component.Name + chart.server
	claim, login := server, ""
	if chart.store == storeOfOperator {
		database := l.mustLive("Database." + l.group + "/" + l.home() + "/" + server)
		login = fmt.Sprint(jsonvalue.At(database.Object, "spec", "login"))
		l.compare(true, metav1.IsControlledBy(l.mustLive("PersistentVolumeClaim/"+l.home()+"/"+claim), database))
	} else {
		claim, login = l.usedByPod(server)
	}

	live := l.mustLive("PersistentVolumeClaim/" + l.home() + "/" + claim)
	return storage{
		Claim:    claim,
		Volume:   fmt.Sprint(jsonvalue.At(live.Object, "spec", "volumeName")),
		UID:      live.GetUID(),
		Password: fmt.Sprint(l.field("Secret/"+l.home()+"/"+login, "data.password")),
	}
}

// usedByPod returns the PVC and the Secret of the only running pod of a workload.
func (l *ledgerStory) usedByPod(server string) (claim, login string) {
	l.Helper()
	var running []unstructured.Unstructured
	l.eventuallyIn(l.component.ReadyTimeout, "one pod of "+server+" runs", func() bool {
		running = slices.DeleteFunc(l.listed(cluster.PodType.Resource, l.home()), func(pod unstructured.Unstructured) bool {
			return pod.GetLabels()["app"] != server || jsonvalue.At(pod.Object, "status", "phase") != "Running"
		})
		return len(running) == 1
	})

	jsonvalue.EachMap(jsonvalue.At(running[0].Object, "spec", "volumes"), func(volume map[string]any) {
		if name, ok := jsonvalue.At(volume, "persistentVolumeClaim", "claimName").(string); ok {
			claim = name
		}
	})
	jsonvalue.EachMap(jsonvalue.At(running[0].Object, "spec", "containers"), func(container map[string]any) {
		jsonvalue.EachMap(container["envFrom"], func(from map[string]any) {
			login = fmt.Sprint(jsonvalue.At(from, "secretRef", "name"))
		})
	})
	if claim == "" || login == "" {
		l.Fatalf("the pod %s has the PVC %q and the Secret %q", running[0].GetName(), claim, login)
	}
	return claim, login
}

func (l *ledgerStory) wantFirstStorageInUse(chart ledgerChart) {
	l.Helper()
	l.compare(l.first, l.storageInUse(chart))
	l.stopIfFailed()
}

// wantFirstStorageKept checks that an apply has lost no data at all, and that a Secret still has the first password.
func (l *ledgerStory) wantFirstStorageKept() {
	l.Helper()
	for _, loss := range l.lost {
		l.Errorf("%s is lost: %s", loss.Key, loss.Why)
	}
	if l.first.UID != "" {
		claim := l.live("PersistentVolumeClaim/" + l.home() + "/" + l.first.Claim)
		if claim == nil || claim.GetUID() != l.first.UID || claim.GetDeletionTimestamp() != nil {
			l.Errorf("the first PVC %s is lost", l.first.Claim)
		}

		secrets := l.listed(coreResource("secrets"), l.home())
		if !slices.ContainsFunc(secrets, func(secret unstructured.Unstructured) bool {
			return jsonvalue.At(secret.Object, "data", "password") == l.first.Password
		}) {
			l.Error("no Secret has the password of the first PVC")
		}
	}
	l.stopIfFailed()
}

// destroyAsAdvised destroys a component, and follows the advice of each refusal. It returns the warnings of the attempt that
// has succeeded.
func (l *ledgerStory) destroyAsAdvised(s *story) []fault.Warning {
	l.Helper()
	l.note("the user destroys %s", s.component.Name)
	for range mostRefusals + 1 {
		warnings, err := l.destroyOnce(s)
		l.warnings = append(l.warnings, warnings...)
		if err == nil {
			l.checkLawsOfFinishedCommand()
			return warnings
		}
		l.answerDestroy(full(err))
	}
	l.Fatalf("%s: the destroy is refused again and again", lawOfCommands)
	return nil
}

func (l *ledgerStory) destroyOnce(s *story) ([]fault.Warning, error) {
	l.Helper()
	s.engine = l.newProcess()
	s.refresh()
	approved, warnings, err := s.engine.PlanDelete(l.Context(), s.identity(), *s.prior)
	if err != nil {
		return warnings, err
	}
	s.approvedDeletion = s.approve(warnings)

	s.engine = l.newProcess()
	ofApply, err := s.runDeletion(l.Context(), engine.Deletion{
		Identity: s.identity(),
		Prior:    *s.prior,
		Timeout:  l.component.ReadyTimeout,
		Approved: throughJSON(l.rig, approved),
	})
	if err == nil {
		s.prior = nil
	}
	l.stopIfFailed()
	return append(warnings, ofApply...), err
}

// seedsOfFaults have found a left database whose deletion hung, and a password that only a lost record protected.
var seedsOfFaults = []uint64{455801803, 455801773}
