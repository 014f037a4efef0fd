package leave

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
)

func TestWhichDataAnUpdateDeletes(t *testing.T) {
	const (
		namespace  = "Namespace/n"
		volume     = "PersistentVolume/disk"
		definition = "CustomResourceDefinition.apiextensions.k8s.io/databases.example.com"
		ofSet      = "PersistentVolumeClaim/n/data-db-0"
		ofDatabase = "PersistentVolumeClaim/n/orders-1"
	)
	type keys = []string
	then := func(first, second func(*pruning)) func(*pruning) {
		return func(p *pruning) {
			first(p)
			second(p)
		}
	}
	inDeletedNamespace := func(change func(*pruning)) func(*pruning) { return then(deleting(namespace), change) }
	nothing := func(*pruning) {}

	for name, test := range map[string]struct {
		objects keys
		change  func(*pruning)
		// staying are the objects that the prune leaves in the cluster, and lost the data that its plan names.
		staying, lost keys
	}{
		"a PVC, a PV, a Namespace and a CRD leave": {
			keys{claimKey, volume, namespace, definition}, nothing, keys{definition, namespace, volume, claimKey}, nil,
		},
		"they ask for the deletion": {
			keys{claimKey, volume, definition}, deleting(claimKey, volume, definition), nil, keys{definition, volume, claimKey},
		},
		"only the component says Delete": {
			keys{claimKey}, func(p *pruning) { p.item(claimKey).DeletePolicy = component.DeleteDelete }, keys{claimKey}, nil,
		},
		"the PVC asks to outlive a destroy": {
			keys{claimKey}, func(p *pruning) { p.annotate(claimKey, component.DeleteOrphanOnDelete) }, keys{claimKey}, nil,
		},
		"it was never bound": {keys{claimKey}, func(p *pruning) { p.see(claimKey, loss.DataOwner{Unbound: true}) }, nil, nil},
		"it is terminating":  {keys{claimKey}, func(p *pruning) { p.see(claimKey, loss.DataOwner{Gone: true}) }, nil, nil},

		"a StatefulSet has whenDeleted: Delete": {keys{setKey}, nothing, nil, nil},
		"it also asks for the deletion":         {keys{setKey}, deleting(setKey), nil, keys{ofSet}},
		"a custom resource owns a PVC":          {keys{databaseKey}, nothing, keys{databaseKey}, nil},
		"that one asks for the deletion":        {keys{databaseKey}, deleting(databaseKey), nil, keys{ofDatabase}},

		"the Namespace asks for the deletion": {
			keys{namespace, claimKey, setKey, databaseKey, volume}, deleting(namespace),
			keys{volume}, keys{namespace, ofSet, claimKey, ofDatabase},
		},
		"it stays in the manifests": {
			keys{namespace, claimKey}, inDeletedNamespace(func(p *pruning) { p.render(namespace, "{}") }), keys{claimKey}, nil,
		},
		"it moves to another component": {
			keys{namespace, claimKey},
			inDeletedNamespace(func(p *pruning) { p.Baseline.Prior.Private.MovesTo = map[string]string{namespace: "n/other"} }),
			keys{namespace, claimKey}, nil,
		},
		"its PVC was adopted": {
			keys{namespace, claimKey}, inDeletedNamespace(func(p *pruning) { p.item(claimKey).Adopted = true }),
			keys{claimKey}, keys{namespace},
		},
		"its PVC is marked to keep": {
			keys{namespace, claimKey}, inDeletedNamespace(func(p *pruning) { p.annotate(claimKey, component.DeleteOrphan) }),
			keys{claimKey}, keys{namespace},
		},
		"the PVC is in another Namespace": {
			keys{"Namespace/other", claimKey}, deleting("Namespace/other"), keys{claimKey}, keys{"Namespace/other"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			objects := map[string]string{}
			for _, key := range test.objects {
				objects[key] = "{}"
			}
			p := newPruning(objects)
			p.Baseline.Record.Generated = nil
			p.deleteWithSet(loss.PVC{Name: "data-db-0"})
			p.see(databaseKey, loss.DataOwner{PVCs: []loss.PVC{{Name: "orders-1"}}})
			test.change(p)

			fates := p.fates()
			if diff := cmp.Diff(test.staying, sortedKeys(fates.Where((*Fate).Stays))); diff != "" {
				t.Errorf("staying: %s", diff)
			}
			if diff := cmp.Diff(test.lost, fates.Losses().Keys()); diff != "" {
				t.Errorf("lost: %s", diff)
			}

			possible := PossibleLosses(p.Baseline.Prior, p.Component).Keys()
			for _, key := range test.lost {
				if !slices.Contains(possible, key) {
					t.Errorf("a plan with unknown manifests does not name %s", key)
				}
			}
			if len(test.lost) == 0 && !slices.Contains(test.objects, namespace) && len(possible) > 0 {
				t.Errorf("a plan with unknown manifests warns of %s", possible)
			}
		})
	}
}

func TestWhichDataADestroyDeletes(t *testing.T) {
	const ofSet, ofDatabase = "PersistentVolumeClaim/n/data-db-0", "PersistentVolumeClaim/n/orders-1"
	type keys = []string
	for name, test := range map[string]struct {
		objects, adopted keys
		policy           component.DeletePolicy
		staying, lost    keys
	}{
		"what it has created": {objects: keys{claimKey, setKey, databaseKey}, lost: keys{ofSet, claimKey, ofDatabase}},
		"nothing adopted":     {adopted: keys{claimKey, setKey, databaseKey}, staying: keys{databaseKey, claimKey}},
		"unless it asks for that": {
			adopted: keys{claimKey, setKey, databaseKey}, policy: component.DeleteDelete, lost: keys{ofSet, claimKey, ofDatabase},
		},
		"a request to outlive a prune is none": {adopted: keys{claimKey}, policy: component.DeleteOrphanOnApply, staying: keys{claimKey}},
		"an own Namespace takes no adopted StatefulSet's PVC": {
			objects: keys{namespaceKey}, adopted: keys{setKey}, lost: keys{namespaceKey},
		},
	} {
		objects := map[string]string{}
		for _, key := range slices.Concat(test.objects, test.adopted) {
			objects[key] = "{}"
		}
		p := newPruning(objects)
		p.Occasion = DestroyPlan
		p.Live.HasNoPasswords = true
		p.deleteWithSet(loss.PVC{Name: "data-db-0"})
		p.see(databaseKey, loss.DataOwner{PVCs: []loss.PVC{{Name: "orders-1"}}})
		for _, key := range test.adopted {
			p.item(key).Adopted = true
			if test.policy != "" {
				p.annotate(key, test.policy)
			}
		}

		fates := p.fates()
		if diff := cmp.Diff([]keys{test.staying, test.lost}, []keys{sortedKeys(fates.Where((*Fate).Stays)), fates.Losses().Keys()}); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
