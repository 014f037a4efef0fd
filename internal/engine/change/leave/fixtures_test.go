package leave

import (
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

const (
	passwordKey  = "Secret/n/login"
	setKey       = "StatefulSet.apps/n/db"
	claimKey     = "PersistentVolumeClaim/n/files"
	heirKey      = "Secret/n/session"
	setClaimsKey = "PersistentVolumeClaim/n/data-db-*"
	databaseKey  = "Database.example.com/n/orders"

	generatedText = "x7Kq2mW9zR4pL8vN"
	withPassword  = `{"stringData":{"key":"` + generatedText + `"}}`

	readsLogin   = `"containers":[{"envFrom":[{"secretRef":{"name":"login"}}]}]`
	mountsClaim  = `{"spec":{` + readsLogin + `,"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"files"}}]}}`
	setWithClaim = `{"apiVersion":"apps/v1","kind":"StatefulSet","spec":{"template":{"spec":{` + readsLogin +
		`}},"volumeClaimTemplates":[{"metadata":{"name":"data"}}]}}`
	deploymentWithClaim = `{"apiVersion":"apps/v1","kind":"Deployment","spec":{"template":` + mountsClaim + `}}`
	cronJobWithClaim    = `{"apiVersion":"batch/v1","kind":"CronJob","spec":{"jobTemplate":{"spec":{"template":` + mountsClaim + `}}}}`
)

// pruning is an update that removes objects.
type pruning struct{ Input }

// newPruning removes two Secrets and some other objects from a component with a generated password.
func newPruning(objects map[string]string) *pruning {
	all := map[string]string{passwordKey: "{}", "Secret/n/unused": "{}"}
	maps.Copy(all, objects)
	rec := &record.Record{Generated: component.Generated{"a": {Function: "randAlphaNum", Value: []byte(`"` + generatedText + `"`)}}}
	for key, text := range all {
		id, _ := object.ParseID(key)
		rec.Inventory = append(rec.Inventory, record.Item{Key: key, ID: id, Planned: text})
	}

	p := &pruning{}
	p.Baseline.Record = rec
	p.Baseline.Prior = &record.Prior{State: record.State{Objects: all}, Private: record.PrivateOf(rec, "")}
	p.Manifests.Objects = map[string]string{}
	return p
}

func (p *pruning) item(key string) *record.PrivateItem {
	items := p.Baseline.Prior.Private.Inventory
	return &items[slices.IndexFunc(items, func(item record.PrivateItem) bool { return item.Key == key })]
}

func (p *pruning) render(key, text string) {
	id, _ := object.ParseID(key)
	content, _ := object.DecodeCanonical(text)
	want := &component.Want{Key: key, ID: id, Object: &unstructured.Unstructured{Object: content}}
	p.Manifests.Wants = append(p.Manifests.Wants, want)
	p.Manifests.Objects[key] = text
}

// annotate gives an object the annotation delete-policy, as last applied.
func (p *pruning) annotate(key string, policy component.DeletePolicy) {
	p.item(key).DeletePolicy = policy
	p.item(key).DeleteExplicit = true
}

// deleting returns a change that gives objects the annotation delete-policy: delete.
func deleting(keys ...string) func(*pruning) {
	return func(p *pruning) {
		for _, key := range keys {
			p.annotate(key, component.DeleteDelete)
		}
	}
}

// see stores what the last refresh has found out about an object.
func (p *pruning) see(key string, live loss.DataOwner) {
	live.ID, _ = object.ParseID(key)
	private := &p.Baseline.Prior.Private
	if private.DataOwners == nil {
		private.DataOwners = map[string]loss.Snapshot{}
	}
	private.DataOwners[key] = loss.Snapshot{DataOwner: live}
}

// fates decides about the objects of the state that are no longer rendered.
func (p *pruning) fates() Fates {
	p.MovesTo = p.Baseline.Prior.Private.MovesTo
	p.Leaving = slices.DeleteFunc(p.Baseline.Prior.Items(), func(item record.Item) bool { return p.Manifests.Objects[item.Key] != "" })
	return Decide(p.Input)
}

// passwords returns the sorted keys of the Secrets that stay for volumes.
func (p *pruning) passwords() []string { return sortedKeys(p.fates().For(Password)) }

func sortedKeys(fates Fates) []string { return slices.Sorted(maps.Keys(fates.ByKey())) }

// deleteWithSet gives the StatefulSet whenDeleted: Delete, and PVCs.
func (p *pruning) deleteWithSet(pvcs ...loss.PVC) {
	p.see(setKey, loss.DataOwner{Rules: loss.Rules{loss.WhenDeleted: loss.Delete}, PVCs: pvcs})
}
