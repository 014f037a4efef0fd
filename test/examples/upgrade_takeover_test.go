package examples_test

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The last release takes over a Helm release, and the current provider continues.
func TestUpgradesAfterATakeover(t *testing.T) {
	testneed.Long(t)
	u := newUpgrade(t)
	_, earlier := buildCommit(t, releaseOfFormat15)
	installedByHelm := func(t *testing.T) *example {
		t.Helper()
		e := newExample(t, "testdata/takeover", u.terraform, earlier, u.kubeconfig)
		e.helm("install", "web", filepath.Join(e.work, "chart"), "--create-namespace")
		return e
	}
	t.Run("that has finished", func(t *testing.T) {
		e := installedByHelm(t)
		components := e.apply()
		e.expectEmptyPlanOf(u.provider)
		e.continueWith(u.provider, components)
	})
	t.Run("that has failed", func(t *testing.T) {
		e := installedByHelm(t)
		e.terraform(1, e.withVariables("apply", "-auto-approve", "-var=tag=missing")...)
		if releases := e.helm("list", "--uninstalled", "--short"); releases != "web" {
			t.Fatalf("the takeover has not begun: the uninstalled releases are %q", releases)
		}
		must(t, e.dir.Override("kubewave/component", u.provider))
		e.apply()
		e.expectEmptyPlan()
		if releases := e.helm("list", "--all", "--short"); releases != "" {
			t.Errorf("Helm still has the release %s", releases)
		}
	})
}

func (e *example) helm(args ...string) string {
	e.t.Helper()
	args = append(args, "--kubeconfig", e.kubeconfig, "--namespace", e.namespace)
	printed, err := exec.CommandContext(e.ctx, testneed.Program(e.t, "helm3"), args...).Output()
	must(e.t, err)
	return strings.TrimSpace(string(printed))
}
