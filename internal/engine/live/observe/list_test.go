package observe

import (
	"context"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestEachObjectIsReadInTheVersionOfItsItem(t *testing.T) {
	const scaler = "HorizontalPodAutoscaler.autoscaling/shop/"
	// Each list has all objects, and notes in them which version was asked for. v2beta2 is no longer served.
	answeredIn := map[string]string{"v1": "v1", "v2": "v2", "v2beta2": "v2"}
	for name, c := range map[string]struct {
		items string
		want  map[string]string
	}{
		"two versions":              {"web:v1 worker:v2", map[string]string{"web": "v1", "worker": "v2"}},
		"a manifest has a new one":  {"web:v1 worker:v1 web:v2", map[string]string{"web": "v2", "worker": "v1"}},
		"a manifest has an old one": {"web:v2 worker:v2 web:v1", map[string]string{"web": "v1", "worker": "v2"}},
		"a version that is gone":    {"web:v2beta2 worker:v1", map[string]string{"web": "v2beta2", "worker": "v1"}},
	} {
		t.Run(name, func(t *testing.T) {
			var items []record.Item
			for text := range strings.FieldsSeq(c.items) {
				name, version, _ := strings.Cut(text, ":")
				item := record.Item{ID: testinput.ID(scaler + name)}
				item.APIVersion = "autoscaling/" + version
				items = append(items, item)
			}
			var requests atomic.Int32
			read := func(_ context.Context, target ListTarget, _ string) (all []unstructured.Unstructured, _ error) {
				requests.Add(1)
				for _, name := range []string{"web", "worker", "unrecorded"} {
					live := testinput.Object(scaler+name, testinput.Label("asked", target.GVK.Version))
					live.SetAPIVersion("autoscaling/" + answeredIn[target.GVK.Version])
					all = append(all, *live)
				}
				return all, nil
			}

			for range 20 { // The order of the lists is that of a map.
				requests.Store(0)
				found, err := list(t.Context(), session.New(session.Options{}), "", items, read)
				if err != nil || requests.Load() != 2 || found[testinput.ID(scaler+"unrecorded")] == nil {
					t.Fatalf("%d requests have found %v: %v", requests.Load(), found, err)
				}
				got := map[string]string{}
				for name := range c.want {
					got[name] = found[testinput.ID(scaler+name)].GetLabels()["asked"]
				}
				if diff := cmp.Diff(c.want, got); diff != "" {
					t.Fatal(diff)
				}
			}
		})
	}
}
