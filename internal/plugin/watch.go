package plugin

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// watch shows the progress of a rollout, and returns its last snapshot.
func (p *Plugin) watch(
	ctx context.Context, access *session.Access, rec *record.Record, timeout time.Duration,
) (*follow.Snapshot, error) {
	switch {
	case p.JSON:
		return follow.Watch(ctx, access, rec, timeout, p.asJSON())
	case follow.AccessFor(access, rec).HidesLogs() && len(rec.HookRun.Pending) > 0:
		// A watch usually shows the logs of unfinished hooks, so say why they are missing. This sentence would break an
		// output in JSON, which is why the case above comes first.
		p.print(hiddenLogs)
	}

	if p.Size == nil {
		// The output cannot be redrawn, as in a pipe or the log of a CI job.
		return follow.Watch(ctx, access, rec, timeout, p.asLines())
	}

	s := &screen{Plugin: p}
	last, err := follow.Watch(ctx, access, rec, timeout, follow.Observer{Changed: s.show, Logged: s.log})
	if err == nil {
		s.draw(nil) // Erase the progress, because Status prints the result in its place.
	}
	return last, err
}

// asLines returns an observer that prints a line for each change, and each line of a log.
func (p *Plugin) asLines() follow.Observer {
	var narrator follow.Narrator
	return follow.Observer{
		Changed: func(now *follow.Snapshot) { p.print(narrator.Lines(now)...) },
		Logged:  func(line follow.LogLine) { p.print(line.String()) },
	}
}

// asJSON returns an observer that prints a line of JSON for each new state, and for each line of a log.
// It omits the final state, which Status prints with its diagnosis.
func (p *Plugin) asJSON() follow.Observer {
	var before status
	// If the output fails, Status notices that when it prints the result.
	return follow.Observer{
		Changed: func(now *follow.Snapshot) {
			current := statusOf(now, nil)
			if !now.Result.IsFinal() && !reflect.DeepEqual(current, before) {
				_ = p.printJSON(current, "")
				before = current
			}
		},
		Logged: func(line follow.LogLine) {
			_ = p.printJSON(map[string]string{"pod": line.Pod, "container": line.Container, "log": line.Text}, "")
		},
	}
}

// screen keeps a frame with the progress at the end of a terminal. Logs scroll away above it.
type screen struct {
	*Plugin
	frame []string
}

// show draws the progress of a snapshot, cut to the size of the terminal.
func (s *screen) show(now *follow.Snapshot) {
	columns, rows := s.Size()
	frame := progressOf(now)
	// The cursor cannot return to a line that has scrolled away, so the frame must be lower than the terminal.
	if room := max(rows-2, 1); len(frame) > room {
		frame = append(frame[:room-1], fmt.Sprintf("  and %d more lines", len(frame)-room+1))
	}

	for i, line := range frame {
		// draw erases by lines, so no line may wrap.
		runes := []rune(s.oneLine(line))
		frame[i] = string(runes)
		if len(runes) >= columns {
			frame[i] = string(runes[:max(columns-2, 0)]) + "…"
		}
	}

	if !slices.Equal(frame, s.frame) {
		s.draw(frame)
	}
}

// log prints a line of a log above the frame.
func (s *screen) log(line follow.LogLine) {
	frame := s.frame
	s.draw(nil)
	s.print(line.String())
	s.draw(frame)
}

// draw replaces the frame. With nil, it only erases it.
func (s *screen) draw(frame []string) {
	var text strings.Builder
	if len(s.frame) > 0 {
		// Move the cursor up to the first line of the former frame, and erase all that follows.
		fmt.Fprintf(&text, "\x1b[%dF\x1b[J", len(s.frame))
	}
	for _, line := range frame {
		text.WriteString(line + "\n")
	}

	_, _ = s.Out.Write([]byte(text.String()))
	s.frame = frame
}

// progressOf returns a bar for each group, such as a wave, and below it the objects and pods that are in progress.
func progressOf(now *follow.Snapshot) []string {
	lines := []string{now.Headline()}
	for _, group := range now.Groups {
		lines = append(lines, fmt.Sprintf("%s %d/%d  %s", bar(group), group.Done(), len(group.Objects), group.Heading()))
		for _, o := range group.Objects {
			if o.Done || o.Scheduled {
				continue // It is finished, or the apply has not written it yet.
			}
			lines = append(lines, fmt.Sprintf("  %s %s   %s", markOf(o), o.Key, o.Status()))
			for _, pod := range o.Pods {
				lines = append(lines, fmt.Sprintf("      pod %s   %s", pod.Name, pod.State))
			}
		}
	}
	return lines
}

const barWidth = 24

// bar returns a progress bar for the objects of a group. No group is empty.
func bar(group follow.Group) string {
	full := barWidth * group.Done() / len(group.Objects)
	return strings.Repeat("█", full) + strings.Repeat("░", barWidth-full)
}
