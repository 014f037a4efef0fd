package follow

import (
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestOnlyADeadlineSinceTheLastApplyEndsAWatch(t *testing.T) {
	rec := &record.Record{Phase: record.Ready, Updated: time.Date(2026, 1, 1, 12, 0, 0, 500, time.UTC)}
	for passed, want := range map[string]Result{"2026-01-01T11:59:59Z": Waiting, "2026-01-01T12:00:00Z": Failed, "": Failed} {
		var web Object
		web.State, web.Live = "Failed", &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "apps/v1", "kind": "Deployment",
			"status": map[string]any{"conditions": []any{map[string]any{"type": "Progressing", "status": "False", "lastUpdateTime": passed}}},
		}}
		s := &Snapshot{Record: rec, Groups: []Group{{Objects: []Object{web}}}}
		if s.judge(rec, leaseAbsent); s.Result != want {
			t.Errorf("a deadline at %q: got %s, want %s", passed, s.Result, want)
		}
	}
}
