// Package versions_test has the main story, for the oldest and the newest supported programs. It
// only uses what all of them have, and does not depend on their wording.
package versions_test

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

const configuration = `
terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}

provider "component" {
  kubernetes { config_path = %q }
}

resource "component" "shop" {
  name         = "shop"
  namespace    = %q
  source       = { helm_chart = { path = "chart" } }
  helm_version = %s
  %s
}
`

func TestInstallChangeFailRepairDestroy(t *testing.T) {
	s := newStory(t)
	s.configure("")
	s.apply()
	s.expectRunning(1, "registry.example/web:1")

	s.configure(`values = { replicas = 2, tag = "2" }`)
	s.expectSays(s.terraform(2, "plan", "-detailed-exitcode", "-out=change.tfplan"), "registry.example/web:2")
	s.terraform(0, "apply", "change.tfplan")
	s.expectRunning(2, "registry.example/web:2")

	s.configure(`values = { tag = "3", fail = "image-pull" }` + "\n" + `ready_timeout = "10s"`)
	s.expectSays(s.terraform(1, "apply", "-auto-approve"), "ImagePullBackOff")

	s.configure(`values = { tag = "4" }`)
	s.apply()
	s.expectRunning(1, "registry.example/web:4")
	s.destroy()
}

func TestTakeOverARelease(t *testing.T) {
	s := newStory(t)
	s.helm("install", "shop", "chart", "--create-namespace", "--wait", "--set", "replicas=2")
	s.helm("upgrade", "shop", "chart", "--wait", "--set", "replicas=2", "--set", "extra=yes")
	before := s.released()

	s.configure(`values = { replicas = 2, extra = "yes" }`)
	s.terraform(0, "import", "component.shop", "helm:"+s.namespace+"/shop")
	s.apply()
	if after := s.released(); len(before) != 4 || !maps.Equal(before, after) {
		t.Errorf("want the same four objects and pods after the takeover, got %v and then %v", before, after)
	}
	if left := s.helm("list", "--short"); strings.Contains(left, "shop") {
		t.Errorf("Helm still lists %s", left)
	}

	// The component has taken over the fields of Helm, too.
	s.configure(`values = { tag = "2" }`)
	s.apply()
	s.expectRunning(1, "registry.example/web:2")
	if extra, found, _ := unstructured.NestedString(s.object("ConfigMap").Object, "data", "extra"); found {
		t.Errorf("a field that has left the chart still has the value %q", extra)
	}
	s.destroy()
}

// story is a configuration with the chart of testdata, and a namespace for it.
type story struct {
	*testing.T
	path, namespace, kubeconfig string
	helmPath, helmMajor         string
	dir                         *tfcli.Dir
	cluster                     *live.Cluster
}

func newStory(t *testing.T) *story {
	t.Helper()
	testneed.Long(t)
	t.Parallel()
	s := &story{T: t, path: t.TempDir(), namespace: fmt.Sprintf("versions-%d", rand.Uint32()), kubeconfig: testcluster.Kubeconfig(t)}
	var err error
	// Helm names its field manager after its file.
	s.helmPath, err = filepath.EvalSymlinks(testneed.Program(t, cmp.Or(os.Getenv("COMPONENT_TEST_HELM"), "helm3")))
	s.must(err)
	s.helmMajor = strings.TrimSpace(s.helm("version", "--template", "{{ slice .Version 1 2 }}"))
	s.must(os.CopyFS(s.path, os.DirFS("testdata")))
	terraform, err := tfcli.Path()
	s.must(err)
	provider := t.TempDir()
	s.must(tfcli.BuildProvider(t.Context(), "../..", provider))
	s.dir, err = tfcli.New(s.path, terraform, provider)
	s.must(err)
	s.cluster, err = live.Connect(s.kubeconfig)
	s.must(err)
	return s
}

func (s *story) must(err error) {
	s.Helper()
	if err != nil {
		s.Fatal(err)
	}
}

func (s *story) configure(arguments string) {
	s.Helper()
	text := fmt.Sprintf(configuration, s.kubeconfig, s.namespace, s.helmMajor, arguments)
	s.must(os.WriteFile(filepath.Join(s.path, "main.tf"), []byte(text), 0o600))
}

// helm runs the real Helm without the settings of the user, and returns its standard output.
func (s *story) helm(args ...string) string {
	s.Helper()
	var stderr strings.Builder
	cmd := exec.CommandContext(s.Context(), s.helmPath, append(args, "--namespace", s.namespace)...)
	cmd.Dir, cmd.Env, cmd.Stderr = s.path, []string{"HOME=" + s.path, "KUBECONFIG=" + s.kubeconfig}, &stderr
	output, err := cmd.Output()
	if err != nil {
		s.Fatalf("helm %s: %v\n%s", args, err, &stderr)
	}
	return string(output)
}

func (s *story) terraform(exitCode int, command string, args ...string) string {
	s.Helper()
	result, err := s.dir.Run(s.Context(), append([]string{command, "-no-color", "-input=false"}, args...)...)
	s.must(err)
	said := result.Stdout + result.Stderr
	if result.ExitCode != exitCode {
		s.Fatalf("%s: want exit code %d, got %d:\n%s", command, exitCode, result.ExitCode, said)
	}
	return said
}

// apply applies the configuration, and expects that the next plan is empty.
func (s *story) apply() {
	s.Helper()
	s.terraform(0, "apply", "-auto-approve")
	s.expectSays(s.terraform(0, "plan"), "No changes.")
}

func (s *story) destroy() {
	s.Helper()
	s.terraform(0, "destroy", "-auto-approve")
	if left := s.released(); len(left) > 0 {
		s.Errorf("destroy has left %v", left)
	}
}

func (s *story) expectSays(said, want string) {
	s.Helper()
	if !strings.Contains(said, want) {
		s.Fatalf("want %q in:\n%s", want, said)
	}
}

// objects returns the objects of the chart, whoever manages them.
func (s *story) objects() []unstructured.Unstructured {
	s.Helper()
	objects, err := s.cluster.Labelled(s.Context(), "story="+s.namespace)
	s.must(err)
	return objects
}

// released returns the UID of each object, with its pod template if it has one.
func (s *story) released() map[string]string {
	s.Helper()
	all := map[string]string{}
	for _, object := range s.objects() {
		if len(object.GetOwnerReferences()) > 0 || object.GetKind() == "Endpoints" {
			continue // controllers copy the labels of a Service
		}
		all[live.ID(&object)] = string(object.GetUID())
		if template, found, _ := unstructured.NestedMap(object.Object, "spec", "template"); found {
			all[live.ID(&object)] += fmt.Sprint(template)
		}
	}
	return all
}

func (s *story) object(kind string) unstructured.Unstructured {
	s.Helper()
	for _, object := range s.objects() {
		if object.GetKind() == kind {
			return object
		}
	}
	s.Fatalf("there is no %s", kind)
	return unstructured.Unstructured{}
}

func (s *story) expectRunning(replicas int64, image string) {
	s.Helper()
	deployment := s.object("Deployment").Object
	available, _, _ := unstructured.NestedInt64(deployment, "status", "availableReplicas")
	containers, _, _ := unstructured.NestedSlice(deployment, "spec", "template", "spec", "containers")
	if available != replicas || !strings.Contains(fmt.Sprint(containers), image) {
		s.Fatalf("want %d pods with %s, got %d with %v", replicas, image, available, containers)
	}
}
