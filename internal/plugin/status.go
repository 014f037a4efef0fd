package plugin

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// StatusOptions say how [Plugin.Status] looks at a component.
type StatusOptions struct {
	// Watch follows the rollout until it has a result, or until Timeout if that is not zero.
	Watch   bool
	Timeout time.Duration
	// Logs shows logs even if they cannot be masked.
	Logs bool
}

// Status prints the objects of a component, and why they are not ready. It returns [ErrNotReady] unless the
// component is ready or has been deleted.
func (p *Plugin) Status(ctx context.Context, name string, options StatusOptions) error {
	rec, err := p.loadRecord(ctx, name)
	if err != nil {
		return err
	}

	access := p.Access
	if !options.Logs {
		// Hide the logs of a component with secret inputs, because only an apply knows those and can mask them.
		access = access.With(func(o *session.Options) { o.Logs = session.LogsIfMaskable })
	}

	var last *follow.Snapshot
	if options.Watch {
		last, err = p.watch(ctx, access, rec, options.Timeout)
	} else {
		last, err = follow.Read(ctx, access, rec)
	}
	if err != nil {
		return err
	}

	diagnosis := last.Diagnosis(ctx)
	if len(diagnosis) > 0 && last.HidesLogs() {
		diagnosis = append(diagnosis, "", " "+hiddenLogs)
	}

	switch {
	case p.JSON && options.Watch:
		// A watch prints one JSON object on each line, and so does its result.
		err = p.printJSON(statusOf(last, diagnosis), "")
	case p.JSON:
		err = p.printJSON(statusOf(last, diagnosis), "  ")
	case options.Watch && p.Size == nil:
		// Without a terminal, the watch has printed a line for each change, so the tree would repeat them.
		p.print(resultLines(last, diagnosis)...)
	default:
		p.print(slices.Concat(p.tree(last), resultLines(last, diagnosis))...)
	}

	succeeded := last.Result == follow.Ready || last.Result == follow.Deleted
	if err == nil && !succeeded {
		return ErrNotReady
	}
	return err
}

const hiddenLogs = "Logs are hidden, because only an apply can mask the secret inputs or lookups of the component. To show them anyway, add --logs."

// resultLines returns the lines that explain the result.
func resultLines(s *follow.Snapshot, diagnosis []string) []string {
	history := s.Record.History
	rolledBack := len(history) > 0 && history[len(history)-1].Result == record.ReasonRolledBack

	var lines []string
	if s.Cause != "" {
		// The snapshot says what has become of the run, such as that it has stopped without a result.
		lines = append(lines, "", s.Cause)
	} else if s.Result != follow.Running && rolledBack {
		// After a rollback, all objects can be ready, so they would not show the failure. But while a new apply runs,
		// the last entry of the history is about the previous one.
		lines = append(lines, "", "The last apply was rolled back to this revision.")
	}
	// The record says why that apply has failed. This only adds to one of the two sentences above.
	if cause := s.Record.LastCause(); cause != "" && len(lines) > 0 {
		lines = append(lines, "Cause: "+cause)
	}

	lines = append(lines, s.RejectionLines()...)
	if len(diagnosis) > 0 {
		lines = slices.Concat(lines, []string{"", "Not ready:"}, diagnosis)
	}
	return lines
}

// tree returns a headline, and below it the groups of a snapshot, such as waves and hooks, with their objects.
func (p *Plugin) tree(s *follow.Snapshot) []string {
	lines := []string{s.Headline()}
	// Add the health of the objects, unless the headline already says "Failed", or ends with the same word.
	health := string(s.Report.Health)
	if s.Result != follow.Failed && !strings.HasSuffix(lines[0], health) {
		lines[0] += ", " + health
	}

	width := 0
	for _, o := range s.Objects() {
		width = max(width, len(o.Key))
	}

	for i, group := range s.Groups {
		branch, trunk := branches(i, len(s.Groups))
		lines = append(lines,
			fmt.Sprintf("%s%s: %d of %d done", branch, group.Heading(), group.Done(), len(group.Objects)))
		for j, o := range group.Objects {
			twig, _ := branches(j, len(group.Objects))
			lines = append(lines,
				fmt.Sprintf("%s%s%s %-*s   %s", trunk, twig, markOf(o), width, o.Key, p.oneLine(o.Status())))
		}
	}
	return lines
}

// branches returns what precedes a node of a tree, and what precedes its children.
func branches(i, count int) (node, children string) {
	if i == count-1 {
		return "└─ ", "   "
	}
	return "├─ ", "│  "
}

// markOf returns the symbol for an object: it is done, has failed, is not written yet, or is in progress.
func markOf(o follow.Object) string {
	switch {
	case o.Done:
		return "✓"
	case o.State == "Failed", o.State == follow.StateRejected:
		return "✗"
	case o.Scheduled:
		return "·"
	}
	return "…"
}

// status is a snapshot in JSON.
type status struct {
	summary
	Result    follow.Result `json:"result"`
	Cause     string        `json:"cause,omitempty"`
	Groups    []groupStatus `json:"groups"`
	Diagnosis string        `json:"diagnosis,omitempty"`
	// Failure is the first object that has failed in the last apply, with its reason.
	Failure string `json:"failure,omitempty"`
	// Rejections are the answers of the API server, by object.
	Rejections map[string]string `json:"rejections,omitempty"`
}

type groupStatus struct {
	Title   string         `json:"title"`
	Objects []objectStatus `json:"objects"`
}

type objectStatus struct {
	ID      string `json:"id"`
	State   string `json:"state"`
	Message string `json:"message,omitempty"`
	Done    bool   `json:"done"`
	// Pods are the states of the pods by name. Only a watch reads them.
	Pods map[string]string `json:"pods,omitempty"`
}

// statusOf returns what -o json prints of a snapshot.
func statusOf(s *follow.Snapshot, diagnosis []string) status {
	all := status{
		summary:    summaryOf(s.Record, s.Report),
		Result:     s.Result,
		Cause:      s.Cause,
		Groups:     []groupStatus{},
		Diagnosis:  strings.Join(diagnosis, "\n"),
		Failure:    s.Record.LastCause(),
		Rejections: s.Rejections(),
	}

	for _, group := range s.Groups {
		objects := make([]objectStatus, len(group.Objects))
		for i, o := range group.Objects {
			objects[i] = objectStatus{
				ID:      o.Key,
				State:   o.State,
				Message: o.Message,
				Done:    o.Done,
				Pods:    map[string]string{},
			}
			for _, pod := range o.Pods {
				objects[i].Pods[pod.Name] = pod.State
			}
		}
		all.Groups = append(all.Groups, groupStatus{Title: group.Title, Objects: objects})
	}
	return all
}
