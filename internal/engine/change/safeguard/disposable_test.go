package safeguard

import (
	"crypto/sha256"
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func deletingNamespace(explicitly bool) func(*Safeguard) {
	return func(g *Safeguard) {
		traits := record.Traits{DeletePolicy: component.DeleteDelete, DeleteExplicit: explicitly}
		g.deleted[inNamespace.id] = &record.Item{ID: inNamespace.id, Traits: traits}
	}
}

func TestWhatADisposableNamespaceTakesAlong(t *testing.T) {
	const label = " label:example.com/left-by=x"
	const left = label + " released:app"
	for name, c := range map[string]struct {
		scene      string
		disposable bool
		want       outcome
	}{
		"a PVC that the plan has named":          {pvc + left + " approved", true, derived},
		"the same in a prune":                    {pvc + left + " approved pruned", true, derived},
		"one that a destroy has yet to name":     {pvc + left, true, namedLoss},
		"none that a prune has not named":        {pvc + left + " pruned", true, blocks},
		"none in an ordinary Namespace":          {pvc + left, false, blocks},
		"none with only the label":               {pvc + label + " approved", true, blocks},
		"none that was adopted":                  {pvc + left + " approved annotation:example.com/adopted=true", true, blocks},
		"none with a delete policy":              {pvc + left + " approved annotation:example.com/delete-policy=orphan", true, blocks},
		"none of somebody else":                  {pvc + " by:kubectl", true, blocks},
		"a ConfigMap that pods have required":    {"ConfigMap/n/a" + left, true, namedLoss},
		"no workload that was left":              {"Deployment.apps/n/a" + left, true, blocks},
		"no workload of a component still there": {"Deployment.apps/n/a of:app", true, blocks},
	} {
		_, r, o := readScene(t, c.scene, deletingNamespace(c.disposable))
		if got := r.judge(inNamespace, o); got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestWhatThePlanOfADisposableNamespaceExpectsOfOtherComponents(t *testing.T) {
	const web, db = "Deployment.apps/n/web", "Db.x.io/n/db"
	secret := func(name, of string) string {
		sum := sha256.Sum256([]byte(component.NewOwner("id", "n", of).ID))
		return fmt.Sprintf("Secret/n/%s by:ours label:app.kubernetes.io/managed-by=%[2]s label:%[2]s/owner-id=%x", name, object.AnnotationPrefix, sum[:16])
	}
	planning := func(g *Safeguard) {
		destroy := session.Operation{Owner: component.NewOwner("id", "n", "destroyed").ID, Destroy: true}
		g.peers.Changing.Store(destroy, map[object.ID]bool{testinput.ID(web): true, testinput.ID(db): true})
		g.peers.Changing.Store(session.Operation{Owner: component.NewOwner("id", "n", "updated").ID}, nil)
		*g = g.countingOnPeers([]cascadeRoot{inNamespace})
	}

	for name, c := range map[string]struct {
		scene     string
		want      outcome
		unplanned string
	}{
		"the run destroys the component":     {web + " of:destroyed", derived, ""},
		"that destroy keeps the object":      {web + "-2 of:destroyed", blocks, ""},
		"the run updates the component":      {web + "-2 of:updated", blocks, ""},
		"the component is not planned yet":   {web + "-2 of:app", derived, "n/app"},
		"its destroy would keep the object":  {web + "-2 of:app annotation:example.com/delete-policy=orphan", blocks, ""},
		"the Namespace's component keeps it": {web + "-2 of:c", blocks, ""},
		"no component has the object":        {web + "-2 by:kubectl", blocks, ""},
		"the PVC of a destroyed database":    {pvc + " owner:" + db + "; " + db + " of:destroyed", derived, ""},
		"the record of a destroyed one":      {secret("component.destroyed", "destroyed"), derived, ""},
		"the record of an updated one":       {secret("component.updated", "updated"), blocks, ""},
		"the record of an unplanned one":     {secret("component.app", "app"), derived, "n/app"},
		"a further part of that record":      {secret("component.app--0123abcd-1", "app"), derived, ""},
	} {
		_, r, o := readScene(t, c.scene, deletingNamespace(true), planning)
		if got := r.judge(inNamespace, o); got != c.want || o.unplannedPeer != c.unplanned {
			t.Errorf("%s: got %s and %q, want %s and %q", name, got, o.unplannedPeer, c.want, c.unplanned)
		}
	}

	_, r, o := readScene(t, web+" of:destroyed", deletingNamespace(false), planning)
	if got := r.judge(inNamespace, o); got != blocks {
		t.Errorf("an ordinary Namespace counts on other components: %s", got)
	}
}
