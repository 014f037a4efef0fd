package pods

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

func TestShortageOfAQuota(t *testing.T) {
	const refusal = "exceeded quota: team, requested: pods=1,requests.cpu=5, used: pods=4,requests.cpu=8, limited: pods=4,requests.cpu=10"
	set := func(replicas, updated int, pod string) *unstructured.Unstructured {
		const manifest = "{apiVersion: apps/v1, kind: StatefulSet, spec: {replicas: %d, template: {spec: {%s}}}, " +
			"status: {replicas: %[1]d, updatedReplicas: %[3]d}}"
		obj := &unstructured.Unstructured{}
		if err := yaml.Unmarshal(fmt.Appendf(nil, manifest, replicas, pod, updated), obj); err != nil {
			t.Fatal(err)
		}
		return obj
	}
	asks := func(cpu int) string { return fmt.Sprintf("containers: [{resources: {requests: {cpu: %d}}}]", cpu) }
	const (
		setup   = ", initContainers: [{resources: {requests: {cpu: 4}}}]"
		sidecar = ", initContainers: [{restartPolicy: Always, resources: {requests: {cpu: 4}}}]"
	)
	for name, test := range map[string]struct {
		before, after     string
		surplus, outdated int
		want              shortage
	}{
		"it just fits":                     {before: asks(2), after: asks(4)},
		"it grows by more than is left":    {before: asks(2), after: asks(5), want: exceedsRest},
		"it exceeds the whole quota":       {before: asks(2), after: asks(11), want: exceedsAll},
		"a correction is still too large":  {before: asks(12), after: asks(11), want: exceedsAll},
		"a limit is the default request":   {before: asks(2), after: "containers: [{resources: {limits: {cpu: 5}}}]", want: exceedsRest},
		"the former amount is a default":   {before: "containers: [{name: a}]", after: asks(5)},
		"the former pod has its own":       {before: asks(2) + ", resources: {requests: {cpu: 4}}", after: asks(5)},
		"the running pod is an older one":  {before: asks(2), after: asks(5), outdated: 1},
		"fewer replicas make room":         {before: asks(2), after: asks(5), surplus: 1},
		"an init container has taken more": {before: asks(2) + setup, after: asks(5) + setup},
		"a new init container runs alone":  {before: asks(2), after: asks(2) + setup},
		"a new sidecar adds its request":   {before: asks(2), after: asks(2) + sidecar, want: exceedsRest},
	} {
		live := set(1+test.surplus, 1+test.surplus-test.outdated, test.before)
		if got := shortageOf(refusal, live, set(1, 0, test.after)); got != test.want {
			t.Errorf("%s: got %d, want %d", name, got, test.want)
		}
	}
}
