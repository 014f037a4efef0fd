package preview

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
)

const (
	passwordKey = "Secret/n/login"
	setKey      = "StatefulSet.apps/n/db"
	claimKey    = "PersistentVolumeClaim/n/files"

	readsLogin   = `"containers":[{"envFrom":[{"secretRef":{"name":"login"}}]}]`
	mountsClaim  = `{"spec":{` + readsLogin + `,"volumes":[{"name":"v","persistentVolumeClaim":{"claimName":"files"}}]}}`
	setWithClaim = `{"apiVersion":"apps/v1","kind":"StatefulSet","spec":{"template":{"spec":{` + readsLogin +
		`}},"volumeClaimTemplates":[{"metadata":{"name":"data"}}]}}`
	deploymentWithClaim = `{"apiVersion":"apps/v1","kind":"Deployment","spec":{"template":` + mountsClaim + `}}`
	cronJobWithClaim    = `{"apiVersion":"batch/v1","kind":"CronJob","spec":{"jobTemplate":{"spec":{"template":` + mountsClaim + `}}}}`
)

// pruning is the preview of an apply that removes objects.
type pruning struct{ Preview }

// newPruning removes two Secrets and some other objects from a component with a generated password.
func newPruning(objects map[string]string) *pruning {
	all := map[string]string{passwordKey: "{}", "Secret/n/unused": "{}"}
	maps.Copy(all, objects)
	rec := &record.Record{Generated: component.Generated{"a": {Function: "randAlphaNum"}}}
	for key, text := range all {
		id, _ := object.ParseID(key)
		rec.Inventory = append(rec.Inventory, record.Item{Key: key, ID: id, Planned: text})
	}

	p := &pruning{}
	p.Baseline.Record = rec
	p.Baseline.Prior = &record.Prior{State: record.State{Objects: all}, Private: record.PrivateOf(rec, "")}
	p.Desired.Rendered = &desired.Rendered{}
	p.Planned.Objects = map[string]string{}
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
	p.Desired.Rendered.Wants = append(p.Desired.Rendered.Wants, want)
	p.Planned.Objects[key] = text
}

// deleteWithSet gives the StatefulSet whenDeleted: Delete, and PVCs.
func (p *pruning) deleteWithSet(pvcs ...loss.PVC) {
	id, _ := object.ParseID(setKey)
	set := loss.DataOwner{ID: id, Rules: loss.Rules{loss.WhenDeleted: loss.Delete}, PVCs: pvcs}
	p.Baseline.Prior.Private.DataOwners = map[string]loss.Snapshot{setKey: {DataOwner: set}}
}

func TestWhichSecretsAPruneKeepsForVolumes(t *testing.T) {
	type objects = map[string]string
	set := objects{setKey: setWithClaim}
	deployment := objects{"Deployment.apps/n/db": deploymentWithClaim, claimKey: "{}"}
	first := loss.PVC{Name: "data-db-0"}
	ofType := func(name string) objects {
		return objects{setKey: setWithClaim, passwordKey: `{"type":"` + name + `"}`}
	}

	for name, test := range map[string]struct {
		objects objects
		change  func(*pruning)
		stays   bool
	}{
		"the PVCs of a StatefulSet stay": {set, nil, true},
		"the StatefulSet is orphaned":    {set, func(p *pruning) { p.item(setKey).DeletePolicy = component.DeleteOrphan }, true},
		"somebody has deleted it":        {set, func(p *pruning) { delete(p.Baseline.Prior.Objects, setKey) }, true},
		"it is still rendered":           {set, func(p *pruning) { p.render(setKey, setWithClaim) }, false},
		"it has no PVCs":                 {objects{setKey: strings.Replace(setWithClaim, "volumeClaimTemplates", "x", 1)}, nil, false},
		"it is in another namespace":     {objects{"StatefulSet.apps/other/db": setWithClaim}, nil, false},
		"it takes its PVCs along":        {set, func(p *pruning) { p.deleteWithSet(first) }, false},
		"it leaves the PVC of a former replica": {
			set, func(p *pruning) { p.deleteWithSet(first, loss.PVC{Name: "data-db-1", Ordinal: 1}) }, true,
		},
		"it leaves a PVC that is marked to keep": {
			set, func(p *pruning) { p.deleteWithSet(loss.PVC{Name: "data-db-0", Policy: string(component.DeleteOrphan)}) }, true,
		},
		"the Namespace is deleted": {objects{setKey: setWithClaim, "Namespace/n": "{}"}, nil, false},
		"the Namespace is orphaned": {
			objects{setKey: setWithClaim, "Namespace/n": "{}"}, func(p *pruning) { p.item("Namespace/n").Adopted = true }, true,
		},

		"the PVC of a Deployment is deleted": {deployment, nil, false},
		"it is orphaned":                     {deployment, func(p *pruning) { p.item(claimKey).DeletePolicy = component.DeleteOrphan }, true},
		"it stays in the manifests":          {deployment, func(p *pruning) { p.render(claimKey, "{}") }, true},
		"a renamed Deployment mounts it":     {deployment, func(p *pruning) { p.render("Deployment.apps/n/new", deploymentWithClaim) }, true},
		"it belongs to somebody else":        {objects{"Deployment.apps/n/db": deploymentWithClaim}, nil, true},
		"only a CronJob has mounted it":      {objects{"CronJob.batch/n/dump": cronJobWithClaim}, nil, false},

		"the Deployment only reads the PVC": {
			objects{"Deployment.apps/n/db": strings.Replace(deploymentWithClaim, `"files"`, `"files","readOnly":true`, 1)}, nil, false,
		},
		"the StatefulSet only reads its own PVCs": {
			objects{setKey: strings.Replace(setWithClaim, `"envFrom"`, `"volumeMounts":[{"name":"data","readOnly":true}],"envFrom"`, 1)}, nil, true,
		},

		"the Secret is opaque":           {ofType("Opaque"), nil, true},
		"it has a user and a password":   {ofType("kubernetes.io/basic-auth"), nil, true},
		"its type is masked":             {ofType("(sensitive, 1)"), nil, true},
		"it has a certificate":           {ofType("kubernetes.io/tls"), nil, false},
		"it has the login of a registry": {ofType("kubernetes.io/dockerconfigjson"), nil, false},
		"it has that in the former form": {ofType("kubernetes.io/dockercfg"), nil, false},
		"it has the token of an account": {ofType("kubernetes.io/service-account-token"), nil, false},

		"no value is generated": {set, func(p *pruning) { p.Baseline.Record.Generated = nil }, false},
		"only a time is generated": {
			set, func(p *pruning) { p.Baseline.Record.Generated = component.Generated{"a": {Function: "now"}} }, false,
		},
		"only the running apply has generated a value": {
			set, func(p *pruning) { p.Baseline.Initial = &record.Record{Inventory: p.Baseline.Record.Inventory} }, false,
		},
		"the record is lost": {set, func(p *pruning) { p.Baseline.Record = nil }, true},
		"the running apply has replaced the lost record": {set, func(p *pruning) {
			p.Baseline.Prior.Private.Lost = true
			p.Baseline.Record.Generated = nil
		}, true},

		"the Secret has its own delete policy": {set, func(p *pruning) { p.item(passwordKey).DeleteExplicit = true }, false},
		"it is marked as absent": {
			set, func(p *pruning) { p.Desired.Rendered.Unwanted = []*component.Want{{Key: passwordKey}} }, false,
		},
		"it no longer exists": {set, func(p *pruning) { delete(p.Baseline.Prior.Objects, passwordKey) }, false},
		"it is still wanted":  {set, func(p *pruning) { p.render(passwordKey, "{}") }, false},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPruning(test.objects)
			if test.change != nil {
				test.change(p)
			}

			var want []string
			if test.stays {
				want = []string{passwordKey}
			}
			if diff := cmp.Diff(want, slices.Sorted(maps.Keys(p.StillUsed()))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAMaskedNameKeepsAllRemovedSecrets(t *testing.T) {
	p := newPruning(map[string]string{setKey: strings.Replace(setWithClaim, "login", "(sensitive, 1)", 1)})
	if diff := cmp.Diff([]string{passwordKey, "Secret/n/unused"}, slices.Sorted(maps.Keys(p.StillUsed()))); diff != "" {
		t.Error(diff)
	}
}
