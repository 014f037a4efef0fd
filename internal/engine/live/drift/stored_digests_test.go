package drift

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Private state has these hashes. If they change, the next refresh compares each object in full.
func TestStoredDigests(t *testing.T) {
	seen := func(ignored ...string) string {
		content := map[string]any{"data": testinput.UnusualText}
		item := &record.Item{Traits: record.Traits{Ignored: ignored}}
		c := Comparison{Key: []byte("key"), Item: item, Planned: content, Live: &unstructured.Unstructured{Object: content}}
		return c.LastSeen("hash").Content
	}

	got := []string{
		seen(),
		seen("/spec", testinput.UnusualText),
	}
	want := []string{
		"mTM9KnFDe3Y4Gnq1Zuye1g",
		"YxTSYKtOtpg849tWRF0S5Q",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
