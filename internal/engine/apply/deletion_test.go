package apply

import (
	"context"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/ledger"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func offlineDeletion(rec *record.Record) *deletion {
	s := session.New(session.Options{})
	owner := component.NewOwner("cluster", "shop", "web")
	return &deletion{access: s, owner: owner, ledger: ledger.OfStandIn(s, rec, owner)}
}

func TestWhenARefusedDeletionRestoresItsRecord(t *testing.T) {
	for name, c := range map[string]struct {
		phase        record.Phase
		interruption error
		want         bool
	}{
		"it has waited for dependents":    {phase: record.DeletionPending, want: true},
		"Ctrl-C has ended that wait":      {record.DeletionPending, context.Canceled, true},
		"another run has taken the Lease": {record.DeletionPending, fault.ErrLostLease, false},
		"it has not changed the record":   {phase: record.Ready},
	} {
		d, before := offlineDeletion(&record.Record{Phase: c.phase}), &record.Record{Phase: record.Ready}
		err := d.restoreRecord(testinput.Context(t, c.interruption), before, testinput.ErrDenied)
		if got := d.ledger.Record() == before; got != c.want || err == nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}

func TestWhichObjectsAStepOfADeletionRemoves(t *testing.T) {
	done, due, later := record.Item{ID: testinput.ID(web)}, record.Item{ID: testinput.ID(db)}, record.Item{ID: testinput.ID("Namespace/shop")}
	d := offlineDeletion(&record.Record{Inventory: []record.Item{done, due, later}})
	d.ledger.Deleted(&leave.Fate{Item: done})
	if diff := cmp.Diff(leave.Fates{{Item: due}}, d.remainingRemovals([]object.ID{later.ID})); diff != "" {
		t.Error(diff)
	}
}

func TestWhenADeletionRepeatsAStep(t *testing.T) {
	for name, c := range map[string]struct {
		err      error
		timeLeft time.Duration
		want     bool
	}{
		"the API server restarts":     {testinput.ErrUnreachable, time.Hour, true},
		"it has done so for too long": {testinput.ErrUnreachable, -time.Second, false},
		"a webhook denies a deletion": {testinput.ErrDenied, time.Hour, false},
	} {
		if got := offlineDeletion(&record.Record{}).mayRepeatStep(c.err, time.Now().Add(c.timeLeft)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenADeletionWarnsOfLostHooks(t *testing.T) {
	for name, c := range map[string]struct {
		manifest      string
		skipped, want bool
	}{
		"the lost record had one":    {manifest: "pre-delete " + migration, want: true},
		"the user skips them anyway": {manifest: "pre-delete " + migration, skipped: true},
		"the chart has none":         {manifest: migration},
	} {
		d := Deletion{SkipDeleteHooks: c.skipped}
		d.Prior.Private.ManifestDigests = map[string]string{c.manifest: "digest"}
		if got := lostHooksWarning(d); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichDamagedSecretsStopAReplacement(t *testing.T) {
	const login = "Secret/shop/login"
	d := offlineDeletion(&record.Record{})
	ownedBy := func(hash string) string { return testinput.Label(object.AnnotationPrefix+"/owner-id", hash) }
	for name, c := range map[string]struct {
		secret *unstructured.Unstructured
		want   bool
	}{
		"no whole one":                        {testinput.Object(login, ownedBy(d.owner.Hash), "data: {password: YQ==}"), false},
		"one that has lost its key":           {testinput.Object(login, ownedBy(d.owner.Hash)), true},
		"one that was restored without it":    {testinput.Object(login), true},
		"none that another component now has": {testinput.Object(login, ownedBy("other")), false},
	} {
		if err := d.checkSecretIsWhole(testinput.ID(login), c.secret, []string{"password"}); (err != nil) != c.want {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
