package restore

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichReplacementsARollbackMayKeep(t *testing.T) {
	for name, c := range map[string]struct {
		live testchange.Trait
		want bool
	}{
		"a StatefulSet whose pods have stayed": {testchange.Live(testinput.Replaced), true},
		"none with other pods":                 {testchange.Live("spec: {serviceName: other}"), false},
		"none that is being deleted":           {testchange.Live(testinput.Terminating), false},
		"the update has not created one":       {testchange.Absent, false},
	} {
		if got := mayKeepReplacement(testchange.Of("", db, c.live)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
