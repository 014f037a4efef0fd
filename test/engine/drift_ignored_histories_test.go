package engine_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A drawnContainer has the fields of a container that an [ignoreHistory] writes and compares.
type drawnContainer struct {
	Name       string          `json:"name"`
	Image      string          `json:"image"`
	WorkingDir string          `json:"workingDir,omitempty"`
	Args       []string        `json:"args"`
	Env        []drawnVariable `json:"env,omitempty"`
}

type drawnVariable struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

// An ignoreHistory changes the containers of a Deployment, in its manifest and with kubectl. It predicts the result of
// each apply only from the pattern, the manifest and the live containers.
type ignoreHistory struct {
	*story
	random *rand.Rand
	// index and ignored are the end of the pattern, such as "*" and "image".
	index, ignored string
	manifest       []drawnContainer
	// words counts the names and values, so that all of them differ.
	words int
}

// byHand begins the names of the variables that kubectl adds.
const byHand = "hand"

// COMPONENT_TEST_SEED plays one history again.
func TestNewItemsGetIgnoredFieldsAndOthersKeepThem(t *testing.T) {
	t.Parallel()
	for _, seed := range testneed.Seeds(30, 1, 120118172, 120118196, 120118204) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			h := ignoreHistory{story: newRig(t).story("c", ""), random: rand.New(rand.NewPCG(seed, 0))}
			h.index = h.oneOf("*", "*", "0", "1")
			h.ignored = h.oneOf("image", "workingDir", "args/0", "env", "env/*/value", "env/0/value")
			h.component.IgnoreFields = component.FieldPaths{"*": {"/spec/template/spec/containers/" + h.index + "/" + h.ignored}}
			h.component.Defaults.Update = component.UpdatePolicy(h.oneOf(
				string(component.UpdateSSAOverride), string(component.UpdateSSAOverride), string(component.UpdateReplace)))
			h.Log("ignoring", h.index, h.ignored, "with", h.component.Defaults.Update)

			h.manifest = []drawnContainer{h.newContainer(), h.newContainer()}
			h.applyAndJudge(0, nil)
			for turn := 1; turn <= 8 && !t.Failed(); turn++ {
				for range h.random.IntN(3) {
					h.editWithKubectl()
				}
				for range 1 + h.random.IntN(2) {
					h.editManifest()
				}
				h.applyAndJudge(turn, h.liveContainers())
			}
		})
	}
}

func (h *ignoreHistory) oneOf(choices ...string) string { return choices[h.random.IntN(len(choices))] }

func (h *ignoreHistory) word(prefix string) string {
	h.words++
	return prefix + strconv.Itoa(h.words)
}

func (h *ignoreHistory) newVariable(prefix string) drawnVariable {
	return drawnVariable{Name: h.word(prefix), Value: h.word("value")}
}

func (h *ignoreHistory) newContainer() drawnContainer {
	return drawnContainer{
		Name:       h.word("container"),
		Image:      h.word("image"),
		WorkingDir: h.word("/dir"),
		Args:       []string{h.word("first"), h.word("second")},
		Env:        []drawnVariable{h.newVariable("var"), h.newVariable("var")},
	}
}

// changeValues gives a container other values in all fields but the names.
func (h *ignoreHistory) changeValues(c *drawnContainer) {
	c.Image = h.word("image")
	c.WorkingDir = h.word("/dir")
	c.Args = []string{h.word("first"), h.word("second")}
	for i := range c.Env {
		c.Env[i].Value = h.word("value")
	}
}

func (h *ignoreHistory) editManifest() {
	at := h.random.IntN(len(h.manifest))
	c := &h.manifest[at]
	step := h.oneOf("adds a container", "removes a container", "renames a container", "reorders the containers",
		"adds a variable", "removes a variable", "renames a variable", "reorders the variables", "changes values")
	h.Log("the manifest", step, "at", c.Name)

	// No list becomes empty, so a step that would remove the last item adds one.
	switch {
	case step == "removes a container" && len(h.manifest) > 1:
		h.manifest = slices.Delete(h.manifest, at, at+1)
	case step == "removes a container", step == "adds a container":
		h.manifest = slices.Insert(h.manifest, h.random.IntN(len(h.manifest)+1), h.newContainer())
	case step == "renames a container":
		c.Name = h.word("container")
	case step == "reorders the containers":
		slices.Reverse(h.manifest)
	case step == "removes a variable" && len(c.Env) > 1:
		c.Env = c.Env[1:]
	case step == "removes a variable", step == "adds a variable":
		c.Env = slices.Insert(c.Env, h.random.IntN(len(c.Env)+1), h.newVariable("var"))
	case step == "renames a variable":
		c.Env[h.random.IntN(len(c.Env))].Name = h.word("var")
	case step == "reorders the variables":
		slices.Reverse(c.Env)
	default:
		h.changeValues(c)
	}
}

func (h *ignoreHistory) editWithKubectl() {
	live := h.liveContainers()
	c := &live[h.random.IntN(len(live))]
	step := h.oneOf("changes values", "changes values", "removes a field", "adds a variable", "removes a variable",
		"reorders the containers")
	h.Log("kubectl", step, "at", c.Name)

	switch step {
	case "changes values":
		h.changeValues(c)
	case "removes a field":
		c.WorkingDir = ""
	case "adds a variable":
		c.Env = append(c.Env, h.newVariable(byHand))
	case "removes a variable":
		c.Env = c.Env[min(1, len(c.Env)):]
	default:
		slices.Reverse(live)
	}
	h.edit("Deployment.apps/web", `{"spec": {"template": {"spec": {"containers": `+h.encode(live)+`}}}}`)
}

func (h *ignoreHistory) encode(containers []drawnContainer) string {
	text, err := json.Marshal(containers)
	h.must(err)
	return string(text)
}

func (h *ignoreHistory) liveContainers() (containers []drawnContainer) {
	h.must(json.Unmarshal([]byte(canonical(h.field("Deployment.apps/web", "spec.template.spec.containers"))), &containers))
	return containers
}

// applyAndJudge applies the manifest. before are the live containers. The turn is a label, so each apply writes.
func (h *ignoreHistory) applyAndJudge(turn int, before []drawnContainer) {
	h.write(fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {turn: "%d"}}, spec: {replicas: 0,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: %s}}}}`, turn, h.encode(h.manifest)))
	h.mustApply()

	want := slices.Clone(h.manifest)
	for i, c := range want {
		existing := slices.IndexFunc(before, func(live drawnContainer) bool { return live.Name == c.Name })
		if existing >= 0 && h.selects(i) {
			want[i] = withLiveField(c, before[existing], h.ignored)
		}
	}

	// Outside of an ignored list, the variables of kubectl are the subject of other stories.
	got := h.liveContainers()
	for i := range got {
		if h.ignored != "env" || !h.selects(i) {
			got[i].Env = slices.DeleteFunc(got[i].Env, func(v drawnVariable) bool { return strings.HasPrefix(v.Name, byHand) })
		}
	}
	if diff := cmp.Diff(want, got, cmpopts.EquateEmpty()); diff != "" {
		h.Errorf("turn %d (-want +got):\n%s\nbefore:   %s\nmanifest: %s", turn, diff, h.encode(before), h.encode(h.manifest))
	}
}

// selects reports whether the pattern is about the container at an index of the manifest.
func (h *ignoreHistory) selects(index int) bool {
	return h.index == "*" || h.index == strconv.Itoa(index)
}

// withLiveField returns a container of the manifest with the live value of its ignored field.
func withLiveField(c, live drawnContainer, field string) drawnContainer {
	switch field {
	case "image":
		c.Image = live.Image
	case "workingDir":
		c.WorkingDir = live.WorkingDir
	case "args/0":
		c.Args = []string{live.Args[0], c.Args[1]}
	case "env":
		c.Env = live.Env
	default:
		c.Env = slices.Clone(c.Env)
		for i, variable := range c.Env {
			existing := slices.IndexFunc(live.Env, func(v drawnVariable) bool { return v.Name == variable.Name })
			if existing >= 0 && (field == "env/*/value" || i == 0) {
				c.Env[i] = live.Env[existing]
			}
		}
	}
	return c
}
