package safeguard

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichOccupantsOfAKeptRootRefuseARun(t *testing.T) {
	const (
		theirs     = "Db.x.io/n/theirs by:kubectl"
		finalizer  = " finalizer:x.io/clean-up"
		orphaned   = " annotation:example.com/delete-policy=orphan"
		deployment = "Deployment.apps/n/app by:kubectl"
	)
	ours, leftByUs := " label:example.com/owner-id="+sceneOwner.Hash, " label:example.com/left-by="+sceneOwner.Hash

	for name, c := range map[string]struct {
		in       cascadeRoot
		protects protection
		scene    string
		want     string
	}{
		"a tenant's workload":               {inNamespace, protectsAll, deployment, "unasked"},
		"a tenant's PVC":                    {inNamespace, protectsAll, pvc + " by:kubectl", ""},
		"a tenant's Secret":                 {inNamespace, protectsAll, "Secret/n/a by:kubectl", ""},
		"a tenant's role":                   {inNamespace, protectsAll, "Role.rbac.authorization.k8s.io/n/a by:kubectl", ""},
		"a workload of the component":       {inNamespace, protectsAll, deployment + ours, ""},
		"one that it has left":              {inNamespace, protectsAll, deployment + leftByUs, ""},
		"one that an earlier release has":   {inNamespace, protectsAll, deployment + orphaned, ""},
		"one that another component has":    {inNamespace, protectsAll, deployment + " label:example.com/left-by=x", "unasked"},
		"an instance of others":             {inCRD, protectsAll, theirs, "unasked"},
		"one that is being finalized":       {inCRD, protectsAll, theirs + " terminating" + finalizer, "unasked"},
		"one with the delete policy orphan": {inCRD, protectsAll, theirs + orphaned + finalizer, "unasked"},
		"one whose CRD stays on request":    {inCRD, protectsOwnFinalizers, theirs + finalizer, ""},
		"one that the component deletes":    {inCRD, protectsAll, "Db.x.io/n/a own" + finalizer, ""},
		"one that it orphans":               {inCRD, protectsAll, "Db.x.io/n/leaving" + ours, ""},
		"an orphan with a finalizer":        {inCRD, protectsOwnFinalizers, "Db.x.io/n/leaving" + ours + finalizer, "undeletable"},
		"an earlier orphan with one":        {inCRD, protectsOwnFinalizers, theirs + leftByUs + finalizer, "undeletable"},
		"a finalizer of Kubernetes":         {inCRD, protectsOwnFinalizers, theirs + leftByUs + " finalizer:foregroundDeletion", ""},
		"an orphan whose CRD is of others":  {inCRD, protectsNothing, theirs + leftByUs + finalizer, ""},
		"an instance that moves away":       {inCRD, protectsOwnFinalizers, "Db.x.io/n/moving" + ours + finalizer, ""},
		"an additional managed type":        {inCRD, protectsAll, "Managed.x.io/n/a by:kubectl", ""},
	} {
		g, r, o := readScene(t, c.scene)
		g.managedTypes = component.ParseTypePatterns([]string{"Managed.x.io"})
		results := r.results([]cascadeRoot{c.in}, map[cascadeRoot][]*occupant{c.in: {o}})
		removals := removalList{orphaningOf("Db.x.io/n/leaving", record.Traits{}), keptFor(leave.Moved, "Db.x.io/n/moving")}

		var got string
		for _, found := range g.strandedIn([]keptRoot{{id: c.in.id, protects: c.protects}}, results, removals) {
			got = strings.Repeat("unasked", len(found.unasked)) + strings.Repeat("undeletable", len(found.undeletable))
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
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
