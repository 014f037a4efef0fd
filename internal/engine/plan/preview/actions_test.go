package preview

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestActionsAreOnlyThoseThatTheSecondPlanRepeats(t *testing.T) {
	const key = "A/a"
	generatedName := func(p *Preview) {
		p.Planned.UnknownNames = true
		p.Planned.UnknownContent[key] = true
	}
	variable := func(p *Preview) { p.Component.Unresolved = []string{"REGION"} }
	repair := func(p *Preview) {
		prior := record.Prior{State: record.State{Changes: map[string]string{key: "missing"}}}
		p.Baseline = record.NewBaseline(record.Found{}, &prior)
	}
	uses := func(p *Preview) { p.Desired.UsesUnknown = map[string]bool{key: true} }
	unknownEntry := func(p *Preview) { p.Planned.UnknownChange = map[string]bool{key: true} }
	setting := func(p *Preview) { p.UnknownSettings = true }
	removal := func(p *Preview) {
		p.Baseline.Prior.Objects = map[string]string{key: `{"x":1}`, "A/b": `{"x":1}`}
		p.Planned.Fates = leave.Fates{{Item: record.Item{Key: "A/b"}}}
	}
	const repaired = "A/a: deleted outside Terraform; to add\n"

	for name, test := range map[string]struct {
		steps []func(*Preview)
		want  string
		known bool
	}{
		"a create": {nil, "A/a: to add\n", true},
		"a repair": {[]func(*Preview){repair}, repaired, true},
		"the plan cannot tell whether it adopts": {
			[]func(*Preview){func(p *Preview) { p.Planned = p.Planned.WithoutCluster() }}, "A/a: to add\n", true,
		},
		"a generated value": {
			[]func(*Preview){func(p *Preview) { p.Planned.UnknownContent[key] = true }}, "A/a: to add\n", true,
		},
		"a generated name":                           {[]func(*Preview){generatedName}, "", true},
		"the name of another is generated":           {[]func(*Preview){func(p *Preview) { p.Planned.UnknownNames = true }}, "A/a: to add\n", true},
		"an unknown entry":                           {[]func(*Preview){unknownEntry}, "", true},
		"an unknown variable in a create":            {[]func(*Preview){variable, uses}, "A/a: to add\n", true},
		"and beside a generated name":                {[]func(*Preview){variable, generatedName}, "", false},
		"an update does not use an unknown variable": {[]func(*Preview){variable, repair}, repaired, true},
		"an update uses it":                          {[]func(*Preview){variable, repair, uses}, repaired, false},
		"it decides about an entry, but not about a deletion": {
			[]func(*Preview){variable, repair, removal, unknownEntry}, "A/b: to delete\n", false,
		},
		"an unknown setting":          {[]func(*Preview){setting}, "", false},
		"it decides about a deletion": {[]func(*Preview){setting, repair, removal}, "", false},
		"a suspended component":       {[]func(*Preview){func(p *Preview) { p.Component.Suspend = true }}, "", true},
	} {
		p := firstPlan(&component.Want{Key: key}, `{"x":1}`)
		for _, step := range test.steps {
			step(&p)
		}
		if got, known := p.Actions(false); got != test.want || known != test.known {
			t.Errorf("%s: got %q, known %v", name, got, known)
		}
	}
}
