package plugin

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

const indiscreet = "pw S3cr3t-Zq9\x1b[2J\u009b2J\u202e\tx"

func offline() (*Plugin, *strings.Builder) {
	var out strings.Builder
	p := &Plugin{Access: session.New(session.Options{}), Out: &out}
	p.Access.Secrets.Add("S3cr3t-Zq9")
	return p, &out
}

func rolling(pods ...follow.Pod) *follow.Snapshot {
	return &follow.Snapshot{Record: &record.Record{Revision: 2}, Report: &health.Report{Component: "a/web", Status: "Processing"},
		Groups: []follow.Group{{
			Title: "wave 1 of 1", Objects: []follow.Object{{Done: true},
				{ObjectReport: health.ObjectReport{Key: "Job", State: "InProgress", Message: indiscreet}, Pods: pods}},
		}}}
}

func TestEveryOutputIsClean(t *testing.T) {
	for name, write := range map[string]func(*Plugin) error{
		"tree":  func(p *Plugin) error { p.print(p.tree(rolling())...); return nil },
		"table": func(p *Plugin) error { return p.printTable([][]string{{indiscreet}}) },
		"JSON":  func(p *Plugin) error { return p.printJSON(map[string][]string{"\x1b[2Jkey": {indiscreet}}, "") },
		"frame": func(p *Plugin) error {
			p.Size = func() (int, int) { return 80, 24 }
			(&screen{Plugin: p}).show(rolling())
			return nil
		},
	} {
		p, out := offline()
		if err := write(p); err != nil || !strings.Contains(out.String(), "pw (sensitive)") ||
			strings.ContainsAny(out.String(), "\x1b\u009b\u202e\t") || strings.Contains(out.String(), "2J") {
			t.Errorf("%s: %q, %v", name, out, err)
		}
	}
}

func TestFramesFitTheTerminal(t *testing.T) {
	p, out := offline()
	p.Size = func() (int, int) { return 34, 6 }
	s := &screen{Plugin: p}
	s.show(rolling(follow.Pod{Name: "a"}, follow.Pod{Name: "b"}))
	s.log(follow.LogLine{Pod: "a", Container: "c", Text: "done"})
	const frame = "a/web, revision 2: Processing\n████████████░░░░░░░░░░░░ 1/2  wa…\n  … Job   InProgress: pw (sensit…\n  and 2 more lines\n"
	if diff := cmp.Diff(frame+"\x1b[4F\x1b[Ja/c | done\n"+frame, out.String()); diff != "" {
		t.Error(diff)
	}
}
