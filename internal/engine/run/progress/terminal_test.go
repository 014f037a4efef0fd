package progress

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// scene is a run with a terminal, on the fake clock of package synctest.
type scene struct {
	*testing.T
	began    time.Time
	terminal *Terminal
	secrets  *redact.Redactor

	mu    sync.Mutex
	lines []string
	// Until these times, the terminal blocks, or belongs to another job.
	blocked, background time.Duration
}

func (s *scene) writeLine(line string) error {
	if time.Since(s.began) < s.background {
		return errors.New("in the background")
	}
	time.Sleep(s.blocked - time.Since(s.began))
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lines = append(s.lines, fmt.Sprintf("%s %s", time.Since(s.began), line))
	return nil
}

func (s *scene) sink(component string) Sink {
	return NewSink(component, s.secrets.Clean).WithTerminal(s.terminal)
}

// at emits an event of the component "web" at a second of the run.
func (s *scene) at(second time.Duration, e Event) {
	time.Sleep(second*time.Second - time.Since(s.began))
	s.sink("web").Emit(s.Context(), e)
	if now := time.Since(s.began); now != second*time.Second {
		s.Errorf("the terminal has delayed the run until %s", now)
	}
}

var terminalCases = map[string]struct {
	run  func(*scene)
	want []string
}{
	"short waits are silent": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(14, WaveReady(Wave{}, 0))
		s.at(14, Pending("b"))
		s.at(28, Finished("Ready", 1, 1, 0))
	}, nil},
	"a long wait shows its latest status once": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(12, Pending("b"))
		s.at(40, Pending("b"))
	}, []string{"15s component web: b"}},
	"lines are ten seconds apart": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(16, Pending("b"))
		s.at(17, Pending("c"))
		s.at(41, Pending("d"))
	}, []string{"15s component web: a", "25s component web: c", "41s component web: d"}},
	"a change that is undone is no news": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(16, Pending("b"))
		s.at(17, Pending("a"))
	}, []string{"15s component web: a"}},
	"the next wait begins silently": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(30, WaveReady(Wave{}, 0))
		s.at(31, Pending("a"))
	}, []string{"15s component web: a", "46s component web: a"}},
	"lines for the log do not end a wait": {func(s *scene) {
		s.at(0, Pending("a"))
		s.at(5, PodDeleted("pod", "set"))
		s.at(10, Unready(Wave{}, []string{"b"}))
	}, []string{"15s component web: a"}},
	"a wait ends with its context": {func(s *scene) {
		ctx, cancel := context.WithTimeout(s.Context(), 14*time.Second)
		defer cancel()
		s.sink("web").Emit(ctx, Waiting("for a"))
		s.at(20, Waiting("for b"))
	}, []string{"35s component web: waiting for b"}},
	"each component has its own pace": {func(s *scene) {
		s.sink("edge:web").Emit(s.Context(), Pending("a"))
		s.at(1, Pending("b"))
	}, []string{"15s component edge:web: a", "16s component web: b"}},
	"a terminal that blocks delays nothing, and gets no backlog": {func(s *scene) {
		s.blocked = time.Minute
		s.at(0, Pending("a"))
		s.at(20, Pending("b"))
		s.at(40, Pending("c"))
	}, []string{"1m0s component web: a", "1m10s component web: c"}},
	"a job that returns to the foreground shows its wait": {func(s *scene) {
		s.background = 30 * time.Second
		s.at(0, Pending("a"))
	}, []string{"35s component web: a"}},
	"secrets and control characters are removed": {func(s *scene) {
		s.at(0, Pending("\x1b]0;title\x07\x1b[2Jlogin\r\nwith\tcorrect-\x00horse-9\u202e"))
	}, []string{"15s component web: login with " + redact.Redacted}},
	"a line is shortened after it is masked": {func(s *scene) {
		s.at(0, Pending("%s correct-horse-9", strings.Repeat("x", 280)))
	}, []string{"15s component web: " + strings.Repeat("x", 280) + " " + redact.Redacted[:4] + " …"}},
}

func TestTerminal(t *testing.T) {
	for name, c := range terminalCases {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := &scene{T: t, began: time.Now(), secrets: redact.New()}
				s.secrets.Add([]any{"correct-horse-9"})
				s.terminal = NewTerminal(s.writeLine)
				c.run(s)
				time.Sleep(time.Hour)
				s.mu.Lock()
				defer s.mu.Unlock()
				if diff := cmp.Diff(c.want, s.lines); diff != "" {
					t.Error(diff)
				}
			})
		})
	}
}
