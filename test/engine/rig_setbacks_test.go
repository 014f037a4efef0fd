package engine_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// setback is trouble during a rollback or a prune. Each of its objects meets it at the same step.
type setback struct {
	kind setbackKind
	// step counts the requests that name the object, from 1. Step 0 precedes the lists with which the repair begins.
	step int
}

type setbackKind string

const (
	editedByOthers   setbackKind = "somebody edits the object"
	deletedByOthers  setbackKind = "somebody deletes the object"
	replacedByOthers setbackKind = "somebody replaces the object"
	adoptedByOthers  setbackKind = "another component adopts the object"
	updatesFail      setbackKind = "the webhook for updates is down"
	deletionsFail    setbackKind = "the webhook for deletions is down"
)

// mayFailDeletion reports whether the setback can end the deletion of a StatefulSet. The patch that detaches
// its PVCs is not repeated.
func (k setbackKind) mayFailDeletion() bool { return k == updatesFail || k == replacedByOthers }

// mostSteps exceeds the requests that a repair needs for one object, unless it has to wait.
const mostSteps = 8

// withSetbacks runs a test with some setbacks, which must all happen. The long run has all others, too.
func withSetbacks(t *testing.T, ordinary []setback, test func(*rig, *troublemaker)) {
	t.Parallel()
	mustHappen := map[setback]bool{}
	if testneed.IsLong() {
		for _, kind := range []setbackKind{editedByOthers, deletedByOthers, replacedByOthers, adoptedByOthers, updatesFail, deletionsFail} {
			for step := range mostSteps + 1 {
				mustHappen[setback{kind, step}] = false
			}
		}
	}
	for _, chosen := range ordinary {
		mustHappen[chosen] = true
	}

	for chosen, must := range mustHappen {
		t.Run(fmt.Sprintf("%s at step %d", chosen.kind, chosen.step), func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			m := &troublemaker{
				rig:     r,
				setback: chosen,
				steps:   map[string]int{},
				struck:  map[string]bool{},
				left:    map[string]*unstructured.Unstructured{},
			}
			test(r, m)
			if must && len(m.struck) == 0 {
				t.Error("no object has come to that step")
			}
		})
	}
}

// troublemaker causes a setback. Its maps have the IDs of objects as keys.
type troublemaker struct {
	*rig
	setback

	mu     sync.Mutex
	begun  bool
	steps  map[string]int
	struck map[string]bool
	// left are the objects that now belong to others, as these have left them.
	left map[string]*unstructured.Unstructured
	// webhookIsDown holds until one object has had requestsInVain further requests.
	webhookIsDown bool
}

// requestsInVain is more than the attempts that a rollback makes without a pause.
const requestsInVain = 5

// disturb arms the setback for some objects. The repair follows the write of the ConfigMap with the name last.
func (m *troublemaker) disturb(last string, ids ...string) {
	m.Helper()
	objects := map[string]object.ID{}
	for _, id := range ids {
		objects[id] = object.IDOf(m.named(id))
	}
	lastMap := object.IDOf(m.named("ConfigMap/" + last))

	m.wire.mu.Lock()
	defer m.wire.mu.Unlock()
	m.wire.before = func(req *http.Request) {
		m.mu.Lock()
		defer m.mu.Unlock()
		sent, err := sentRequestOf(req)
		m.noError(err)
		begins := !m.begun && sent.writes() && sent.isFor(lastMap)
		m.begun = m.begun || begins

		for id, obj := range objects {
			namesIt := m.begun && sent.isFor(obj)
			if namesIt {
				m.steps[id]++
			}
			switch {
			case (begins || namesIt) && m.steps[id] == m.step:
				m.strike(id)
			case namesIt && m.steps[id] == m.step+requestsInVain-1:
				m.reviveWebhook()
			}
		}
	}
}

// end stops the trouble.
func (m *troublemaker) end() {
	m.wire.mu.Lock()
	m.wire.before = nil
	m.wire.mu.Unlock()

	m.mu.Lock()
	defer m.mu.Unlock()
	m.reviveWebhook()
}

// strike lets the setback happen to an object. That may be gone, or be deleted at any moment.
func (m *troublemaker) strike(id string) {
	isFirst := len(m.struck) == 0
	m.struck[id] = true
	obj := m.named(id)
	client := m.client(obj)
	merge := func(manager, patch string) (*unstructured.Unstructured, error) {
		return client.Patch(m.Context(), obj.GetName(), types.MergePatchType, []byte(patch), metav1.PatchOptions{FieldManager: manager})
	}

	var theirs *unstructured.Unstructured
	var err error
	switch m.kind {
	case editedByOthers:
		_, err = merge("kubectl-edit", `{"metadata": {"annotations": {"edited": "yes"}}}`)
	case deletedByOthers:
		err = client.Delete(m.Context(), obj.GetName(), metav1.DeleteOptions{})
	case replacedByOthers:
		theirs, err = m.replace(obj)
	case adoptedByOthers:
		theirs, err = merge("terraform-provider-component", canonical(map[string]any{"metadata": map[string]any{
			"labels":      m.field("ConfigMap/settings-2", "metadata.labels"),
			"annotations": m.field("ConfigMap/settings-2", "metadata.annotations"),
		}}))
	case updatesFail, deletionsFail:
		if isFirst {
			m.silence()
		}
	}

	if err == nil && theirs != nil && theirs.GetDeletionTimestamp() == nil {
		m.left[id] = theirs
	}
	if !apierrors.IsNotFound(err) && !apierrors.IsAlreadyExists(err) {
		m.noError(err)
	}
}

// replace deletes an object, and creates one with the same name and content, but without an owner.
func (m *troublemaker) replace(named *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	client := m.client(named)
	live, err := client.Get(m.Context(), named.GetName(), metav1.GetOptions{})
	if err != nil {
		return nil, err
	}
	if err := client.Delete(m.Context(), named.GetName(), metav1.DeleteOptions{}); err != nil {
		return nil, err
	}
	live.Object["metadata"] = named.Object["metadata"]
	return client.Create(m.Context(), live, metav1.CreateOptions{FieldManager: "kubectl-create"})
}

func (m *troublemaker) silence() {
	operation := "UPDATE"
	if m.kind == deletionsFail {
		operation = "DELETE"
	}
	m.silenceWebhook(operation, "configmaps, statefulsets")
	m.webhookIsDown = true
}

func (m *troublemaker) reviveWebhook() {
	if m.webhookIsDown {
		m.remove("ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE")
		m.awaitWebhook(false)
		m.webhookIsDown = false
	}
}

// wantLeftToOthers checks the objects that others have replaced or adopted.
func (m *troublemaker) wantLeftToOthers() {
	m.Helper()
	lasting := func(obj *unstructured.Unstructured) []any {
		return []any{obj.GetUID(), obj.GetDeletionTimestamp(), obj.GetLabels(), obj.GetAnnotations(), obj.Object["data"]}
	}
	for id, theirs := range m.left {
		m.compare(lasting(theirs), lasting(m.mustLive(id)))
	}
}

// leavingDatabase is a StatefulSet whose deletion has the most steps. It would take its own PVC along, and its pod has
// to leave another one first.
var leavingDatabase = strings.Replace(dbWith(deletesWithSet), "image: registry.example/app:1}]",
	"image: registry.example/app:1, volumeMounts: [{name: uploads, mountPath: /uploads}]}], "+
		"volumes: [{name: uploads, persistentVolumeClaim: {claimName: uploads}}]", 1) + "\n---\n"
