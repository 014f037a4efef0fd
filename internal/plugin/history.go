package plugin

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// revision is one line of a history.
type revision struct {
	Revision       int64     `json:"revision"`
	Time           time.Time `json:"time"`
	Result         string    `json:"result"`
	Source         string    `json:"source"`
	SourceRevision string    `json:"sourceRevision,omitempty"`
	SourceDigest   string    `json:"sourceDigest,omitempty"`
	Chart          string    `json:"chart,omitempty"`
	AppVersion     string    `json:"appVersion,omitempty"`
	Changes        string    `json:"changes"`
	Cause          string    `json:"cause,omitempty"`
}

// loadRecord reads the record of a component, which is the Secret that describes its applies. It fails if
// there is none.
func (p *Plugin) loadRecord(ctx context.Context, name string) (*record.Record, error) {
	return follow.Load(ctx, p.Access, component.Identity{Namespace: p.Namespace, Name: name})
}

// History prints the last applies of a component, including one that has no result yet.
func (p *Plugin) History(ctx context.Context, name string) error {
	rec, err := p.loadRecord(ctx, name)
	if err != nil {
		return err
	}
	p.noteKilled(ctx, rec)

	entries := rec.History
	if rec.Phase == record.Processing || len(entries) == 0 {
		// An apply adds its entry only at its end, and the records of early versions of the provider have no history.
		// So add an entry for the current revision, with the record's present status.
		entries = rec.HistoryWith(rec.Reason, rec.Updated)
	}

	all := make([]revision, len(entries))
	rows := [][]string{{"REVISION", "TIME", "RESULT", "SOURCE", "VERSION", "APP VERSION", "CHANGES"}}
	for i, e := range entries {
		all[i] = revision{
			Revision:       e.Revision,
			Time:           e.Time.Truncate(time.Second),
			Result:         e.Result,
			Source:         e.Artifact.URL,
			SourceRevision: e.Artifact.Revision,
			SourceDigest:   e.Artifact.Digest,
			Chart:          e.ChartName,
			AppVersion:     e.AppVersion,
			Changes:        e.Summary,
			Cause:          e.Cause,
		}
		rows = append(rows, []string{fmt.Sprint(e.Revision), e.Time.Format(time.RFC3339), e.Result, e.Artifact.URL,
			chartOf(e.ChartName, e.Artifact.Revision), e.AppVersion, e.Summary})
	}
	if p.JSON {
		return p.printJSON(all, "  ")
	}

	// Only a failed apply has a cause, so most tables need no such column.
	if slices.ContainsFunc(entries, func(e record.Entry) bool { return e.Cause != "" }) {
		rows[0] = append(rows[0], "CAUSE")
		for i, e := range entries {
			rows[i+1] = append(rows[i+1], e.Cause)
		}
	}
	return p.printTable(rows)
}
