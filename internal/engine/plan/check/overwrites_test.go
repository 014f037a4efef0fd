package check

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

const adoptedWidget = "Widget.example.com/shop/web"

var (
	adopter       = component.Owner{ID: "cluster/shop/web", Hash: "web"}
	adopterLabels = component.OwnerLabels{Prefix: "example.com"}
)

func TestWhichDifferencesLoseAValue(t *testing.T) {
	for name, c := range map[string]struct {
		live, predicted string
		loses           bool
	}{
		"an equal object":              {"spec: {a: 1}", "spec: {a: 1}", false},
		"an added field":               {"spec: {a: 1}", "spec: {a: 1, b: 2}", false},
		"a null that gets a value":     {"spec: {a: null}", "spec: {a: 1}", false},
		"a changed value":              {"spec: {a: 1}", "spec: {a: 2}", true},
		"a removed value":              {"spec: {a: 1, b: false}", "spec: {a: 1}", true},
		"a text that becomes a map":    {"spec: {a: x}", "spec: {a: {b: x}}", true},
		"a changed label":              {testinput.Label("team", "a"), testinput.Label("team", "b"), true},
		"another source of a volume":   {"spec: {emptyDir: {}}", "spec: {configMap: {name: a}}", true},
		"an empty list that is gone":   {"spec: {args: []}", "spec: {}", false},
		"an appended argument":         {"spec: {args: [a]}", "spec: {args: [a, b]}", false},
		"an argument that moves":       {"spec: {args: [a]}", "spec: {args: [b, a]}", true},
		"a removed argument":           {"spec: {args: [a, b]}", "spec: {args: [a]}", true},
		"an inserted variable":         {"spec: {env: [{name: a}]}", "spec: {env: [{name: b}, {name: a}]}", false},
		"a changed variable":           {"spec: {env: [{name: a, value: x}]}", "spec: {env: [{name: a, value: z}]}", true},
		"one item in the place of two": {"spec: {to: [{a: 1}, {a: 1, b: 2}]}", "spec: {to: [{a: 1, b: 2}]}", true},
		"a new status":                 {"status: {ready: true}", "status: {ready: false}", false},
		"a new generation":             {"metadata: {generation: 1}", "metadata: {generation: 2}", false},
		"the copy of kubectl":          {testinput.Annotation(object.LastAppliedAnnotation, "{}"), "spec: {}", false},
		"the label of a former owner":  {testinput.Label(adopterLabels.Owner(), "former"), "spec: {}", false},
	} {
		want := decide.NoOverwrite
		if c.loses {
			want = decide.Overwrites
		}
		change := testchange.Of(decide.Adopt, adoptedWidget, testchange.Live(c.live))
		predicted := testinput.Object(adoptedWidget, c.predicted)

		if got := overwriteOf(adopterLabels, adopter, change, predicted, nil); got != want {
			t.Errorf("%s, by the write: got %d, want %d", name, got, want)
		}
		if got := overwriteOf(adopterLabels, adopter, change, change.Live, predicted); got != want {
			t.Errorf("%s, by the takeover of fields: got %d, want %d", name, got, want)
		}
	}
}

func TestWhichChangesNeedANamedOverwrite(t *testing.T) {
	const former = "spec: {a: former}"
	changed := testinput.Object(adoptedWidget, "spec: {a: new}")
	equal := testinput.Object(adoptedWidget, former)
	leftBy := func(owner component.Owner) testchange.Trait {
		return testchange.Live(former, testinput.Annotation(adopterLabels.DisownedAnnotation(owner, component.Owner{})))
	}
	// The component has set the label at noon. Another manager has written at the given hour.
	labelled := func(hash, hour, subresource string) testchange.Trait {
		return testchange.Live(former, testinput.Label(adopterLabels.LeftBy(), hash), `metadata: {managedFields: [
  {manager: ours, time: '2026-01-02T12:00:00Z', fieldsV1: {'f:metadata': {'f:labels': {'f:example.com/left-by': {}}}}},
  {manager: other, time: '2026-01-02T`+hour+`:00:00Z', subresource: '`+subresource+`'}]}`)
	}
	terminating := testchange.Live(former, "metadata: {deletionTimestamp: '2026-01-02T12:00:00Z'}")
	plain := func(*decide.Change) {}
	always := func(c *decide.Change) { c.Policies.Adoption = component.AdoptAlways }
	inherited := func(c *decide.Change) { c.AtPlan.Takeover.Inherited = true }
	ofRelease := func(c *decide.Change) { c.AtPlan.Takeover.OfHelmRelease = true }
	mayLoseFields := func(c *decide.Change) { c.AtPlan.Unchecked.MayLoseFields = true }

	for name, c := range map[string]struct {
		action    decide.Action
		trait     testchange.Trait
		predicted *unstructured.Unstructured
		want      decide.Overwrite
	}{
		"an object of somebody else":          {decide.Adopt, plain, changed, decide.Overwrites},
		"data that another component left":    {decide.Adopt, leftBy(component.Owner{ID: "cluster/shop/db"}), changed, decide.Overwrites},
		"no dry run":                          {decide.Adopt, plain, nil, decide.MayOverwrite},
		"no dry run of the field takeover":    {decide.Adopt, mayLoseFields, equal, decide.MayOverwrite},
		"the first dry run has shown a loss":  {decide.Adopt, mayLoseFields, changed, decide.Overwrites},
		"an object of the component":          {decide.Update, plain, changed, decide.NoOverwrite},
		"the user has agreed with Always":     {decide.Adopt, always, nil, decide.NoOverwrite},
		"data that this component left":       {decide.Adopt, leftBy(adopter), changed, decide.NoOverwrite},
		"an orphan of this component":         {decide.Adopt, labelled("web", "11", ""), changed, decide.NoOverwrite},
		"an orphan with a newer status":       {decide.Adopt, labelled("web", "13", "status"), changed, decide.NoOverwrite},
		"an orphan that Helm has taken over":  {decide.Adopt, labelled("web", "13", ""), changed, decide.Overwrites},
		"an orphan of another component":      {decide.Adopt, labelled("db", "11", ""), changed, decide.Overwrites},
		"data of the replaced component":      {decide.Adopt, inherited, changed, decide.NoOverwrite},
		"an object of the imported release":   {decide.Adopt, ofRelease, changed, decide.NoOverwrite},
		"an object that only gets the labels": {decide.Adopt, testchange.Once, nil, decide.NoOverwrite},
		"an object that is being deleted":     {decide.Adopt, terminating, changed, decide.NoOverwrite},
	} {
		change := testchange.Of(c.action, adoptedWidget, testchange.Live(former), c.trait)
		if got := overwriteOf(adopterLabels, adopter, change, c.predicted, nil); got != c.want {
			t.Errorf("%s: got %d, want %d", name, got, c.want)
		}
	}
}
