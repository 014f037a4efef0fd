package e2e

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/test/support/tfcli"
)

const (
	kubeconfigEnv = "COMPONENT_E2E_KUBECONFIG"
	busyboxEnv    = "COMPONENT_E2E_BUSYBOX"
)

// workspace is a copy of a configuration in testdata, with a namespace of its own.
type workspace struct {
	*testing.T
	dir                            *tfcli.Dir
	kubeconfig, namespace, busybox string
}

// newWorkspace copies a folder of testdata. Borrowed folders of other configurations keep their base name.
func newWorkspace(t *testing.T, name string, borrowed ...string) *workspace {
	t.Helper()
	if os.Getenv(kubeconfigEnv) == "" {
		t.Skip("needs a throw-away cluster that runs containers: set " + kubeconfigEnv + ", and run make test-e2e")
	}
	w := &workspace{T: t, kubeconfig: os.Getenv(kubeconfigEnv), namespace: fmt.Sprintf("%s-%06x", name, rand.N(1<<24)), busybox: cmp.Or(os.Getenv(busyboxEnv), "busybox:1.37")}
	terraform, err := tfcli.Path()
	w.must(err)
	path, provider := t.TempDir(), t.TempDir()
	w.must(tfcli.BuildProvider(t.Context(), filepath.Join("..", ".."), provider))
	w.must(os.CopyFS(path, os.DirFS(filepath.Join("testdata", name))))
	w.must(os.CopyFS(path, os.DirFS(filepath.Join("testdata", "common"))))
	for _, folder := range borrowed {
		w.must(os.CopyFS(filepath.Join(path, filepath.Base(folder)), os.DirFS(filepath.Join("testdata", folder))))
	}
	dir, err := tfcli.New(path, terraform, provider)
	w.must(err)
	w.dir = dir.With("TF_VAR_kubeconfig="+w.kubeconfig, "TF_VAR_namespace="+w.namespace, "TF_VAR_busybox="+w.busybox)
	w.kubectl("create", "namespace", w.namespace)
	t.Cleanup(func() { w.kubectl("delete", "namespace", w.namespace, "--wait=false") })
	return w
}

func (w *workspace) must(err error) {
	w.Helper()
	if err != nil {
		w.Fatal(err)
	}
}

// terraform runs a command that has to end with an exit code, and returns what it printed.
func (w *workspace) terraform(exitCode int, command string, args ...string) string {
	w.Helper()
	result, err := w.dir.Run(w.Context(), append([]string{command, "-no-color", "-input=false"}, args...)...)
	said := result.Stdout + result.Stderr
	if err != nil || result.ExitCode != exitCode {
		w.Fatalf("terraform %s %v: %v, exit code %d, want %d\n%s", command, args, err, result.ExitCode, exitCode, said)
	}
	return said
}

// kubectl runs a command in the namespace that has to succeed, and returns its output.
func (w *workspace) kubectl(args ...string) string {
	w.Helper()
	out, err := w.tryKubectl(nil, args...)
	w.must(err)
	return out
}

// uid returns the UID of an object, which must not be terminating. The arguments are those of kubectl get.
func (w *workspace) uid(args ...string) string {
	w.Helper()
	uid, deleted, _ := strings.Cut(w.kubectl(append([]string{"get", "-o", "jsonpath={.metadata.uid} {.metadata.deletionTimestamp}"}, args...)...), " ")
	if deleted != "" {
		w.Fatalf("%v is being deleted", args)
	}
	return uid
}

// eventually waits until a command of kubectl succeeds, and prints a text.
func (w *workspace) eventually(want string, args ...string) {
	w.Helper()
	var got string
	var failure error
	err := wait.PollUntilContextTimeout(w.Context(), 500*time.Millisecond, 2*time.Minute, true, func(context.Context) (bool, error) {
		got, failure = w.tryKubectl(nil, args...)
		return failure == nil && got == want, nil
	})
	if err != nil {
		w.Fatalf("kubectl %v prints %q, %v; want %q", args, got, failure, want)
	}
}

// addVolume creates a volume of a storage class, in a folder of a node. So the tests need no provisioner.
func (w *workspace) addVolume(class string) {
	w.Helper()
	name := fmt.Sprintf("%s-%06x", class, rand.N(1<<24))
	nodes := w.kubectl("get", "nodes", "-o", `go-template={{range .items}}{{if not .spec.taints}}{{index .metadata.labels "kubernetes.io/hostname"}} {{end}}{{end}}`)
	node, _, _ := strings.Cut(nodes, " ")
	w.create(fmt.Sprintf(`---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: %s}, spec: {storageClassName: %s, accessModes: [ReadWriteOnce],
  capacity: {storage: 1Gi}, hostPath: {path: /var/lib/component-e2e/%[1]s, type: DirectoryOrCreate},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%[3]q]}]}]}}}}`, name, class, node))
	w.Cleanup(func() { w.kubectl("delete", "persistentvolume", name, "--wait=false") })
}

// create creates an object in the namespace.
func (w *workspace) create(manifest string) {
	w.Helper()
	_, err := w.tryKubectl(strings.NewReader(manifest), "create", "-f", "-")
	w.must(err)
}

func (w *workspace) tryKubectl(input io.Reader, args ...string) (string, error) {
	// The context of a test ends before its cleanup.
	cmd := exec.CommandContext(context.WithoutCancel(w.Context()), "kubectl", append([]string{"--kubeconfig", w.kubeconfig, "--namespace", w.namespace}, args...)...)
	var stderr bytes.Buffer
	cmd.Stdin, cmd.Stderr = input, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("kubectl %v: %w: %s", args, err, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}

// wantParts fails the test unless a text contains all parts. Line breaks count as spaces.
func wantParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), part) {
			t.Errorf("%q is missing in:\n%s", part, text)
		}
	}
}
