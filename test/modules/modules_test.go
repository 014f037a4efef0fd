// Package modules_test holds that the provider and the local cluster use the same versions of their
// modules. Otherwise, the first build compiles hundreds of packages twice. It also checks what the
// provider links.
package modules_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestClusterSharesTheModulesOfTheProvider(t *testing.T) {
	for _, difference := range differences(read(t, "../../go.mod"), read(t, "../cluster/go.mod")) {
		t.Error(difference)
	}
	if t.Failed() {
		t.Log("The first build would compile these modules, and all that import them, twice. " +
			"Run go get MODULE@VERSION with the newer version where the older one is, and then go mod tidy. " +
			"For a module of k8s.io, also change its replace line in test/cluster/go.mod.")
	}
}

func TestGuideNamesTheVersionsOfTheModules(t *testing.T) {
	guide, err := os.ReadFile("../../templates/guides/versions.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	modules := slices.Concat(read(t, "../../go.mod").Require, read(t, "../cluster/go.mod").Require)
	for path, name := range map[string]string{"helm.sh/helm/v3": "Helm", "helm.sh/helm/v4": "Helm", "k8s.io/kubernetes": "Kubernetes"} {
		i := slices.IndexFunc(modules, func(m module) bool { return m.Path == path })
		if i < 0 {
			t.Fatalf("no go.mod requires %s", path)
		}
		want := name + " " + strings.Join(strings.Split(modules[i].Version[1:], ".")[:2], ".")
		if !strings.Contains(string(guide), want) {
			t.Errorf("the guide about supported versions does not name %s: run scripts/test versions, and update it", want)
		}
	}
}

func TestDifferences(t *testing.T) {
	const provider = "require (\na.io/a v1.0.0\nb.io/b v1.0.0\n)\n"
	for name, c := range map[string]struct {
		cluster string
		want    []string
	}{
		"a module that only one needs is no difference": {cluster: "require (\na.io/a v1.0.0\nc.io/c v1.1.0\n)\n"},
		"a replacement with the same version is none":   {cluster: provider + "replace a.io/a => a.io/a v1.0.0\n"},
		"another version is one": {
			cluster: "require a.io/a v1.1.0\n",
			want:    []string{"go.mod has a.io/a v1.0.0, but test/cluster/go.mod has a.io/a v1.1.0"},
		},
		"a replacement with another version is one": {
			cluster: provider + "replace b.io/b => b.io/b v1.1.0\n",
			want:    []string{"go.mod has b.io/b v1.0.0, but test/cluster/go.mod has b.io/b v1.0.0 => b.io/b v1.1.0"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(c.want, differences(parse(t, provider), parse(t, c.cluster))); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

type module struct{ Path, Version string }

// goMod is the output of go mod edit -json.
type goMod struct {
	Require []module
	Replace []struct{ Old, New module }
}

// uses describes how a module is required and replaced. The build cache depends on both.
func (m goMod) uses(required module) string {
	text := required.Path + " " + required.Version
	for _, r := range m.Replace {
		if r.Old.Path == required.Path && r.New != required {
			text += " => " + r.New.Path + " " + r.New.Version
		}
	}
	return text
}

func differences(provider, cluster goMod) []string {
	var found []string
	for _, p := range provider.Require {
		for _, c := range cluster.Require {
			if p.Path == c.Path && provider.uses(p) != cluster.uses(c) {
				found = append(found, fmt.Sprintf("go.mod has %s, but test/cluster/go.mod has %s", provider.uses(p), cluster.uses(c)))
			}
		}
	}
	return found
}

func parse(t *testing.T, text string) goMod {
	t.Helper()
	file := filepath.Join(t.TempDir(), "go.mod")
	if err := os.WriteFile(file, []byte("module example\n"+text), 0o600); err != nil {
		t.Fatal(err)
	}
	return read(t, file)
}

func read(t *testing.T, file string) goMod {
	t.Helper()
	// go test only repeats a test after a change to a file that the test itself has looked at.
	if _, err := os.Stat(file); err != nil {
		t.Fatal(err)
	}
	output, err := exec.CommandContext(t.Context(), "go", "mod", "edit", "-json", file).Output()
	if err != nil {
		t.Fatalf("read %s: %v", file, err)
	}
	var m goMod
	if err := json.Unmarshal(output, &m); err != nil || len(m.Require) == 0 {
		t.Fatalf("found no modules in %s: %v", file, err)
	}
	return m
}
