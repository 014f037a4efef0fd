package leave

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichSecretsAPruneKeepsForVolumes(t *testing.T) {
	type objects = map[string]string
	set := objects{setKey: setWithClaim}
	deployment := objects{"Deployment.apps/n/db": deploymentWithClaim, claimKey: "{}"}
	first := loss.PVC{Name: "data-db-0"}
	takesAlong := func(pvcs ...loss.PVC) func(*pruning) {
		return func(p *pruning) {
			p.deleteWithSet(pvcs...)
			p.annotate(setKey, component.DeleteDelete)
		}
	}
	switchesSecret := func(p *pruning) { p.render(setKey, strings.Replace(setWithClaim, "login", "vault", 1)) }
	database := objects{databaseKey: `{"spec":{"auth":{"from":"login"}}}`}
	ownsPVC := func(p *pruning) { p.see(databaseKey, loss.DataOwner{PVCs: []loss.PVC{first}}) }
	remembers := func(p *pruning) { p.item(passwordKey).PasswordOf = []object.ID{idOfKey(claimKey)} }
	renamesSecret := func(p *pruning) {
		remembers(p)
		p.render(heirKey, withPassword)
		p.render(claimKey, "{}")
		p.render("Deployment.apps/n/db", strings.Replace(deploymentWithClaim, "login", "session", 1))
	}
	ofType := func(name string) objects {
		return objects{setKey: setWithClaim, passwordKey: `{"type":"` + name + `"}`}
	}

	for name, test := range map[string]struct {
		objects objects
		change  func(*pruning)
		stays   bool
	}{
		"the PVCs of a StatefulSet stay":       {set, nil, true},
		"the StatefulSet is orphaned":          {set, func(p *pruning) { p.item(setKey).DeletePolicy = component.DeleteOrphan }, true},
		"somebody has deleted it":              {set, func(p *pruning) { delete(p.Baseline.Prior.Objects, setKey) }, true},
		"it stays, and still reads the Secret": {set, func(p *pruning) { p.render(setKey, setWithClaim) }, true},
		"existingSecret names another Secret":  {set, switchesSecret, true},
		"the key of a vendor leaves alone": {set, func(p *pruning) {
			switchesSecret(p)
			p.render(heirKey, withPassword)
		}, false},
		"it has no PVCs":                           {objects{setKey: strings.Replace(setWithClaim, "volumeClaimTemplates", "x", 1)}, nil, false},
		"it is in another namespace":               {objects{"StatefulSet.apps/other/db": setWithClaim}, nil, false},
		"whenDeleted: Delete alone deletes no PVC": {set, func(p *pruning) { p.deleteWithSet(first) }, true},
		"it takes its PVCs along":                  {set, takesAlong(first), false},
		"it leaves the PVC of a former replica":    {set, takesAlong(first, loss.PVC{Name: "data-db-1", Ordinal: 1}), true},
		"it leaves a PVC that is marked to keep": {
			set, takesAlong(loss.PVC{Name: "data-db-0", Policy: string(component.DeleteOrphan)}), true,
		},
		"the Namespace is deleted": {objects{setKey: setWithClaim, "Namespace/n": "{}"}, deleting("Namespace/n"), false},
		"the Namespace is orphaned": {
			objects{setKey: setWithClaim, "Namespace/n": "{}"}, func(p *pruning) { p.item("Namespace/n").Adopted = true }, true,
		},

		"a custom resource stays for its PVC": {database, ownsPVC, true},
		"it owns no PVC":                      {database, nil, false},
		"it is deleted with its PVC":          {database, func(p *pruning) { ownsPVC(p); deleting(databaseKey)(p) }, false},

		"an earlier update has left a PVC":          {nil, remembers, true},
		"that PVC is back, and is deleted":          {objects{claimKey: "{}"}, func(p *pruning) { remembers(p); deleting(claimKey)(p) }, false},
		"a new record lacks its password":           {nil, func(p *pruning) { remembers(p); p.Baseline.Record.Generated = nil }, true},
		"a killed apply has created both":           {nil, func(p *pruning) { remembers(p); delete(p.Baseline.Prior.Objects, passwordKey) }, true},
		"a Secret for other data gets its password": {nil, func(p *pruning) { remembers(p); p.render(heirKey, withPassword) }, true},
		"a renamed Secret serves the same PVC":      {deployment, renamesSecret, false},
		"an unfinished apply has kept the former one": {deployment, func(p *pruning) {
			renamesSecret(p)
			p.Baseline.Record.Find(idOfKey(passwordKey)).Phase = record.DeletionScheduled
		}, true},
		"the renamed Secret has a new password": {deployment, func(p *pruning) { renamesSecret(p); p.Baseline.Record.Generated = nil }, true},
		"a remembered custom resource has got a PVC": {objects{databaseKey: "{}"}, func(p *pruning) {
			ownsPVC(p)
			p.item(passwordKey).PasswordOf = []object.ID{idOfKey(databaseKey)}
		}, true},
		"a remembered StatefulSet takes its PVCs along": {set, func(p *pruning) {
			takesAlong(first)(p)
			p.item(passwordKey).PasswordOf = []object.ID{idOfKey(setClaimsKey)}
		}, false},

		"the PVC of a Deployment stays":  {deployment, nil, true},
		"it is deleted":                  {deployment, deleting(claimKey), false},
		"it was never bound":             {deployment, func(p *pruning) { p.see(claimKey, loss.DataOwner{Unbound: true}) }, false},
		"it is orphaned":                 {deployment, func(p *pruning) { p.item(claimKey).DeletePolicy = component.DeleteOrphan }, true},
		"it stays in the manifests":      {deployment, func(p *pruning) { p.render(claimKey, "{}") }, true},
		"a renamed Deployment mounts it": {deployment, func(p *pruning) { p.render("Deployment.apps/n/new", deploymentWithClaim) }, true},
		"it belongs to somebody else":    {objects{"Deployment.apps/n/db": deploymentWithClaim}, nil, true},
		"only a CronJob has mounted it":  {objects{"CronJob.batch/n/dump": cronJobWithClaim}, nil, false},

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

		"the Secret has its own delete policy": {set, deleting(passwordKey), false},
		"that policy is a request to keep it":  {set, func(p *pruning) { p.annotate(passwordKey, component.DeleteOrphanOnDelete) }, true},
		"it is marked as absent": {
			set, func(p *pruning) { p.Manifests.Unwanted = []*component.Want{{Key: passwordKey}} }, false,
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
			if diff := cmp.Diff(want, p.passwords()); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestAPVCWithoutAUserKeepsAllRemovedSecretsOfItsNamespace(t *testing.T) {
	p := newPruning(map[string]string{claimKey: "{}", "Secret/other/login": "{}"})
	if diff := cmp.Diff([]string{passwordKey, "Secret/n/unused"}, p.passwords()); diff != "" {
		t.Error(diff)
	}

	p.see(claimKey, loss.DataOwner{Unbound: true})
	if kept := p.passwords(); len(kept) > 0 {
		t.Errorf("a PVC without data keeps %s", kept)
	}
}

func TestAMaskedNameKeepsAllRemovedSecrets(t *testing.T) {
	p := newPruning(map[string]string{setKey: strings.Replace(setWithClaim, "login", "(sensitive, 1)", 1)})
	if diff := cmp.Diff([]string{passwordKey, "Secret/n/unused"}, p.passwords()); diff != "" {
		t.Error(diff)
	}
}

func idOfKey(key string) object.ID {
	id, _ := object.ParseID(key)
	return id
}

func TestWhichVolumesASecretRemembers(t *testing.T) {
	const deployment, otherClaim = "Deployment.apps/n/db", "PersistentVolumeClaim/n/other"
	type objects = map[string]string
	shop := objects{deployment: deploymentWithClaim, claimKey: "{}"}
	with := func(old, text string) objects {
		return objects{deployment: strings.Replace(deploymentWithClaim, old, text, 1)}
	}
	remembers := func(p *pruning) {
		p.Baseline.Record.Find(idOfKey(passwordKey)).PasswordOf = []object.ID{idOfKey(claimKey)}
	}
	generatesNothing := func(p *pruning) { p.Baseline.Record.Generated, p.Manifests.Generated = nil, nil }
	losesRecord := func(p *pruning) { p.Baseline.Record, p.Manifests.Generated = nil, nil }
	isCreated := func(p *pruning) { p.Baseline.Record, p.Baseline.Prior = nil, nil }

	for name, test := range map[string]struct {
		before, after objects
		change        func(*pruning)
		want          []string
	}{
		"the component is new":           {nil, shop, isCreated, []string{claimKey}},
		"an operator may create a PVC":   {nil, objects{databaseKey: `{"spec":{"auth":"login"}}`}, isCreated, []string{databaseKey}},
		"its users have no volume":       {nil, with("volumes", "x"), isCreated, nil},
		"they only read the volume":      {nil, with(`"files"`, `"files","readOnly":true`), isCreated, nil},
		"nothing changes":                {shop, shop, nil, []string{claimKey}},
		"the PVC gets another name":      {shop, with("files", "other"), nil, []string{claimKey, otherClaim}},
		"the former PVC is deleted":      {shop, with("files", "other"), deleting(claimKey), []string{otherClaim}},
		"the pods read another Secret":   {shop, with("login", "vault"), nil, []string{claimKey}},
		"a StatefulSet leaves":           {objects{setKey: setWithClaim}, nil, nil, []string{setClaimsKey}},
		"an earlier update has left it":  {nil, nil, remembers, []string{claimKey}},
		"no value is generated":          {shop, nil, generatesNothing, nil},
		"only a lost record could tell":  {shop, nil, losesRecord, []string{claimKey}},
		"the manifests still connect it": {shop, shop, losesRecord, nil},
	} {
		t.Run(name, func(t *testing.T) {
			p := newPruning(test.before)
			p.Manifests.Generated = p.Baseline.Record.Generated
			p.render(passwordKey, withPassword)
			for key, text := range test.after {
				p.render(key, text)
			}
			if test.change != nil {
				test.change(p)
			}

			var got []string
			for _, id := range PasswordOf(p.Input, nil)[passwordKey] {
				got = append(got, id.String())
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestADestroyNotesThePVCsOfAPassword(t *testing.T) {
	for name, test := range map[string]struct{ noted, want []object.ID }{
		"no apply has noted them": {nil, []object.ID{idOfKey(setClaimsKey)}},
		"an apply has":            {[]object.ID{idOfKey(claimKey)}, []object.ID{idOfKey(claimKey)}},
	} {
		p := newPruning(map[string]string{setKey: setWithClaim})
		p.item(passwordKey).PasswordOf = test.noted
		p.Occasion = Destroy
		p.Approved.Passwords = []string{passwordKey}

		got := p.fates().AfterHooks(p.Leaving).ByKey()[passwordKey].Item.PasswordOf
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
