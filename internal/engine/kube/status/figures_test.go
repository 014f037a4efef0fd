package status

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

// sample is a custom resource whose health the contributors of Argo CD have labelled.
type sample struct {
	Case, Health string
	Object       *unstructured.Unstructured
}

// notHealthy are the kinds whose sample with the label Healthy is being deleted, or has a stale status.
var notHealthy = []string{"KafkaBridge.kafka.strimzi.io", "KafkaConnect.kafka.strimzi.io", "KafkaConnector.kafka.strimzi.io",
	"Exchange.rabbitmq.com"}

// samples returns the objects of a file that have a status.
func samples(t *testing.T, file string) (healthy, unhealthy []sample) {
	t.Helper()
	text, err := os.ReadFile(filepath.Join(testcorpus.Readiness(t), file))
	if err != nil {
		t.Fatal(err)
	}
	for line := range bytes.Lines(text) {
		var s sample
		if err := json.Unmarshal(line, &s); err != nil {
			t.Fatal(err)
		}
		switch {
		case !hasStatus(s.Object):
		case s.Health == "Progressing", s.Health == "Degraded":
			unhealthy = append(unhealthy, s)
		case s.Health == "Healthy" && !slices.Contains(notHealthy, s.Object.GroupVersionKind().GroupKind().String()):
			healthy = append(healthy, s)
		}
	}
	return healthy, unhealthy
}

// docs/benchmarks/corpus.md quotes these figures. With -v, the test lists the objects that it gets wrong.
func TestFiguresOfRealOperators(t *testing.T) {
	for file, c := range map[string]struct {
		judge func(*unstructured.Unstructured) Result
		// missed and held are the highest percentages of unhealthy objects that are ready, and of
		// healthy ones that are not.
		missed, held int
	}{
		"common.jsonl": {func(obj *unstructured.Unstructured) Result { return Of(obj, Hints{}) }, 8, 0},
		"other.jsonl": {func(obj *unstructured.Unstructured) Result {
			result, _ := ofCustom(withNumericGeneration(obj), nil)
			return result
		}, 50, 2},
	} {
		t.Run(file, func(t *testing.T) {
			limit := func(what string, all []sample, wrong func(State) bool, percent int) {
				n := 0
				for _, s := range all {
					if result := c.judge(s.Object); wrong(result.State) {
						n++
						t.Logf("%s: %s: %.100s", what, s.Case, result.Message)
					}
				}
				t.Logf("%s: %d of %d", what, n, len(all))
				if len(all) == 0 || 100*n > percent*len(all) {
					t.Errorf("%d of %d objects are %s, want at most %d%%", n, len(all), what, percent)
				}
			}
			healthy, unhealthy := samples(t, file)
			limit("unhealthy, but ready", unhealthy, func(s State) bool { return s == Ready }, c.missed)
			limit("healthy, but waiting", healthy, func(s State) bool { return s != Ready }, c.held)
		})
	}
}
