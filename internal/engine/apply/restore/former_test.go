package restore

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhenARollbackTriesAnObjectAgain(t *testing.T) {
	for name, c := range map[string]struct {
		err, interruption     error
		waitsAreOver, overdue bool
		want                  string
	}{
		"a webhook is down for a moment":       {err: testinput.ErrWebhookDown, want: "now"},
		"it is still down at the deadline":     {err: testinput.ErrWebhookDown, overdue: true, want: "in the next apply"},
		"it is down when Ctrl-C ends the run":  {err: testinput.ErrWebhookDown, interruption: context.Canceled, want: "in the next apply"},
		"a webhook denies the former content":  {err: testinput.ErrDenied, want: "never"},
		"Ctrl-C has ended the request":         {err: context.Canceled, interruption: context.Canceled, want: "in the next apply"},
		"Ctrl-C has ended a wait for its pods": {err: errors.New("still terminating"), waitsAreOver: true, want: "in the next apply"},
	} {
		r := offlineRollback()
		r.isWaitLimitOver = func() bool { return c.waitsAreOver }
		if c.overdue {
			r.Budget = retry.Start(r.Access, r.Sink, -time.Second)
		}
		ctx := testinput.Context(t, c.interruption)

		got := "now"
		if !r.mayYetBeRestored(ctx, &formerObject{err: c.err}) {
			got = "never"
		} else if r.givesUp(ctx, c.err) {
			got = "in the next apply"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestARollbackThatSendsNoRequest(t *testing.T) {
	if err := offlineRollback().restoreUntilDeadline(t.Context(), nil); err != nil {
		t.Errorf("with nothing left to restore: %v", err)
	}

	err := offlineRollback().restoreUntilDeadline(testinput.Context(t, context.Canceled), []*formerObject{restoredObject(web)})
	if want := web + ": context canceled"; fmt.Sprint(err) != want {
		t.Errorf("after its time has ended: got %v, want %q", err, want)
	}

	unadopted := &formerObject{}
	if err := offlineRollback().restore(t.Context(), unadopted, nil); err != nil || unadopted.live != nil {
		t.Errorf("for an object that the update has not adopted yet: %v", err)
	}
}

func TestAFailureNamesItsObjectOnce(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		want string
	}{
		"the error names no object":   {errors.New("denied"), web + ": denied"},
		"it names the same object":    {&fault.ObjectError{ID: testinput.ID(web), Err: errors.New("denied")}, web + ": denied"},
		"it names one that is needed": {&fault.ObjectError{ID: testinput.ID(db), Err: errors.New("denied")}, web + ": " + db + ": denied."},
	} {
		if got := failureOf(session.New(session.Options{}), testinput.ID(web), c.err); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhichObjectsAreRestoredInPlace(t *testing.T) {
	for name, c := range map[string]struct {
		live string
		want bool
	}{
		"one that the update has changed":    {"spec: {replicas: 2}", true},
		"none that the update has recreated": {testinput.Replaced, false},
		"none that is being deleted":         {testinput.Terminating, false},
	} {
		if got := hasSurvived(testinput.Object(web), testinput.Object(web, c.live)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichObjectsCountAsRestored(t *testing.T) {
	for name, c := range map[string]struct {
		attempt       int
		err           error
		changed, want bool
	}{
		"one that the rollback has written":      {attempt: 1, changed: true, want: true},
		"none that the update has never reached": {attempt: 1},
		"one whose write has lost its answer":    {attempt: 2, want: true},
		"none whose writes all end in conflicts": {attempt: 2, err: testinput.ErrConflict},
	} {
		var o formerObject
		o.noteAttempt(c.attempt, Result{Live: testinput.Object(web), Changed: c.changed}, c.err)
		if got := o.live != nil; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhatARollbackMustNotRunAgain(t *testing.T) {
	const pod = "Pod/shop/migrate"
	for name, c := range map[string]struct {
		former *unstructured.Unstructured
		want   bool
	}{
		"a Job":                                {testinput.Object("Job.batch/shop/migrate"), true},
		"a Pod that runs once":                 {testinput.Object(pod, "spec: {restartPolicy: Never}"), true},
		"no Pod that always restarts":          {testinput.Object(pod, "spec: {restartPolicy: Always}"), false},
		"none with the default policy":         {testinput.Object(pod), false},
		"no custom resource with such a field": {testinput.Object(database, "spec: {restartPolicy: Never}"), false},
	} {
		if got := runsToEnd(c.former); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
