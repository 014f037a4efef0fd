package ledger

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// planFor returns a plan without objects. prior is nil for a create.
func planFor(rec *record.Record, prior *record.Prior) *plan.Plan {
	p := &plan.Plan{}
	p.Preview.Baseline = record.NewBaseline(record.Found{Record: rec}, prior)
	p.Preview.Desired.Rendered = &desired.Rendered{}
	return p
}

func TestWhichAppliesGetANewInstanceID(t *testing.T) {
	for name, c := range map[string]struct {
		instance     string
		prior        *record.Prior
		wantsAnother bool
	}{
		"no update":                         {"former", &record.Prior{}, false},
		"the first one after a Helm import": {"", &record.Prior{}, true},
		"a create that finds a record":      {"former", nil, true},
	} {
		got := Open(session.New(session.Options{}), planFor(&record.Record{Instance: c.instance}, c.prior)).Record().Instance
		if (got != c.instance) != c.wantsAnother {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhetherAComponentWithoutItsRecordStaysInstalled(t *testing.T) {
	for name, c := range map[string]struct{ wasInstalled, repeatsInstallHook, want bool }{
		"its state says that it was":      {wasInstalled: true, want: true},
		"its first apply had failed":      {},
		"an install Job has to run again": {wasInstalled: true, repeatsInstallHook: true},
	} {
		p := planFor(nil, &record.Prior{Private: record.Private{Installed: c.wasInstalled}})
		p.Preview.Planned.Hooks.AwaitsInstallTask = c.repeatsInstallHook
		if got := copyOrNewRecord(p).Installed; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichAppliesTheHistoryCallsInterrupted(t *testing.T) {
	for name, c := range map[string]struct {
		rec  record.Record
		want int
	}{
		"a killed one":    {record.Record{Phase: record.Processing}, 1},
		"no finished one": {record.Record{Phase: record.Ready}, 0},
		"none of Helm":    {record.Record{Phase: record.Processing, Reason: record.StatusHelmRelease, Release: &record.Release{}}, 0},
	} {
		if got := copyOrNewRecord(planFor(&c.rec, &record.Prior{})).History; len(got) != c.want {
			t.Errorf("%s: got %+v", name, got)
		}
	}
}

func TestWhenAnyFieldMayHaveASecret(t *testing.T) {
	for name, c := range map[string]struct {
		vary func(*plan.Plan)
		want bool
	}{
		"not with plain inputs": {func(*plan.Plan) {}, false},
		"with a password among the values": {
			func(p *plan.Plan) { p.Preview.Inputs.Values = map[string]any{"password": "heron-7-lake"} }, true,
		},
		"with decrypted files":     {func(p *plan.Plan) { p.Preview.Component.Decryption = &component.Decryption{} }, true},
		"with a template's lookup": {func(p *plan.Plan) { p.Preview.Desired.Rendered.LookedUp = true }, true},
	} {
		p := planFor(nil, nil)
		p.Preview.Inputs = &inputs.Set{}
		c.vary(p)
		l := ledgerOf(record.ItemReady)
		l.Plan(p)
		if got := l.Record().SecretInputs; got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichEntriesARepeatedPlanKeeps(t *testing.T) {
	for name, c := range map[string]struct {
		id      string
		reached bool
		want    record.ItemPhase
	}{
		"that of an applied object":      {settingsKey, true, record.ItemReady},
		"none of a later wave":           {settingsKey, false, record.Scheduled},
		"a reached object may have none": {"Secret/n/other", true, record.Scheduled},
	} {
		p := planFor(nil, nil)
		p.Preview.Inputs = &inputs.Set{}
		p.Checked.Changes = []*decide.Change{testchange.Of(decide.Create, c.id)}
		l := ledgerWith(record.Item{Phase: record.ItemReady})
		l.reached[testinput.ID(c.id)] = c.reached
		l.Plan(p)
		if got := l.Record().Inventory[0].Phase; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestWhichSecretsGetTheHashOfWhatWasSent(t *testing.T) {
	key := []byte("key")
	for name, c := range map[string]struct {
		sent, variable, want string
	}{
		"none that is sent as planned":        {sent: "debug: false"},
		"none that is not sent":               {sent: ""},
		"one that is sent with another text":  {sent: "debug: 'off'", want: object.KeyedHash(key, "off")},
		"a variable that is sent as a string": {"debug: 'false'", "false", object.KeyedHash(key, "false")},
	} {
		sent := &component.Want{
			Object:      testinput.Object(settingsKey, c.sent),
			Substituted: []object.Substituted{{Pointer: "/debug", Text: c.variable}},
		}
		masked := map[string]record.MaskedValue{"/debug": {Hash: object.KeyedHash(key, "false")}}
		noteSent(masked, sent, key)
		if got := masked["/debug"].Sent; got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhatAPlannedEntrySaysAboutTheLiveObject(t *testing.T) {
	recorded := func(traits record.Traits) testchange.Trait { return testchange.Recorded(record.Item{Traits: traits}) }
	findsNewer := func(c *decide.Change) { c.AtPlan.HeldBack = decide.LiveIsNewer }
	adopted := recorded(record.Traits{Adopted: true})
	for name, c := range map[string]struct {
		change              *decide.Change
		isNewer, wasAdopted bool
	}{
		"an ordinary update":          {change: testchange.Of(decide.Update, settingsKey, recorded(record.Traits{}))},
		"this plan finds a newer CRD": {change: testchange.Of(decide.Update, settingsKey, findsNewer), isNewer: true},
		"an earlier plan has found one": {
			change: testchange.Of(decide.Keep, settingsKey, recorded(record.Traits{LiveIsNewer: true})), isNewer: true,
		},
		"an adopted object cannot be read": {
			change: testchange.Of(decide.Keep, settingsKey, adopted, testchange.Unreadable), wasAdopted: true,
		},
		"a new object cannot be read":        {change: testchange.Of(decide.Create, settingsKey, testchange.Unreadable)},
		"an adopted object is created again": {change: testchange.Of(decide.Create, settingsKey, adopted)},
	} {
		item := plannedItem(session.New(session.Options{}), planFor(nil, nil), c.change)
		if item.LiveIsNewer != c.isNewer || item.Adopted != c.wasAdopted {
			t.Errorf("%s: got %+v", name, item.Traits)
		}
	}
}
