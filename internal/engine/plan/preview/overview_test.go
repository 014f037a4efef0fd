package preview

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

// firstPlan returns the preview of a create with one object.
func firstPlan(want *component.Want, text string) Preview {
	p := Preview{Desired: desired.Set{Rendered: &desired.Rendered{Wants: []*component.Want{want}}}}
	p.Baseline, p.Component.Namespace = record.NewBaseline(record.Found{}, nil), "default"
	p.Planned.Objects, p.Planned.UnknownContent = map[string]string{want.Key: text}, map[string]bool{want.Key: want.Nondeterministic != ""}
	p.Planned.Apply, p.Planned.Changes, p.Planned.counts = 1, map[string]string{want.Key: "created (1)"}, counts{created: 1}
	return p
}

func TestTheOverviewIsKnownOnlyIfAdoptionsAre(t *testing.T) {
	var cannotTell decide.Change
	cannotTell.AtPlan.Takeover.CreateOrAdopt = true
	for name, test := range map[string]struct {
		change        *decide.Change
		summary, want string
		known         bool
	}{
		"created": {decide.Assuming(decide.Create, decide.Change{}), "1 to create", "Overview: 1 to create\nNew: A a\n", true},
		"adopted": {
			decide.Assuming(decide.Adopt, decide.Change{}), "1 to adopt",
			"Overview: 1 to adopt\nAdopted: A a; only the plan's warnings show what the adoption overwrites\n", true,
		},
		"the plan cannot tell": {
			decide.Assuming(decide.Adopt, cannotTell), "1 to adopt", "Overview: 1 to create or adopt\nNew: A a\n", false,
		},
	} {
		test.change.Want = &component.Want{Key: "A/a"}
		p := firstPlan(test.change.Want, `{"x":1}`)
		p.Planned = p.Planned.WithAdoptions([]*decide.Change{test.change}, nil)
		if got, known := p.Overview(); got != test.want || known != test.known || p.Planned.Summary != test.summary {
			t.Errorf("%s: got %q, known %v, and the summary %q", name, got, known, p.Planned.Summary)
		}
	}
}

func TestTheOverviewDoesNotDependOnGeneratedValues(t *testing.T) {
	for name, test := range map[string]struct {
		want       component.Want
		text, line string
	}{
		"a checksum": {
			component.Want{Nondeterministic: component.NondeterministicContent, NondeterministicFields: []string{"/sum"}},
			`{"sum":"x7","spec":{"image":"web:1"}}`, "Images: A x7: web:1 (new)\n",
		},
		"an image": {
			component.Want{Nondeterministic: component.NondeterministicContent, NondeterministicFields: []string{"/spec/image"}},
			`{"spec":{"image":"web:x7"}}`, "Images: A x7: (sensitive) (new)\n",
		},
		"a name": {component.Want{Nondeterministic: component.NondeterministicIdentity, NondeterministicFields: []string{"/metadata/name"}}, `{"x":1}`, ""},
	} {
		test.want.Key = "A/x7"
		p := firstPlan(&test.want, test.text)
		p.Planned.UnknownNames = test.want.Nondeterministic == component.NondeterministicIdentity
		if got, known := p.Overview(); got != "Overview: 1 to create\n"+test.line || !known {
			t.Errorf("%s: got %q, known %v", name, got, known)
		}
	}
}

func TestAPlanThatChangesNoObjectHasNoOverview(t *testing.T) {
	unchanged, suspended := firstPlan(&component.Want{Key: "A/a"}, "{}"), firstPlan(&component.Want{Key: "A/a"}, "{}")
	unchanged.Planned.counts, suspended.Component.Suspend = counts{}, true
	for _, p := range []Preview{unchanged, suspended} {
		if text, known := p.Overview(); text != "" || !known {
			t.Errorf("got %q, known %v", text, known)
		}
	}
}
