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
	// Cause says in one line why the apply has failed. It is empty before format 14.
	Cause string `json:"cause,omitempty"`
}

// historyLength is the number of entries that a record keeps.
const historyLength = 10

// HistoryWith returns the history with an entry for the current revision. An apply that only repeats
// the revision and the result of the one before adds nothing, so that repaired drift displaces no entry.
func (r *Record) HistoryWith(result string, at time.Time) []Entry {
	return r.HistoryWithCause(result, "", at)
}

// HistoryWithCause is [Record.HistoryWith] for a failed apply. A failure for another cause gets its own entry.
func (r *Record) HistoryWithCause(result, cause string, at time.Time) []Entry {
	last := r.lastEntry()
	repeatsLast := last.Revision == r.Revision && last.Result == result && last.Cause == cause
	if repeatsLast {
		return r.History
	}

	// A full history drops its oldest entry to make room.
	recent := r.History[max(0, len(r.History)+1-historyLength):]
	return append(slices.Clone(recent), Entry{
		Revision:   r.Revision,
		Time:       at.UTC(),
		Artifact:   r.Artifact,
		ChartName:  r.ChartName,
		AppVersion: r.ChartInfo.AppVersion,
		Result:     result,
		Summary:    r.Summary,
		Cause:      cause,
	})
}

// LastCause returns why the last apply has failed, also after its rollback. It is empty once another operation
// has begun.
func (r *Record) LastCause() string {
	last := r.lastEntry()
	// A complete rollback restores the phase and the reason from before the apply, so only the history tells of it.
	// Any phase other than these two is that of a later operation.
	isRolledBack := last.Result == ReasonRolledBack && (r.Phase == Ready || r.Phase == Error)
	// After any other failure, the record keeps its reason until the next operation sets one, such as "Applying".
	isStillFailed := last.Result == r.Reason
	if isRolledBack || isStillFailed {
		return last.Cause
	}
	return ""
}

// lastEntry returns the newest entry of the history; the zero value if there is none.
func (r *Record) lastEntry() Entry {
	if len(r.History) == 0 {
		return Entry{}
	}
	return r.History[len(r.History)-1]
}
