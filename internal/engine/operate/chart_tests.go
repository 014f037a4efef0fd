package operate

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/hook"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Test runs the test hooks of a chart one at a time, until one fails. It deletes all objects that it has
// created, whatever their delete policy is, because no apply and no destroy knows them.
func (o Operator) Test(ctx context.Context) (warnings []fault.Warning, err error) {
	rec := o.Record
	if warnings := o.skippedWarning("Its tests did not run."); warnings != nil {
		return warnings, nil
	}
	if !rec.KeepsTestsAndValues() {
		// An earlier version of the provider has written the record, without the test hooks.
		return nil, follow.NotRecorded(rec.Identity(o.Access), "tests")
	}
	if len(rec.Tests) == 0 {
		return []fault.Warning{{
			Title: fmt.Sprintf("Component %s has no tests", rec.Identity(o.Access)),
			Lines: []string{" Its source has no Helm test hook."},
		}}, nil
	}

	// Tests can print the component's secrets. Read its objects, so that logs and errors mask their values.
	live, err := health.ReadLive(ctx, o.Access.AsProvider(), rec, rec.Owner())
	if err != nil {
		return nil, fault.OrInterruptedBeforeChanges(ctx, err)
	}
	follow.NoteSecrets(o.Access, rec, live)

	run := &testRun{
		Operator:    o,
		budget:      retry.Start(o.Access, progress.Sink{}, o.Timeout),
		secretParts: health.SecretParts(rec, live),
	}
	defer func() { warnings = run.cleanUp(ctx) }()
	for _, test := range rec.Tests {
		// After Ctrl-C, the interruption is reported instead of the error that it has caused.
		err := run.runHook(ctx, test)
		if ctx.Err() != nil {
			return nil, interruptedError("The remaining tests did not run.")
		}
		if err != nil {
			return nil, err
		}
	}

	if o.Access.HidesLogs() {
		o.Say(hiddenLogsAdvice)
	}
	o.Say(phrase.Counted(run.passed, "test has", "tests have") + " passed")
	return nil, nil
}

// testRun is one run of the tests.
type testRun struct {
	Operator
	// budget is the time that all tests together may take.
	budget *retry.Budget
	// created are the objects that the run deletes at its end.
	created []*component.Want
	passed  int
	// secretParts masks the parts of secret fields that the explanation of a failure may quote.
	secretParts redact.Parts
}

// runHook creates the object of one test hook, and waits for it if it is a Pod or a Job. Other objects, such as a
// ConfigMap, only serve the tests that follow.
func (r *testRun) runHook(ctx context.Context, test record.Hook) error {
	access := r.Access
	obj := &unstructured.Unstructured{Object: test.Object}
	// If the hook is a Secret, messages mask its values.
	access.Secrets.AddChoices(object.SecretData(obj))

	served, err := access.Cluster.Catalog.TypeFor(ctx, obj.GroupVersionKind())
	if err != nil {
		return r.requestError(object.IDOf(obj), err)
	}
	if !served.Namespaced {
		obj.SetNamespace("")
	}
	want := &component.Want{ID: object.IDOf(obj), Object: obj, Type: served, Substituted: test.Substituted}

	// The rendering names such a hook "PREFIX*". The API server chooses its real name, so nothing is in its way.
	usesGenerateName := obj.GetGenerateName() != "" && strings.HasSuffix(obj.GetName(), "*")
	if usesGenerateName {
		obj.SetName("")
	} else {
		mustCreate, err := r.deleteLeftover(ctx, want)
		if err != nil || !mustCreate {
			return err
		}
	}

	if err := r.create(ctx, want); err != nil {
		return err
	}
	if !want.IsTask() {
		return nil
	}

	r.Say(want.Key + ": running")
	return r.await(ctx, want)
}

// deleteLeftover deletes the object that an earlier test has left under the name of a hook, if there is one. It
// reports whether the hook's object must now be created. It fails instead of deleting any other object.
func (r *testRun) deleteLeftover(ctx context.Context, want *component.Want) (bool, error) {
	access := r.Access
	live, err := access.Get(ctx, want.Type, want.ID)
	if err != nil {
		return false, err
	}
	if live == nil {
		return true, nil
	}

	owner := access.OwnerLabels().OwnerOf(live)
	ours := owner.Hash == r.Record.Owner().Hash
	if ours && !want.IsTask() {
		// The component has applied the object for another event, such as pre-install. The tests use it as it is.
		return false, nil
	}

	// IsTest is false for an object without Helm's annotation for tests, and for one whose deletion could lose data.
	hasOtherOwner := owner.Hash != "" && !ours
	if !hook.IsTest(live) || hasOtherOwner {
		return false, &fault.ObjectError{
			ID:     want.ID,
			Title:  "Test cannot run",
			Err:    errors.New("the object already exists, and was not created by an earlier test: " + owner.Describe()),
			Advice: "Delete the object, or rename the test.",
		}
	}

	// A running test may be that of somebody's helm test. One that this provider has started is replaced.
	isRunning := want.IsTask() && status.Of(live, status.Hints{RunsOnce: true}).State == status.InProgress
	if isRunning && !r.isOwnedByRecord(live) {
		return false, &fault.ObjectError{
			ID:     want.ID,
			Title:  "Test cannot run",
			Err:    errors.New("another test with this name is still running"),
			Advice: "Wait until it finishes, or delete the object.",
		}
	}

	r.Say(want.ID.String() + ": replacing the object of an earlier test")
	err = access.Cluster.Delete(ctx, want.Type, want.ID.Namespace, want.ID.Name, live.GetUID())
	if err != nil && !cluster.IsGone(err) {
		return false, r.requestError(want.ID, err)
	}

	ctx, cancel := context.WithDeadline(ctx, r.budget.Deadline())
	defer cancel()
	if err := access.Cluster.AwaitGone(ctx, want.Type, want.ID.Namespace, want.ID.Name, live.GetUID()); err != nil {
		return false, &fault.ObjectError{
			ID:    want.ID,
			Title: "Test cannot run",
			Err:   errors.New("the object of an earlier test is still being deleted"),
		}
	}
	return true, nil
}

// isOwnedByRecord reports whether an earlier run of the component's tests has created an object. [testRun.create]
// gives such objects an owner reference to the Secret of the record.
func (r *testRun) isOwnedByRecord(live *unstructured.Unstructured) bool {
	return slices.ContainsFunc(live.GetOwnerReferences(),
		func(owner metav1.OwnerReference) bool { return owner.Name == record.SecretName(r.Record.Name) })
}

// create creates the object of a test, and notes it for the cleanup. Afterwards, want has the live object and its ID.
func (r *testRun) create(ctx context.Context, want *component.Want) error {
	access := r.Access
	rec := r.Record

	// If this process is killed, the owner reference lets Kubernetes delete the object together with the record. It
	// cannot cross namespaces. The test also runs without it, if the record cannot be read.
	store := record.OpenStore(access, rec.Namespace, rec.Name)
	if want.ID.Namespace == rec.Namespace {
		found, err := store.Load(ctx)
		if err == nil && found != nil {
			ref := store.Reference()
			want.Object.SetOwnerReferences(append(want.Object.GetOwnerReferences(), metav1.OwnerReference{
				APIVersion: ref.APIVersion,
				Kind:       ref.Kind,
				Name:       ref.Name,
				UID:        ref.UID,
			}))
		}
	}

	// As in an apply, values get the type that their field needs, such as a string for a variable that YAML reads as
	// a number. ConvertBySchema goes by the published schema, and Converting by the API server's refusals.
	change := &decide.Change{Want: want}
	send.ConvertBySchema(ctx, access, change)

	// An interrupt must not lose the response, because the cleanup has to know the object.
	brief, cancel := context.WithTimeout(context.WithoutCancel(ctx), access.Outage)
	defer cancel()
	live, err := send.Converting(access, change, func() (*unstructured.Unstructured, error) {
		return access.Cluster.Create(brief, want.Type, change.Object, cluster.Persist)
	})
	if err != nil {
		return r.requestError(want.ID, err)
	}

	want.Object = live
	want.ID = object.IDOf(live)
	want.Key = want.ID.String()
	r.created = append(r.created, want)
	return nil
}

// requestError returns the error for a failed request about the object of a test. A problem of the connection or the
// login is reported as such, and not as one of the object.
func (r *testRun) requestError(id object.ID, err error) error {
	if reason := cluster.ReasonOf(err); reason == cluster.Unreachable || reason == cluster.Unauthorized {
		return r.Access.ConnectionError(err)
	}
	return &fault.ObjectError{ID: id, Title: "Test cannot run", Err: errors.New(r.Access.ServerText(id, err))}
}

// await waits for the end of a test, and shows its logs.
func (r *testRun) await(ctx context.Context, test *component.Want) error {
	started := r.Access.Now()
	test.Policies.StatusHints = status.Hints{RunsOnce: true}

	waiter := &wait.Waiter{
		Access:    r.Access,
		Component: r.Record.Identity(r.Access),
		Owner:     r.Record.Owner(),
		Budget:    r.budget,
	}
	// The object has no ownership labels, so it is awaited like one of somebody else.
	target, _ := waiter.Target(ctx, decide.Awaiting(test), test.Object)
	err := waiter.Await(ctx, []*wait.Target{target}, wait.Options{})
	if ctx.Err() != nil {
		return ctx.Err()
	}

	r.showLogs(ctx, test.Object)
	if err == nil {
		r.passed++
		r.Say(fmt.Sprintf("%s: passed after %s", test.Key, r.Access.Now().Sub(started).Round(time.Second)))
	}
	if !errors.Is(err, wait.ErrNotReady) {
		return err
	}

	// The test has failed, or has not ended in time. Explain says what is known about its pods.
	return withLogAdvice(&fault.NotReadyError{
		Component: r.Record.Identity(r.Access).String(),
		Waited:    r.budget.Elapsed(),
		Failed:    target.HasFailed(),
		Hooks:     hook.Test,
		Lines:     r.secretParts.RedactLines(wait.Explain(ctx, r.Access, []*wait.Target{target}, diagnosis.Surroundings{}).Lines),
	}, r.Access.HidesLogs())
}

// showLogs prints the logs of all pods of a test, unless they may contain secrets that this run cannot mask.
func (r *testRun) showLogs(ctx context.Context, test *unstructured.Unstructured) {
	if r.Access.HidesLogs() {
		return
	}

	descendants := diagnosis.ReadDescendants(ctx, r.Access, test.GetNamespace())
	if slices.Contains(descendants.Unreadable, "pods") {
		r.Say("The logs are missing, because the provider has no permission to list pods.")
	}
	for _, pod := range descendants.PodsOf(test.GetUID()) {
		for _, container := range diagnosis.StartedContainers(pod) {
			r.showLog(ctx, pod, container.Name)
		}
	}
}

func (r *testRun) showLog(ctx context.Context, pod *corev1.Pod, container string) {
	say := func(text string) { r.Say(follow.LogLine{Pod: pod.Name, Container: container, Text: text}.String()) }
	if err := diagnosis.ReadLog(ctx, r.Access, pod, container, false, say); err != nil {
		say(fmt.Sprintf("(the log cannot be read: %v)", err))
	}
}

// cleanUp deletes the created objects, the last one first, also after an interrupt.
func (r *testRun) cleanUp(ctx context.Context) []fault.Warning {
	timeout := record.LastWriteTimeout + time.Duration(len(r.created))*time.Second
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), timeout)
	defer cancel()

	var undeleted []string
	for _, want := range slices.Backward(r.created) {
		err := r.Access.Cluster.Delete(ctx, want.Type, want.ID.Namespace, want.ID.Name, want.Object.GetUID())
		if err != nil && !cluster.IsGone(err) {
			undeleted = append(undeleted, fmt.Sprintf(" %s   %s", want.ID, r.Access.ServerText(want.ID, err)))
		}
	}
	if len(undeleted) == 0 {
		return nil
	}

	title := fmt.Sprintf("Objects of the tests of component %s could not be deleted", r.Record.Identity(r.Access))
	return []fault.Warning{{Title: title, Lines: undeleted}}
}
