package engine_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestTheAdviceForASubchartWithoutItsDependency(t *testing.T) {
	t.Parallel()
	helm := testneed.Program(t, "helm3")
	s := newRig(t).story("c", "")
	needing := func(name, dependency string) string {
		return "{apiVersion: v2, name: " + name + ", version: 1.0.0, dependencies: [" +
			"{name: " + dependency + ", version: 1.0.0, repository: 'file://../" + dependency + "'}]}"
	}
	checkout := s.chart(map[string]string{
		"shop/Chart.yaml":         needing("shop", "orders"),
		"orders/Chart.yaml":       needing("orders", "ledger"),
		"orders/templates/a.yaml": configMap("orders"),
		"ledger/Chart.yaml":       "{apiVersion: v2, name: ledger, version: 1.0.0}",
		"ledger/templates/a.yaml": configMap("ledger"),
	})
	runHelmIn := func(folder string, args ...string) {
		command := exec.CommandContext(t.Context(), helm, args...)
		command.Dir = filepath.Join(checkout, folder)
		command.Env = []string{"HOME=" + t.TempDir()}
		if output, err := command.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, output)
		}
	}
	runHelmIn("shop", "dependency", "update")
	s.component.Source = source.HelmChart{Path: filepath.Join(checkout, "shop")}

	said := s.planWarnings()
	s.wantSays(said, "Subchart orders "+lacksOwnDependency+" ledger", "then in each chart that has a copy of orders")
	s.mustApply()
	s.mustLive("ConfigMap/orders")
	s.compare(true, s.live("ConfigMap/ledger") == nil)

	args := strings.Fields(s.advised(said, "run `helm ([a-z ]+)`"))
	runHelmIn(s.advised(said, `in the folder of (\w+)`), args...)
	runHelmIn("shop", args...)
	s.nextProcess()
	s.wantOmits(s.planWarnings(), lacksOwnDependency)
	s.mustApply()
	s.mustLive("ConfigMap/ledger")
}
