package write

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichWorkloadsAreScaledToTwo(t *testing.T) {
	for live, want := range map[string]bool{"spec: {replicas: 0}": true, "spec: {replicas: 2}": false, "spec: {}": false} {
		if got := hasOtherReplicas(testinput.Object(web, live), 2); got != want {
			t.Errorf("%s: got %t", live, got)
		}
	}
}
