package notice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

func TestFailedApply(t *testing.T) {
	const (
		failed     = "An apply of component shop/web had failed before this run"
		unfinished = "An apply of component shop/web had not finished before this run"
		crash      = "Deployment web: CrashLoopBackOff"
		cause      = " Cause: " + crash
		killed     = " It was killed, or it is still running."
		rolledBack = " The provider has rolled back its changes."
		waits      = " No object changes, so this apply only waits again."
	)
	recordOf := func(phase record.Phase, reason, lastResult, lastCause string) *record.Record {
		return &record.Record{Phase: phase, Reason: reason, History: []record.Entry{{Result: lastResult, Cause: lastCause}}}
	}
	crashed := recordOf(record.Error, "ApplyFailed", "ApplyFailed", crash)

	for name, c := range map[string]struct {
		record *record.Record
		vary   func(*component.Component)
		want   []string
	}{
		"a failure has its cause": {record: crashed, want: []string{failed, cause, waits}},
		"an apply without a wait does not wait again": {
			record: crashed,
			vary:   func(c *component.Component) { c.Wait = component.WaitApplied },
			want:   []string{failed, cause},
		},
		"render_at_apply may still change objects, and an older record has no cause": {
			record: recordOf(record.Error, "ApplyFailed", "ApplyFailed", ""),
			vary:   func(c *component.Component) { c.RenderAtApply = true },
			want:   []string{failed, " Its cause was not recorded."},
		},
		"a killed apply does not get the cause of an earlier one": {
			record: recordOf(record.Processing, record.ReasonApplying, "ApplyFailed", crash),
			want:   []string{unfinished, killed, waits},
		},
		"an apply is killed while it waits for dependencies": {
			record: recordOf(record.Pending, "Dependencies", "Ready", ""),
			want:   []string{unfinished, killed, waits},
		},
		"a create has waited for them in vain": {
			record: recordOf(record.Pending, "Dependencies", "Dependencies", "Dependencies are not ready"),
			want:   []string{failed, " Cause: Dependencies are not ready", waits},
		},
		"a rollback has succeeded": {
			record: recordOf(record.Ready, "Ready", record.ReasonRolledBack, crash),
			want:   []string{failed, cause, rolledBack},
		},
		"a rollback has failed, too": {
			record: recordOf(record.Error, record.ReasonRollingBack, record.ReasonRolledBack, crash),
			want:   []string{failed, cause, waits},
		},
		"not after a success":    {record: recordOf(record.Ready, "Ready", "Ready", "")},
		"not without a history":  {record: &record.Record{Phase: record.Ready, Reason: "Ready"}},
		"not after a suspension": {record: recordOf(record.Pending, record.StatusSuspended, "ApplyFailed", crash)},
		"not after a destroy":    {record: recordOf(record.Deleting, record.ReasonDeleting, record.ReasonRolledBack, crash)},
	} {
		t.Run(name, func(t *testing.T) {
			p := preview.Preview{Component: component.Component{Namespace: "shop", Name: "web"}}
			p.Baseline.Record = c.record
			if c.vary != nil {
				c.vary(&p.Component)
			}

			var got []string
			for _, warning := range Warnings("shop/web", FailedApply(p)) {
				got = append(got, warning.Title)
				got = append(got, warning.Lines...)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}
