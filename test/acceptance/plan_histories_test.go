package acceptance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A chart begins as a component, as a killed create, or as a helm_release. In each step its fields and objects come and
// go, after others have edited or restored them. The judge checks each apply, and the plan after it is empty.
//
// COMPONENT_TEST_SEED plays one history again.
func TestAccPlansAreTrueInRandomHistories(t *testing.T) {
	acceptance(t)
	for _, seed := range testneed.Seeds(60, 1, 2, 3) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			h := planHistory{story: newStory(t, "pasts"), random: rand.New(rand.NewPCG(seed, 0))}
			h.begin(seed)
			for step := 1; step <= 3 && !t.Failed(); step++ {
				for range 1 + h.random.IntN(3) {
					h.disturb()
				}
				h.drawChart(step)
				h.applyApproved()
			}
			h.destroy()
		})
	}
}

type planHistory struct {
	*story
	random *rand.Rand
}

// begin lets consecutive seeds take turns, so that a few of them have all beginnings.
func (h planHistory) begin(seed uint64) {
	h.makeNamespace()
	h.serveProjects()
	h.files(minimalChart)
	h.drawChart(0)
	switch seed % 3 {
	case 0:
		h.chart()
		h.terraform(0, approved...)
	case 1:
		h.chart()
		h.killCreate(3 + h.random.IntN(8))
	default:
		h.helmRelease()
		h.terraform(0, approved...)
		h.chart()
		h.file("moved.tf", movedRelease)
	}
}

// some joins a random choice of the texts.
func (h planHistory) some(separator string, texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(string) bool { return h.random.IntN(2) == 0 }), separator)
}

func (h planHistory) oneOf(texts ...string) string { return texts[h.random.IntN(len(texts))] }

// drawChart writes the manifests of a step. One key always changes, so that there is something to apply.
func (h planHistory) drawChart(step int) {
	container := "env: [{name: ALWAYS, value: a}, " + h.some(", ", "{name: A, value: "+h.oneOf("a", "b")+"}", "{name: B, value: b}") + "], " +
		h.some(", ", "args: ["+h.oneOf("-a", "-a, -b")+"]", "imagePullPolicy: "+h.oneOf("IfNotPresent", "Always"), "resources: {limits: {cpu: 1000m}}")
	workload := strings.NewReplacer("web:1", h.oneOf("web:1", "web:1", "web:2"), "spec: {selector", "spec: {"+h.oneOf("", "replicas: 1, ", "replicas: 2, ")+"selector")
	text := strings.Join([]string{
		settingsWith(fmt.Sprintf("step: s%d, ", step) + h.some(", ", "a: "+h.oneOf("a", "b"), "b: b", `text: "one\n`+h.oneOf("", `two\n`)+`"`)),
		workload.Replace(workloadWith("web", container)),
		"\n{apiVersion: GROUP/v1, kind: Project, metadata: {name: team, " + h.some(", ", "namespace: NAMESPACE", "labels: {a: a}") + "},\n" +
			"  spec: {roles: [{name: deploy, " + h.some(", ", "level: 1") + "}, " + h.some(", ", "{name: read}") + "]}}\n",
		h.some("---", workloadWith("extra", ""), drawnSettings("extra", "x"), drawnJob("migrate", `helm.sh/hook: "pre-install,pre-upgrade"`)),
	}, "---")
	h.Logf("the chart of step %d:%s", step, text)
	h.file("chart/templates/all.yaml", text)
}

// disturb lets somebody edit or restore an object. After a killed create, that may not exist.
func (h planHistory) disturb() {
	id, by := h.oneOf(judgedSettings, judgedWorkload, judgedWorkload, judgedProject), h.oneOf(unknownManager, unknownManager, editor)
	what, key := h.oneOf("edit", "edit", "add", "drop the managers", "restore"), h.oneOf("a", "b")
	if !h.exists(id) {
		return
	}
	h.Logf("%s: %s %s (%s)", by, what, id, key)
	switch {
	case what == "drop the managers":
		h.dropManagers(id)
	case what == "restore":
		h.restoreWithoutManagers(id)
	case id == judgedSettings:
		h.setBy(by, id, "edited", "data", key)
	case id == judgedProject && what == "edit":
		h.setBy(by, id, []any{map[string]any{"name": "deploy", "level": int64(9), "token": key}, map[string]any{"name": "admin"}}, "spec", "roles")
	case id == judgedProject:
		h.setBy(by, id, "edited", "metadata", "labels", key)
	case what == "add":
		h.addVariable(by, id, fmt.Sprintf("ADDED_%d", h.random.Uint32()))
	case key == "a":
		h.setImageBy(by, id)
	default:
		h.editBy(by, id, func(object map[string]any) { firstContainer(h.story, object)["args"] = []any{"-a", "-edited"} })
	}
}
