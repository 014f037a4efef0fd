package safeguard

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichCRDsMayLoseTheirOperator(t *testing.T) {
	kept := orphaningOf(databaseCRD, record.Traits{})
	rendered := testchange.Of(decide.Keep, databaseCRD)
	for name, c := range map[string]struct {
		removals removalList
		changes  changeList
		want     bool
	}{
		"a destroy deletes the operator, and keeps the CRD": {removals: removalList{deletionOf(operator), kept}, want: true},
		"it keeps the operator, too":                        {removals: removalList{orphaningOf(operator, record.Traits{}), kept}},
		"it deletes only a Job":                             {removals: removalList{deletionOf("Job.batch/infra/setup"), kept}},
		"it deletes the CRD, too":                           {removals: removalList{deletionOf(operator), deletionOf(databaseCRD)}},
		"it has only patched the CRD": {
			removals: removalList{deletionOf(operator), orphaningOf(databaseCRD, record.Traits{IsPatch: true})},
		},
		"an update removes the last workload": {removalList{deletionOf(operator)}, changeList{rendered}, true},
		"an update renames the operator": {
			removals: removalList{deletionOf(operator)},
			changes:  changeList{rendered, testchange.Of(decide.Create, operator+"-v2")},
		},
	} {
		if got := offlineSafeguard().abandonedCRDs(c.removals, c.changes); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestWhichInstancesOutliveTheirOperator(t *testing.T) {
	definition := rootOf(databaseCRD)
	warned := []WithoutOperator{{Kind: managedDatabases.id.GroupKind(), Names: []string{"shop/orders"}}}
	refused := []WithoutOperator{{Kind: managedDatabases.id.GroupKind(), Names: []string{"shop/orders"}, Refused: true}}
	for name, c := range map[string]struct {
		results []scanResult
		managed []string
		want    []WithoutOperator
	}{
		"an instance that nothing deletes":   {results: []scanResult{scanOf(definition, blocks, database)}, want: warned},
		"one whose finalizer has yet to run": {results: []scanResult{scanOf(definition, awaited, database)}, want: warned},
		"none that the component deletes":    {results: []scanResult{scanOf(definition, derived, database)}},
		"none that a destroy waits for":      {[]scanResult{scanOf(managedDatabases, awaited, database)}, []string{"Db.example.org"}, nil},
		"an additional managed type, only once": {
			[]scanResult{scanOf(definition, blocks, database), scanOf(managedDatabases, blocks, database)},
			[]string{"Db.example.org"}, refused,
		},
	} {
		g := Safeguard{managedTypes: component.ParseTypePatterns(c.managed)}
		if diff := cmp.Diff(c.want, g.remainingInstances(c.results)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhatOtherComponentsOfTheRunDelete(t *testing.T) {
	for name, c := range map[string]struct {
		owner         string
		deleted, want bool
	}{
		"another component deletes the instance": {owner: "other", deleted: true, want: true},
		"it only updates the instance":           {owner: "other"},
		"the plan is that of this component":     {owner: "ours", deleted: true},
	} {
		g := offlineSafeguard()
		g.peers.Changing.Store(session.Operation{Owner: c.owner}, map[object.ID]bool{testinput.ID(database): c.deleted})
		if got := g.deletedByOthers().Has(testinput.ID(database)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
