package record

import (
	"slices"
	"time"
)

// Entry is the result of one apply.
type Entry struct {
	Revision   int64     `json:"revision"`
	Time       time.Time `json:"time"`
	Artifact   Artifact  `json:"artifact"`
	ChartName  string    `json:"chartName,omitempty"`
	AppVersion string    `json:"appVersion,omitempty"`
	// Result is a reason of the record, such as "Ready", "ApplyFailed" or "RolledBack".
	Result string `json:"result"`
	// Summary counts what the apply was to do.
	Summary string `json:"summary,omitempty"`
}

// historyLength is the number of entries that a record keeps.
const historyLength = 10

// HistoryWith returns the history with an entry for the current revision. An apply that only repeats
// the revision and the result of the one before adds nothing, so that repaired drift displaces no entry.
func (r *Record) HistoryWith(result string, at time.Time) []Entry {
	if n := len(r.History); n > 0 && r.History[n-1].Revision == r.Revision && r.History[n-1].Result == result {
		return r.History
	}
	kept := r.History[max(0, len(r.History)+1-historyLength):]
	return append(slices.Clone(kept), Entry{
		Revision: r.Revision, Time: at.UTC(), Artifact: r.Artifact, ChartName: r.ChartName, AppVersion: r.ChartInfo.AppVersion, Result: result, Summary: r.Summary,
	})
}
