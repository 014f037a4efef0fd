package follow

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
)

// LogLine is a masked line in the log of a container.
type LogLine struct{ Pod, Container, Text string }

func (l LogLine) String() string { return fmt.Sprintf("%s/%s | %s", l.Pod, l.Container, l.Text) }

// logs follows the containers of running hooks.
type logs struct {
	lines chan LogLine
	// followed are the runs of containers whose log is or was read.
	followed map[string]bool
	readers  sync.WaitGroup
}

func newLogs() *logs {
	return &logs{lines: make(chan LogLine), followed: map[string]bool{}}
}

// start follows the containers of Helm hooks that have started since the last snapshot.
func (l *logs) start(ctx context.Context, now *Snapshot) {
	for _, o := range now.Objects() {
		// Only the hooks that a running apply still waits for count. The others have ended, perhaps long ago.
		if !o.Item.Hook || !now.Record.HookRun.AwaitsHook(o.Key) || now.Result != Running {
			continue
		}

		for _, pod := range o.Pods {
			for _, container := range diagnosis.StartedContainers(pod.live) {
				// Each restart of a container begins a new log.
				run := fmt.Sprint(pod.live.UID, container.Name, container.RestartCount)
				if !l.followed[run] {
					l.followed[run] = true
					l.readers.Go(func() { l.read(ctx, now, pod, container.Name) })
				}
			}
		}
	}
}

// read sends the masked lines of a container's log to l.lines, until the container or the context ends. An error
// becomes a line, too.
func (l *logs) read(ctx context.Context, now *Snapshot, pod Pod, container string) {
	send := func(text string) {
		select {
		case l.lines <- LogLine{Pod: pod.Name, Container: container, Text: text}:
		case <-ctx.Done():
		}
	}

	// The log may quote a Secret that the watches have not seen yet, so read the objects again first.
	live, err := health.ReadLive(ctx, now.access, now.Record, now.Record.Owner())
	if err == nil {
		NoteSecrets(now.access, now.Record, live)
		err = diagnosis.ReadLog(ctx, now.access, pod.live, container, true, send)
	}
	if err != nil {
		send("(the log cannot be read: " + now.access.Clean(err.Error()) + ")")
	}
}

// drainTime is how long the end of a watch waits for the last lines of logs.
const drainTime = 2 * time.Second

// drain passes on the remaining lines, until all logs have ended or the time is over.
func (l *logs) drain(logged func(LogLine)) {
	done := make(chan struct{})
	over := time.After(drainTime)
	go func() {
		l.readers.Wait()
		close(done)
	}()

	for {
		select {
		case line := <-l.lines:
			logged(line)
		case <-done:
			return
		case <-over:
			return
		}
	}
}
