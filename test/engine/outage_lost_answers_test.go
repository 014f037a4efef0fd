package engine_test

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// loseFirstAnswers drops the answer to each write after it took effect. A repetition of the write gets its answer.
func (r *rig) loseFirstAnswers() {
	var seen sync.Map
	var hasLost atomic.Bool
	r.Cleanup(func() {
		if !hasLost.Load() {
			r.Error("no answer was lost")
		}
	})
	w := r.wire
	w.mu.Lock()
	defer w.mu.Unlock()
	w.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		if req.Method == http.MethodGet {
			return resp, nil
		}
		body, err := req.GetBody()
		if err != nil {
			return nil, err
		}
		sent, _ := io.ReadAll(body)
		if _, isRepeated := seen.LoadOrStore(req.Method+req.URL.RequestURI()+string(sent), true); isRepeated {
			return resp, nil
		}
		hasLost.Store(true)
		_ = resp.Body.Close()
		return nil, syscall.ECONNRESET
	}
}

// The client repeats a write whose answer is lost, and then meets the effect of its own first attempt.
func TestTakeoverUpdateAndDestroyWithLostAnswers(t *testing.T) {
	migrate := hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", releasedMaps("stays", "leaves")+migrate)
	s.must(s.upgrade())
	s.loseFirstAnswers()

	s.importIt()
	s.compare("", s.takeOver())
	s.wantError(s.helm("status", s.component.Name), "not found")

	s.template(releasedMaps("stays", "added") + migrate)
	s.compare("migrate added", s.createdDuring(func() { s.mustApply() }))
	s.must(s.destroy())
	for _, name := range []string{"stays", "leaves", "added"} {
		if s.live("ConfigMap/"+name) != nil {
			t.Errorf("the ConfigMap %s is left", name)
		}
	}
}

func TestRollbackWithLostAnswers(t *testing.T) {
	t.Parallel()
	const settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {%s}}"
	r := newRig(t)
	s := r.story("c", fmt.Sprintf(settings, "a: old"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	r.loseFirstAnswers()

	s.write(fmt.Sprintf(settings, "a: new, b: added") + withFailingPods(hookJob("verify", "post-upgrade", "")))
	_, err := s.apply()
	r.wantError(err, "was rolled back", "ConfigMap/NAMESPACE/settings")
	r.compare(map[string]any{"a": "old"}, r.mustLive("ConfigMap/settings").Object["data"])
}

func TestStartWithLostAnswers(t *testing.T) {
	t.Parallel()
	s := newSuccession(t)
	s.write(scaledDatabase("1Gi"))
	s.switchTo(component.StatusStopped)
	s.loseFirstAnswers()
	s.component.Stopped = false
	s.mustApply()
	s.wantFields(map[string]any{scaledSet + " spec.replicas": int64(2)})
}

// An error would taint a complete component, so that the next apply replaces it.
func TestCreateThatIsInterruptedInItsLastWriteSucceeds(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	r.wire.mu.Lock()
	r.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		savesRecord := req.Method == http.MethodPut && strings.HasSuffix(req.URL.Path, "/secrets/component.c")
		if !savesRecord || ctx.Err() != nil {
			return resp, nil //nolint:nilerr // After the interruption, requests pass unchanged.
		}
		body, err := req.GetBody()
		if err != nil {
			return nil, err
		}
		sent, err := io.ReadAll(body)
		if err != nil {
			return nil, err
		}
		if !strings.Contains(string(sent), `/phase":"Ready"`) {
			return resp, nil
		}
		interrupt()
		_ = resp.Body.Close()
		return nil, context.Canceled
	}
	r.wire.mu.Unlock()

	_, err := s.applyApproved(ctx, s.mustPlan())
	r.must(err)
	r.compare(true, ctx.Err() != nil)
	r.compare(record.Ready, s.record().Phase)
	s.wantNothingToDo()
}
