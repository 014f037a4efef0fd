package engine_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// A component that is on its way keeps the revision that it started with, also when its first creation has
// failed, after which Terraform has no state (sources.md).
func TestSticky(t *testing.T) {
	t.Parallel()
	for name, from := range map[string]func(s *story) (publish func(content string)){
		"a URL": func(s *story) func(string) {
			var content atomic.Value
			server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
				_, _ = w.Write([]byte(content.Load().(string)))
			}))
			s.Cleanup(server.Close)
			s.component.Source = source.HTTP{URL: server.URL + "/a.yaml"}
			return func(text string) { content.Store(text) }
		},
		"a blueprint": func(s *story) func(string) {
			s.component.Source, s.component.Blueprint = nil, &component.BlueprintRef{Namespace: s.namespace, Name: "web"}
			var memory *blueprint.Private
			return func(text string) {
				memory = &s.mustStore(s.engine, s.blueprint(map[string]string{"a.yaml": text}), memory).Private
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", "")
			s.sticks(from(s))
		})
	}
}

// sticks checks what plans show of a source whose content moves after a failed apply.
func (s *story) sticks(publish func(content string)) {
	s.Helper()
	fails := func() {
		s.Helper()
		publish(unreadyPod + laterMap)
		s.component.ReadyTimeout = time.Second
		if _, err := s.apply(); err == nil {
			s.Fatal("the apply does not fail")
		}
		s.component.ReadyTimeout = patience
	}
	expect := func(value string) {
		s.Helper()
		publish("{apiVersion: v1, kind: ConfigMap, metadata: {name: later}, data: {k: moved}}")
		if shown := s.mustPlan().Preview.Planned.Objects[s.place("ConfigMap/NAMESPACE/later")]; !strings.Contains(shown, `"k":"`+value+`"`) {
			s.Errorf("with sticky = %v the plan has %s, want %s", s.component.Sticky, shown, value)
		}
	}

	fails()
	s.prior = nil
	s.component.Sticky = true
	expect("v")
	s.component.Sticky = false
	expect("moved")
	s.mustApply()

	fails()
	s.component.Sticky = true
	expect("v")
	s.component.Sticky = false
	expect("moved")
	s.mustApply()
	s.component.Sticky = true
	s.wantNothingToDo()
	s.mustDestroy()
}

// A create has no revision from a refresh. It uses the current content, whatever an earlier plan saw.
func TestACreateReadsTheCurrentSource(t *testing.T) {
	t.Parallel()
	r := newRigWith(t, engine.Options{Sources: source.NewCache(t.TempDir()), CacheDir: t.TempDir()})
	var version atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, "{apiVersion: v1, kind: ConfigMap, metadata: {name: m}, data: {version: 'v%d'}}", version.Load())
	}))
	t.Cleanup(server.Close)
	s := r.story("c", "")
	s.component.Source = source.HTTP{URL: server.URL + "/a.yaml", Access: source.Downloader{Cache: r.options.Sources}}
	abandoned := s.mustPlan().Preview.Planned.Artifact
	if err := s.engine.CheckReplacement(t.Context(), s.component, s.identity(), abandoned); err != nil {
		t.Error(err)
	}
	version.Add(1)
	r.wantError(s.engine.CheckReplacement(t.Context(), s.component, s.identity(), abandoned), "The plan is stale", "Nothing was changed")
	if _, err := s.execute(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	r.wantFields(map[string]any{"ConfigMap/m data.version": "v1"})
}
