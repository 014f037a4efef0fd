package provider

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/trial"
)

// planTrait is one way in which a plan differs from that of a create without adoptions.
type planTrait = func(*plan.Plan)

func createPlan(traits ...planTrait) *plan.Plan {
	p := &plan.Plan{}
	p.Preview.Baseline.ClusterID = "cluster"
	p.Preview.Desired.Rendered = &desired.Rendered{}
	for _, trait := range traits {
		trait(p)
	}
	return p
}

func adopting(overwrite decide.Overwrite, keys ...string) planTrait {
	return func(p *plan.Plan) {
		for _, key := range keys {
			change := decide.Change{Want: &component.Want{Key: key}}
			change.AtPlan.Takeover.Overwrite = overwrite
			p.Checked.Changes = append(p.Checked.Changes, decide.Assuming(decide.Adopt, change))
		}
	}
}

func TestWhatAPlanPromisesToOverwrite(t *testing.T) {
	certain := adopting(decide.Overwrites, "B/b", "A/a")
	possible := adopting(decide.MayOverwrite, "C/c")
	vanished := func(p *plan.Plan) { p.Checked.Changes[0].CreateAbsent() }
	deferred := func(p *plan.Plan) { p.Deferral = &trial.Deferral{} }
	atApply := func(p *plan.Plan) { p.Preview.Component.RenderAtApply = true }
	offline := func(p *plan.Plan) { p.Preview.Baseline.Found = record.Found{} }
	chart := func(p *plan.Plan) { p.Preview.Desired.Rendered.Chart = true }
	update := func(p *plan.Plan) { p.Preview.Baseline.Prior = &record.Prior{} }
	findsFinished := func(p *plan.Plan) { p.Preview.Baseline.Record = &record.Record{Phase: record.Ready} }
	findsFailed := func(p *plan.Plan) { p.Preview.Baseline.Record = &record.Record{} }
	inherits := func(p *plan.Plan) { p.Checked.Changes[0].AtPlan.Takeover.Inherited = true }
	always := func(p *plan.Plan) { p.Preview.Component.Defaults.Adoption = component.AdoptAlways }
	stricter := func(p *plan.Plan) {
		p.Preview.Desired.Rendered.Wants = []*component.Want{{Policies: component.Policies{Adoption: component.AdoptIfUnowned}}}
	}
	unrendered := func(p *plan.Plan) { p.Preview.Desired.Rendered = nil }
	both, null, unknown := types.StringValue("A/a\nB/b\n"+deliberateStop), types.StringNull(), types.StringUnknown()

	for name, c := range map[string]struct {
		plan           *plan.Plan
		replaces       *record.Private
		unknownCluster bool
		want           types.String
	}{
		"no adoption":                        {plan: createPlan(), want: null},
		"an adoption that only adds":         {plan: createPlan(adopting(decide.NoOverwrite, "A/a")), want: null},
		"adoptions that lose values":         {plan: createPlan(certain), want: both},
		"an object has vanished since":       {plan: createPlan(certain, vanished), want: types.StringValue("A/a\n" + deliberateStop)},
		"the user may only read":             {plan: createPlan(certain, possible), want: unknown},
		"other components change the chart":  {plan: createPlan(certain, possible, deferred), want: both},
		"the estimate of render_at_apply":    {plan: createPlan(certain, deferred, atApply), want: both},
		"that estimate without a dry run":    {plan: createPlan(possible, deferred, atApply), want: unknown},
		"a replacement":                      {plan: createPlan(), replaces: &record.Private{}, want: unknown},
		"a replacement that adopts always":   {plan: createPlan(always), replaces: &record.Private{}, want: null},
		"one of its manifests is stricter":   {plan: createPlan(always, stricter, offline), replaces: &record.Private{}, want: unknown},
		"an empty plan that adopts always":   {plan: createPlan(update, always, unrendered), want: null},
		"a component that may be tainted":    {plan: createPlan(findsFinished), want: unknown},
		"a tainted component with a rename":  {plan: createPlan(certain, inherits), want: unknown},
		"the retry of a failed create":       {plan: createPlan(findsFailed), want: null},
		"a new cluster with listed objects":  {plan: createPlan(offline), unknownCluster: true, want: unknown},
		"a new cluster with an estimate":     {plan: createPlan(offline, deferred, atApply), unknownCluster: true, want: null},
		"a chart that asks the new cluster":  {plan: createPlan(offline, chart), unknownCluster: true, want: null},
		"an update without its cluster":      {plan: createPlan(offline, update), unknownCluster: true, want: null},
		"a cluster that does not answer yet": {plan: createPlan(offline), want: null},
	} {
		if got := plannedOverwrites(c.plan, plan.Options{Replaces: c.replaces}, !c.unknownCluster); !got.Equal(c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestOverwritesNameEachOfManyObjects(t *testing.T) {
	var keys []string
	for i := range 200 {
		keys = append(keys, fmt.Sprintf("ConfigMap/shop/%03d", i))
	}
	want := strings.Join(keys, "\n") + "\n" + deliberateStop

	slices.Reverse(keys)
	if got := plannedOverwrites(createPlan(adopting(decide.Overwrites, keys...)), plan.Options{}, true); got.ValueString() != want {
		t.Errorf("got %s", got)
	}
}

func TestTheApplyOverwritesOnlyNamedObjects(t *testing.T) {
	both := createPlan(adopting(decide.Overwrites, "A/a"), adopting(decide.MayOverwrite, "B/b"))
	for name, c := range map[string]struct {
		approved types.String
		now      *plan.Plan
		refused  string
	}{
		"an adoption that only adds":      {types.StringNull(), createPlan(adopting(decide.NoOverwrite, "A/a")), ""},
		"both plans have lacked an input": {types.StringNull(), both, "A/a, B/b"},
		"the apply renders one more":      {types.StringValue("A/a\n" + deliberateStop), both, "B/b"},
		"a longer name was approved":      {types.StringValue("A/aa\nB/b"), both, "A/a"},
		"the plan has named all and more": {types.StringValue("A/a\nB/b\nC/c"), both, ""},
		"the plan has promised nothing":   {types.StringUnknown(), both, ""},
	} {
		err := refuseOverwrites(c.approved, c.now, "example.com")
		if (err != nil) != (c.refused != "") || err != nil && !strings.Contains(err.Error(), "adopt "+c.refused+", and") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
