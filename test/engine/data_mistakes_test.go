package engine_test

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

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
// the record, or be killed.
//
//   - Each command succeeds unless it is killed, and the plan after it is empty.
//   - The first volume and its password exist at all times, and are in use again after the revert.
//   - If the destroy leaves the volume, the next installation uses it with the same password.
//   - After the destroy and the printed advice, the Namespaces are gone.
//
// COMPONENT_TEST_SEED plays one story again.
func TestMistakesCostNoData(t *testing.T) {
	t.Parallel()
	shared := newRig(t)
	shared.installDatabases(databaseType)
	connection := shared.unluckyConnection()

	for _, seed := range testneed.Seeds(200, 1, 895000237, 895000267, 569992475, 569992478, 569992515, 569992531, 972579145, 972579190) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			r := &rig{T: t, wire: shared.wire, others: shared.others, namespace: fmt.Sprintf("%s-%dx", shared.namespace, seed)}
			r.makeNamespace()
			l := &ledgerStory{story: r.story("ledger", ""), connection: connection, group: shared.place("GROUP")}
			defer func() {
				if t.Failed() {
					t.Logf("play it again with COMPONENT_TEST_SEED=%d; its steps:\n%s", seed, strings.Join(l.log, "\n"))
				}
			}()
			l.play(drawLedgerPlot(seed))
		})
	}
}

// ledgerStory plays a [ledgerPlot].
type ledgerStory struct {
	*story
	connection *cluster.Cluster
	// group is the API group of the kind Database.
	group string
	// first is what the database has used after its installation.
	first storage
	// warnings are all that the user has read.
	warnings []fault.Warning
	// hadWrongNamespace means that an apply has ended with the Namespace of the wrong target in its manifests.
	hadWrongNamespace bool
	log               []string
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

func (l *ledgerStory) play(plot ledgerPlot) {
	l.note("%+v, adoption %s, record beside the data: %t", plot.chart, plot.adoption, plot.recordBesideData)
	for _, target := range []string{rightTarget, wrongTarget} {
		l.Cleanup(func() { testcluster.Vacate(l.T, l.others.Dynamic(), l.namespace+target) })
	}
	l.component.ReadyTimeout = 2 * time.Minute
	l.component.Defaults.Adoption = plot.adoption
	if plot.recordBesideData {
		l.component.Namespace = l.home()
	}

	// Another component has the Namespace if the chart has not.
	platform := l.rig.story("platform", "{apiVersion: v1, kind: Namespace, metadata: {name: "+l.home()+"}}")
	if !plot.chart.hasNamespace {
		platform.engine = l.newProcess()
		platform.mustApply()
	}

	install := ledgerRun{name: "the user installs", chart: plot.chart}
	l.runUntilDone(install)
	l.first = l.storageInUse(plot.chart)

	for _, mistake := range plot.mistakes {
		l.runUntilDone(mistake)
	}
	read := len(l.warnings)
	l.runUntilDone(plot.revert)
	if plot.tidies {
		l.tidyUp(l.warnings[read:])
		l.wantNothingToDo()
		l.wantFirstStorageKept()
	}
	l.wantFirstStorageInUse(plot.chart)

	if plot.destroysWithoutRecord {
		l.loseRecord()
	}
	read = len(l.warnings)
	l.destroyAsAdvised(l.story)
	if !plot.chart.hasNamespace && plot.chart.store == storeOfSet {
		// Kubernetes keeps such a volume, and the destroy has no reason to delete it.
		l.runUntilDone(install)
		l.wantFirstStorageInUse(plot.chart)
		l.destroyAsAdvised(l.story)
	}

	if plot.tidies {
		l.tidyUp(l.warnings[read:])
	}
	if !plot.chart.hasNamespace {
		l.destroyAsAdvised(platform)
	}
	if l.live("Namespace/"+l.home()) != nil {
		l.Fatalf("the Namespace has outlived its destroy. The warnings were:\n%s", text(l.warnings))
	}
	if l.hadWrongNamespace {
		l.deleteLeftNamespace(l.namespace + wrongTarget)
	}
}

// newProcess returns the engine of a provider on a machine that has no files of earlier runs.
func (l *ledgerStory) newProcess() *engine.Engine {
	e := engine.Offline(engine.Options{Settings: session.Options{ReclaimedFieldManagers: []string{"kubectl"}}})
	e.Access().Cluster = l.connection
	e.Access().Outage = 0
	return e
}

// runUntilDone applies a configuration, and repeats that after a kill unless the user gives up.
func (l *ledgerStory) runUntilDone(run ledgerRun) {
	l.Helper()
	l.note("%s", run)
	if run.losesRecord {
		l.loseRecord()
	}

	killed := l.applyOnce(run)
	if killed && run.givesUp {
		return
	}
	if killed {
		l.note("   the user repeats the apply")
		l.applyOnce(ledgerRun{chart: run.chart})
	}

	l.hadWrongNamespace = l.hadWrongNamespace || run.chart.hasNamespace && run.chart.targetNamespace == wrongTarget
	l.engine = l.newProcess()
	l.wantNothingToDo()
	l.stopIfFailed()
}

func (l *ledgerStory) loseRecord() {
	l.note("   the record is lost")
	l.removeIfPresent("Secret/" + l.component.Namespace + "/component.ledger")
}

func (l *ledgerStory) stopIfFailed() {
	if l.Failed() {
		l.FailNow()
	}
}

// applyOnce is terraform plan -out, and the apply of that plan by another process.
func (l *ledgerStory) applyOnce(run ledgerRun) (killed bool) {
	l.Helper()
	l.configure(run.chart)
	l.engine = l.newProcess()
	first := l.planKnowingAllBut(run.unknown)
	if first != nil && first.NothingToDo {
		return false
	}

	l.engine = l.newProcess()
	var approved map[string]string
	if run.unknown != unknownUntilApply {
		second, err := l.engine.Plan(l.Context(), l.component, l.prior, plan.Options{})
		l.must(err)
		if first != nil && !first.Preview.Planned.UnknownNames {
			l.wantRepeated(first.Preview.Planned, second.Preview.Planned)
		}
		l.warnings = append(l.warnings, second.Checked.Warnings...)
		l.approvedChanges = second.Preview.Planned.KnownChanges()
		approved = second.Preview.Planned.Objects
	}

	ctx, cancel := context.WithCancel(l.Context())
	defer cancel()
	process := &unluckyProcess{mishap: run.kill, cancel: cancel}
	result, err := l.applyPlanned(context.WithValue(ctx, unluckyKey{}, process), approved)

	killed = process.hitAt() != ""
	if killed {
		l.note("   the kill is at %s", process.hitAt())
		// Terraform gets no result, and the Lease expires before the next run.
		l.removeIfPresent("Lease.coordination.k8s.io/" + l.component.Namespace + "/component.ledger")
	} else {
		l.must(err)
		l.warnings = append(l.warnings, result.Warnings...)
		l.prior = &record.Prior{State: result.State, Private: stored(l.T, result.Private)}
	}

	l.operateDatabases()
	l.wantFirstStorageKept()
	return killed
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
	l.component.Source = chart.files(l.group)
	l.component.TargetName = chart.targetName
	l.component.TargetNamespace = l.namespace + chart.targetNamespace
	l.component.PostBuild = &component.PostBuild{Substitute: map[string]string{"ROLE": "reader"}}
	if chart.existingLogin {
		l.rig.apply("kubectl", "{apiVersion: v1, kind: Secret, metadata: {name: "+existingLoginName+", namespace: "+l.home()+
			"}, stringData: {password: of-another-database}}")
	}
}

// planKnowingAllBut makes the plan that the user approves. It returns nil if that renders nothing.
func (l *ledgerStory) planKnowingAllBut(unknown unknownInput) *plan.Plan {
	l.Helper()
	switch unknown {
	case unknownValue, unknownUntilApply:
		l.refresh()
		l.approved = testcluster.Approval{}
		return nil
	case unknownVariable:
		known := l.component
		defer func() { l.component = known }()
		l.component.PostBuild = &component.PostBuild{}
		l.component.Unresolved = []string{"ROLE"}
	}

	planned := l.mustPlan()
	l.warnings = append(l.warnings, planned.Checked.Warnings...)
	return planned
}

// listed returns the objects of a resource in a namespace that are not being deleted.
func (l *ledgerStory) listed(resource schema.GroupVersionResource, namespace string) []unstructured.Unstructured {
	l.Helper()
	list, err := l.others.Dynamic().Resource(resource).Namespace(namespace).List(l.Context(), metav1.ListOptions{})
	l.must(err)
	return slices.DeleteFunc(list.Items, func(item unstructured.Unstructured) bool { return item.GetDeletionTimestamp() != nil })
}

// operateDatabases gives each custom resource a PVC, as its operator would.
func (l *ledgerStory) operateDatabases() {
	l.Helper()
	databases := schema.GroupVersionResource{Group: l.group, Version: "v1", Resource: "databases"}
	for _, namespace := range []string{l.home(), l.namespace + wrongTarget} {
		for _, database := range l.listed(databases, namespace) {
			name := namespace + "/" + database.GetName()
			if l.live("PersistentVolumeClaim/"+name) == nil {
				l.giveClaim("Database."+l.group+"/"+name, database.GetName()+", namespace: "+namespace)
			}
		}
	}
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

		secrets := l.listed(schema.GroupVersionResource{Version: "v1", Resource: "secrets"}, l.home())
		if !slices.ContainsFunc(secrets, func(secret unstructured.Unstructured) bool {
			return jsonvalue.At(secret.Object, "data", "password") == l.first.Password
		}) {
			l.Error("no Secret has the password of the first PVC")
		}
	}
	l.stopIfFailed()
}

// objectsInUse matches the objects that a refusal lists for a Namespace.
var objectsInUse = regexp.MustCompile(`(?m)^ +Namespace/(\S+) +\d+ objects? in it: (.*)$`)

// destroyAsAdvised destroys a component. If that is refused, the user deletes the objects that the error lists, and
// the second attempt must succeed.
func (l *ledgerStory) destroyAsAdvised(s *story) {
	l.Helper()
	l.note("the user destroys %s", s.component.Name)
	err := l.destroyOnce(s)
	if err == nil {
		return
	}

	refusal := full(err)
	l.note("   %s", refusal)
	l.wantSays(refusal, "still in use", "delete these objects first")
	for _, found := range objectsInUse.FindAllStringSubmatch(refusal, -1) {
		for name := range strings.SplitSeq(found[2], ", ") {
			kind, name, _ := strings.Cut(name, "/")
			// The error omits the group, which kubectl finds by itself.
			kind += map[string]string{"Database": "." + l.group, "Deployment": ".apps", "StatefulSet": ".apps"}[kind]
			l.removeIfPresent(kind + "/" + found[1] + "/" + name)
		}
	}
	l.must(l.destroyOnce(s))
}

func (l *ledgerStory) destroyOnce(s *story) error {
	l.Helper()
	s.engine = l.newProcess()
	s.refresh()
	approved, warnings := s.passed(s.engine.PlanDelete(l.Context(), s.identity(), *s.prior))
	s.approvedDeletion = s.approve(warnings)
	l.warnings = append(l.warnings, warnings...)

	s.engine = l.newProcess()
	_, err := s.runDeletion(l.Context(), engine.Deletion{
		Identity: s.identity(),
		Prior:    *s.prior,
		Timeout:  l.component.ReadyTimeout,
		Approved: throughJSON(l.rig, approved),
	})
	if err == nil {
		s.prior = nil
	}
	l.stopIfFailed()
	return err
}

// listedObject matches the key with which a line of a warning begins. That of a PVC can end in a star.
var listedObject = regexp.MustCompile(`(?m)^ ([A-Z][\w.-]+/\S+)`)

// leftovers returns the keys of the objects that warnings advise to delete when they are no longer needed.
func leftovers(warnings []fault.Warning) (keys []string) {
	for _, warning := range warnings {
		said := strings.Join(warning.Lines, "\n")
		if !strings.Contains(said, "kubectl delete") {
			continue
		}
		for _, found := range listedObject.FindAllStringSubmatch(said, -1) {
			keys = append(keys, found[1])
		}
	}
	slices.Sort(keys)
	return slices.Compact(keys)
}

// tidyUp deletes the leftovers that some warnings list.
func (l *ledgerStory) tidyUp(warnings []fault.Warning) {
	l.Helper()
	for _, key := range leftovers(warnings) {
		l.note("   the user deletes %s", key)
		prefix, isPattern := strings.CutSuffix(key, "*")
		if !isPattern {
			l.removeIfPresent(key)
			continue
		}

		namespace := strings.Split(key, "/")[1]
		for _, claim := range l.listed(cluster.PVCType.Resource, namespace) {
			if id := "PersistentVolumeClaim/" + namespace + "/" + claim.GetName(); strings.HasPrefix(id, prefix) {
				l.removeIfPresent(id)
			}
		}
	}
}

// deleteLeftNamespace deletes a Namespace that an update has left. A warning must have said how.
func (l *ledgerStory) deleteLeftNamespace(name string) {
	l.Helper()
	id := "Namespace/" + name
	if !slices.Contains(leftovers(l.warnings), id) {
		l.Fatalf("no warning says how to delete %s:\n%s", id, text(l.warnings))
	}
	l.removeIfPresent(id)
	l.eventually(id+" is gone", func() bool { return l.live(id) == nil })
}
