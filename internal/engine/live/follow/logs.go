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

// start follows the containers that have started since the last snapshot.
func (l *logs) start(ctx context.Context, now *Snapshot) {
	for _, o := range now.Objects() {
		if !o.Item.Hook || !now.Record.HookRun.AwaitsHook(o.Key) || now.Result != Running {
			continue
		}
		for _, pod := range o.Pods {
			for _, container := range diagnosis.StartedContainers(pod.live) {
				run := fmt.Sprint(pod.live.UID, container.Name, container.RestartCount)
				if !l.followed[run] {
					l.followed[run] = true
					l.readers.Go(func() { l.read(ctx, now, pod, container.Name) })
				}
			}
		}
	}
}

func (l *logs) read(ctx context.Context, now *Snapshot, pod Pod, container string) {
	send := func(text string) {
		select {
		case l.lines <- LogLine{Pod: pod.Name, Container: container, Text: text}:
		case <-ctx.Done():
		}
	}
	// The watches may not have seen the newest Secrets yet.
	live, err := health.ReadLive(ctx, now.access, now.Record, now.Record.Owner())
	if err == nil {
		NoteSecrets(now.access, now.Record, live)
		err = diagnosis.ReadLog(ctx, now.access, pod.live, container, true, send)
	}
	if err != nil {
		send("(the log cannot be read: " + now.access.Clean(err.Error()) + ")")
	}
}

// lastLines is how long the end of a watch waits for logs.
const lastLines = 2 * time.Second

// drain passes on the remaining lines.
func (l *logs) drain(logged func(LogLine)) {
	done := make(chan struct{})
	over := time.After(lastLines)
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
