package report

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/overview"
)

func TestAnObjectWithAnotherKey(t *testing.T) {
	for name, test := range map[string]struct {
		former, entry string
		facts         overview.ObjectFacts
		want          string
	}{
		"its key loses the namespace": {
			"Queue.x/apps/q", "updated (2)", overview.ObjectFacts{FormerKeys: texts{"Queue.x/q": "Queue.x/apps/q"}},
			"update Queue.x/q\n.size -1 +2",
		},
		"a new object in another namespace gets its key": {
			"Queue.x/q", "created (2)", overview.ObjectFacts{FormerKeys: texts{"Queue.x/shop/q": "Queue.x/q"}, Deleted: []string{"Queue.x/shop/q"}},
			"delete Queue.x/shop/q\ncreate Queue.x/q\n +.size: 2",
		},
	} {
		after := state(texts{"Queue.x/q": test.entry}, texts{"Queue.x/q": `{"size":2}`})
		after["report_data"] = reportData(test.facts)
		before := state(texts{test.former: "created (1)"}, texts{test.former: `{"size":1}`})
		r := planOf(t, []string{"update"}, map[string]any{"before": before, "after": after})
		if diff := cmp.Diff(test.want, described(r.Components[0])); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestHarmlessTakeoversShareOneLine(t *testing.T) {
	r := &Report{}
	for i := range 4 {
		c := changed(fmt.Sprint("c", i), "update", Object{ID: fmt.Sprint("A/a", i), Action: "take over"})
		r.Components = append(r.Components, c)
		r.Messages = append(r.Messages, warningAt(c.Address, overview.HarmlessTakeover, fmt.Sprint("The release ", i)))
	}
	r.Messages = append(r.Messages, warningAt("component.c2", "Component a/c2 drops the values of its Helm release", ""))
	r.Components[3].Objects[0].Action = "update"

	for _, text := range allFormats(t, r) {
		text = strings.NewReplacer("<wbr>", "", "\n", " ").Replace(text)
		expectInOrder(t, text, "4 components take over their Helm releases without a restart")
		for address, needsALook := range map[string]bool{"component.c0": false, "component.c1": false, "component.c2": true, "component.c3": true} {
			if n := strings.Count(text, address); n == 0 || (n > 1) != needsALook || strings.Contains(text, "The release") {
				t.Errorf("%s appears %d times:\n%s", address, n, text)
			}
		}
	}
}
