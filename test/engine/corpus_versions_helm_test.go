package engine_test

import (
	"bytes"
	"os/exec"
	"path/filepath"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// helmTwin is a Helm release with the name, the namespace and the values of a story's component, in another cluster.
type helmTwin struct {
	*rig
	ours *story
	// folder has the archives of the chart, and its values.
	folder string
	// passwords are the first values of the component's Secrets, by object and key.
	passwords map[string][]byte
}

func newHelmTwin(ours *story, kubeconfig, folder string) *helmTwin {
	r := &rig{T: ours.T, kubeconfig: kubeconfig, wire: &wire{}, namespace: ours.namespace}
	r.engine = r.newEngine(engine.Options{}, nil)
	var err error
	r.others, err = cluster.New(r.config(), "kubectl-edit")
	r.must(err)
	r.makeNamespace()
	return &helmTwin{rig: r, ours: ours, folder: folder, passwords: map[string][]byte{}}
}

func (h *helmTwin) helm(args ...string) string {
	h.Helper()
	command := exec.CommandContext(h.Context(), testneed.Program(h.T, "helm3"),
		append(args, "--namespace", h.namespace, "--kubeconfig", h.kubeconfig)...)
	command.Env = []string{"HOME=" + h.TempDir()}
	var problems strings.Builder
	command.Stderr = &problems
	output, err := command.Output()
	if err != nil {
		h.Fatalf("helm %s: %v: %s", args, err, &problems)
	}
	return string(output)
}

// follow takes the step that the story has just taken. The component must have every object that Helm has then,
// and the same passwords as before.
func (h *helmTwin) follow(archive string) {
	h.Helper()
	name := h.ours.component.Name
	chart := filepath.Join(h.folder, archive)
	h.helm("upgrade", "--install", name, chart, "--values", filepath.Join(h.folder, "values.yaml"))

	found := 0
	for _, manifests := range []string{h.helm("get", "manifest", name), h.helm("get", "hooks", name), h.helm("show", "crds", chart)} {
		for _, obj := range h.parse(manifests) {
			id := object.IDOf(obj).String()
			switch {
			case h.live(id) == nil:
				// It is a hook that has not run or is deleted, or a CRD that no upgrade of Helm installs.
			case strings.HasSuffix(obj.GetKind(), "WebhookConfiguration"):
				// No pod serves it, so it would refuse the next step. The story leaves it out; see [loosening].
				h.remove(id)
			default:
				found++
				h.wantSamePasswords(h.ours.mustLive(id))
			}
		}
	}
	if found == 0 {
		h.Errorf("Helm has no object of %s", archive)
	}
	h.Logf("%s: compared %d objects and %d values of Secrets", archive, found, len(h.passwords))
}

func (h *helmTwin) wantSamePasswords(live *unstructured.Unstructured) {
	h.Helper()
	if live.GetKind() != object.SecretKind.Kind {
		return
	}
	for key, value := range object.DataOf(live) {
		place := live.GetName() + " " + key
		if first, seen := h.passwords[place]; !seen {
			h.passwords[place] = value
		} else if !bytes.Equal(first, value) {
			h.Errorf("the value of Secret %s has changed", place)
		}
	}
}
