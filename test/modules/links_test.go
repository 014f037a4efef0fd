package modules_test

import (
	"os/exec"
	"strings"
	"testing"
)

// The typed informers bring a package for each version of each API group, and so prolong every cold build.
func TestProviderLinksNoTypedInformers(t *testing.T) {
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", "-f", `{{.ImportPath}} {{join .Imports " "}}`, "../..").Output()
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(out), "k8s.io/client-go/dynamic ") {
		t.Fatalf("these are not the packages of the provider:\n%s", out)
	}
	isUnwanted := func(pkg string) bool {
		return strings.HasPrefix(pkg, "k8s.io/client-go/informers") || strings.HasPrefix(pkg, "sigs.k8s.io/controller-runtime")
	}
	for line := range strings.Lines(string(out)) {
		packages := strings.Fields(line)
		for _, imported := range packages[1:] {
			if isUnwanted(imported) && !isUnwanted(packages[0]) {
				t.Errorf("%s imports %s", packages[0], imported)
			}
		}
	}
}

func TestMigrationLinksNeitherEngineNorProvider(t *testing.T) {
	const module = "github.com/kubewave/terraform-provider-component/"
	out, err := exec.CommandContext(t.Context(), "go", "list", "-deps", module+"cmd/component-migrate").Output()
	if err != nil || !strings.Contains(string(out), module+"internal/migrate\n") {
		t.Fatalf("these are not the packages of the command: %v\n%s", err, out)
	}
	for _, unwanted := range []string{module + "internal/engine", module + "internal/provider", "k8s.io/", "helm.sh/", "terraform-plugin"} {
		if strings.Contains(string(out), unwanted) {
			t.Errorf("the command links %s", unwanted)
		}
	}
}
