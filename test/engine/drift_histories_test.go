package engine_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// In driftObjects, TURN changes with each apply, so that all objects are written.
var driftObjects = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {turn: "TURN", k: a, ignored: a, text: "` + longText + `"}}
---
{apiVersion: v1, kind: Secret, metadata: {name: x, labels: {turn: "TURN", tier: a}}, data: {k: b25l}}
---
{apiVersion: v1, kind: Service, metadata: {name: x}, spec: {clusterIP: None, selector: {turn: "TURN", app: web}}}
---
{apiVersion: GROUP/v1, kind: Blob, metadata: {name: x}, spec: {image: web, paused: false, sync: {heal: true, automated: {}},
  subsets: [{name: stable, turn: "TURN", labels: {app: web}, mirror: false}, {range: small, mode: fast}],
  template: {mountToken: false, name: pod}}}
`

// A driftPlace is a value in one of the driftObjects.
type driftPlace struct{ kind, pointer string }

var (
	// writtenPlaces can be changed and removed.
	writtenPlaces = []driftPlace{
		{"ConfigMap", "/data/k"}, {"ConfigMap", "/data/ignored"}, {"ConfigMap", "/data/text"}, {"Secret", "/data/k"},
		{"Secret", "/metadata/labels/tier"}, {"Service", "/spec/selector/app"}, {"Blob", "/spec/image"}, {"Blob", "/spec/paused"},
		{"Blob", "/spec/sync/heal"}, {"Blob", "/spec/sync/automated"}, {"Blob", "/spec/subsets/0/labels/app"},
		{"Blob", "/spec/subsets/0/mirror"}, {"Blob", "/spec/subsets/1/mode"}, {"Blob", "/spec/template/mountToken"},
	}
	// booleanPlaces are removed more often, because a missing false is easy to take for the work of a controller.
	booleanPlaces = []driftPlace{{"Blob", "/spec/paused"}, {"Blob", "/spec/sync/heal"}, {"Blob", "/spec/subsets/0/mirror"}}
	// freePlaces can be added.
	freePlaces = []driftPlace{
		{"ConfigMap", "/data/more"}, {"Secret", "/metadata/labels/more"}, {"Service", "/spec/selector/hash"}, {"Blob", "/spec/more"},
		{"Blob", "/spec/subsets/0/labels/hash"}, {"Blob", "/spec/subsets/1/block"},
	}
)

const driftController = "some-operator"

// A driftHistory lets others write to the objects of a component. It judges plans only by the live objects,
// the manifests, and who has written what.
type driftHistory struct {
	*story
	random *rand.Rand
	// manifests are those of the current turn, by kind.
	manifests map[string]*unstructured.Unstructured
	// edits are those in the manifests of the current turn.
	edits []driftEdit
	// respelled are the values that the controller has left behind during the last wait.
	respelled map[driftPlace][]any
	// added are the additions of the controller in a turn without other writes.
	added map[driftPlace]any
}

// COMPONENT_TEST_SEED plays one history again.
func TestEmptyPlansAreTrueAndPlansSettle(t *testing.T) {
	t.Parallel()
	for _, seed := range testneed.Seeds(20, 1, 153869270) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			h := driftHistory{story: newRig(t).blobStory("{}"), random: rand.New(rand.NewPCG(seed, 0))} // it has to be repeatable
			h.component.IgnoreFields = component.FieldPaths{"ConfigMap/*/x": {"/data/ignored"}}
			// The interval would also write back what a controller has respelled, which is no drift and has no entry.
			h.withinReapplyInterval()
			for turn := 0; turn < 12 && !t.Failed(); turn++ {
				h.play(turn)
			}
		})
	}
}

// play is one update, with writes before its plan, during its wait and afterwards. It ends without drift.
func (h *driftHistory) play(turn int) {
	onlyAdditions := h.random.IntN(3) == 0
	h.added = map[driftPlace]any{}
	if turn > 0 {
		h.disturb("before the plan", onlyAdditions)
		h.judge(onlyAdditions)
	}
	nulled := h.editManifests(turn)
	h.respelled = map[driftPlace][]any{}
	h.duringWait(strconv.Itoa(turn), func() {
		h.wantArrived(nulled)
		h.disturb("during the wait", onlyAdditions)
	})
	result, err := h.apply()
	h.must(err)
	if empty := h.judge(onlyAdditions); empty == strings.Contains(text(result.Warnings), "edited during the apply") && len(h.respelled) == 0 {
		h.Errorf("the plan is empty: %t, but the apply has said:\n%s", empty, text(result.Warnings))
	}
	h.disturb("afterwards", onlyAdditions)
	if !h.judge(onlyAdditions) {
		h.mustApply()
		h.judge(onlyAdditions)
	}
}

func (h *driftHistory) liveOf(kind string) *unstructured.Unstructured {
	return h.mustLive(object.IDOf(h.manifests[kind]).String())
}

// disturb draws up to two writes.
func (h *driftHistory) disturb(moment string, onlyAdditions bool) {
	for range h.random.IntN(3) {
		writer, verb := []string{"kubectl-edit", "Mozilla", driftController}[h.random.IntN(3)], []string{"changes", "removes", "adds"}[h.random.IntN(3)]
		if onlyAdditions {
			writer, verb = driftController, "adds"
		}
		place := writtenPlaces[h.random.IntN(len(writtenPlaces))]
		if verb == "adds" {
			place = freePlaces[h.random.IntN(len(freePlaces))]
		} else if verb == "removes" && h.random.IntN(2) == 0 {
			place = booleanPlaces[h.random.IntN(len(booleanPlaces))]
		}
		live := h.liveOf(place.kind)
		var value any = fmt.Sprintf("v%03d", h.random.IntN(1000)) // It is also valid Base64.
		switch asked, _ := jsonvalue.ValueAt(h.manifests[place.kind].Object, place.pointer); written := asked.(type) {
		case bool:
			value = !written
		case map[string]any:
			verb = "removes"
		}
		jsonvalue.PutValueAt(live.Object, place.pointer, value)
		if verb == "removes" {
			live.Object = jsonvalue.Without(live.Object, []string{place.pointer}).(map[string]any)
		}
		h.Log(moment, writer, verb, place)
		_, err := h.client(live).Update(h.Context(), live, metav1.UpdateOptions{FieldManager: writer})
		h.must(err)
		if onlyAdditions {
			h.added[place] = value
		} else if moment == "during the wait" && writer == driftController {
			h.noteRespelled(place, live)
		}
	}
}

// noteRespelled notes what the cluster cannot tell from a write of the controller during the wait.
// The API server knows only the last writer of a list or a selector, and nobody as the author of a removal.
func (h *driftHistory) noteRespelled(at driftPlace, live *unstructured.Unstructured) {
	for _, place := range writtenPlaces {
		if place.kind != at.kind {
			continue
		}
		is, exists := jsonvalue.ValueAt(live.Object, place.pointer)
		asked, _ := jsonvalue.ValueAt(h.manifests[place.kind].Object, place.pointer)
		sameValue := slices.ContainsFunc([]string{"/spec/subsets", "/spec/selector"}, func(outer string) bool {
			return strings.HasPrefix(place.pointer, outer) && strings.HasPrefix(at.pointer, outer)
		})
		empty := asked == false || reflect.DeepEqual(asked, map[string]any{})
		switch {
		case sameValue, place == at && exists:
			h.respelled[place] = append(h.respelled[place], is)
		case empty:
			h.respelled[place] = append(h.respelled[place], nil)
		}
	}
}

// judge makes a plan, compares its verdict with the live objects, and reports whether it is empty.
func (h *driftHistory) judge(onlyAdditions bool) bool {
	h.refreshBothWays()
	empty := h.mustPlan().NothingToDo
	live := map[string]*unstructured.Unstructured{}
	for kind := range h.manifests {
		live[kind] = h.liveOf(kind)
	}
	intact := true
	for _, place := range writtenPlaces {
		asked, _ := jsonvalue.ValueAt(h.manifests[place.kind].Object, place.pointer)
		is, _ := jsonvalue.ValueAt(live[place.kind].Object, place.pointer)
		if reflect.DeepEqual(asked, is) || place.pointer == "/data/ignored" {
			continue
		}
		intact = false
		if empty && !slices.Contains(h.respelled[place], is) {
			h.Errorf("the plan is empty, but %v is %.20v instead of %.20v", place, is, asked)
		}
	}
	if !intact {
		clear(h.added) // The correction of a value also removes what was added to it.
	} else if onlyAdditions && !empty {
		h.Errorf("only a controller has added values, but the plan is not empty: %v", h.prior.Changes)
	}
	for place, value := range h.added {
		if is, _ := jsonvalue.ValueAt(live[place.kind].Object, place.pointer); is != value {
			h.Errorf("the controller has added %v at %v, but it is %v", value, place, is)
		}
	}
	return empty
}

// A driftEdit is what the user writes at a place of a manifest.
type driftEdit struct {
	driftPlace
	value any
}

// driftEdits leave each list item recognisable: the one without a name only gains or loses a key.
var driftEdits = []driftEdit{
	{driftPlace{"ConfigMap", "/data/k"}, "b"}, {driftPlace{"Service", "/spec/selector/app"}, "api"},
	{driftPlace{"Blob", "/spec/paused"}, true}, {driftPlace{"Blob", "/spec/sync/heal"}, false},
	{driftPlace{"Blob", "/spec/subsets/0/labels/app"}, "api"}, {driftPlace{"Blob", "/spec/subsets/0/mirror"}, true},
	{driftPlace{"Blob", "/spec/subsets/0/labels/hash"}, nil}, {driftPlace{"Blob", "/spec/subsets/1/block"}, nil},
}

// editManifests draws the manifests of a turn. It returns the places with a null that the last turn did not have.
func (h *driftHistory) editManifests(turn int) (nulled []driftPlace) {
	h.manifests = map[string]*unstructured.Unstructured{}
	objects := h.parse(strings.ReplaceAll(driftObjects, "TURN", strconv.Itoa(turn)))
	for _, obj := range objects {
		h.manifests[obj.GetKind()] = obj
	}
	former := h.edits
	h.edits = slices.DeleteFunc(slices.Clone(driftEdits), func(driftEdit) bool { return h.random.IntN(5) >= 2 })
	h.Log("the user writes", h.edits)
	for _, edit := range h.edits {
		jsonvalue.PutValueAt(h.manifests[edit.kind].Object, edit.pointer, edit.value)
		if edit.value == nil && !slices.Contains(former, edit) {
			nulled = append(nulled, edit.driftPlace)
			delete(h.added, edit.driftPlace)
		}
	}
	var documents []string
	for _, obj := range objects {
		documents = append(documents, canonical(obj.Object))
	}
	h.write(gated("---\n"+strings.Join(documents, "\n---\n"), turn))
	return nulled
}

// wantArrived checks the live objects right after their writes.
func (h *driftHistory) wantArrived(nulled []driftPlace) {
	for _, edit := range h.edits {
		is, _ := jsonvalue.ValueAt(h.liveOf(edit.kind).Object, edit.pointer)
		if counts := edit.value != nil || slices.Contains(nulled, edit.driftPlace); counts && is != edit.value {
			h.Errorf("the user has written %v, but the value is %v", edit, is)
		}
	}
}
