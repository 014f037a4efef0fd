// Package system_test starts the real provider with the real CLI. It needs no cluster, so it also runs on Windows.
package system_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

// In a portable build, the provider must not know the command. Every other build must.
func TestProviderRendersAndKnowsTheCommand(t *testing.T) {
	testneed.In(t, testneed.Smoke)
	dir := configuration(t)
	run := func(exitCode int, line string) string {
		t.Helper()
		result, err := dir.Run(t.Context(), strings.Fields(line+" -no-color -input=false")...)
		if err != nil || result.ExitCode != exitCode {
			t.Fatalf("terraform %s: exit code %d, want %d (%v)\n%s%s", line, result.ExitCode, exitCode, err, result.Stdout, result.Stderr)
		}
		return strings.Join(strings.Fields(result.Stdout+result.Stderr), " ")
	}

	if said := run(0, "apply -auto-approve"); !strings.Contains(said, "hello from shop") {
		t.Errorf("the chart was not rendered: %s", said)
	}
	said := run(1, "plan -var=broken=1")
	if !strings.Contains(said, `"./missing" does not exist`) || strings.Contains(said, "-refresh=false") != testneed.IsPortable() {
		t.Errorf("the plan must name the mistake, and only a portable build may advise on a destroy: %s", said)
	}
	destroy := "destroy -auto-approve -var=broken=1"
	if testneed.IsPortable() {
		run(1, destroy)
		destroy += " -refresh=false"
	}
	if said := run(0, destroy); !strings.Contains(said, "1 destroyed") {
		t.Errorf("nothing was destroyed: %s", said)
	}
}

// configuration returns a copy of testdata, with the provider of this checkout.
func configuration(t *testing.T) *tfcli.Dir {
	t.Helper()
	folder, provider := t.TempDir(), t.TempDir()
	terraform, err := tfcli.Path()
	if err != nil {
		t.Fatal(err)
	}
	if err := os.CopyFS(folder, os.DirFS("testdata")); err != nil {
		t.Fatal(err)
	}
	if err := tfcli.BuildProvider(t.Context(), filepath.Join("..", ".."), provider); err != nil {
		t.Fatal(err)
	}
	dir, err := tfcli.New(folder, terraform, provider)
	if err != nil {
		t.Fatal(err)
	}
	return dir
}
