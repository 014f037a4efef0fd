package leave

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichPasswordsADeletionKeeps(t *testing.T) {
	const definition = "CustomResourceDefinition.apiextensions.k8s.io/databases.example.com"
	for name, test := range map[string]struct {
		occasion Occasion
		key      string
		// isUnnamed means that no plan has named the data of the object.
		isUnnamed, isAnnounced, stays bool
	}{
		"the replacement of a StatefulSet":       {occasion: Replace, key: setKey, stays: true},
		"that of a custom resource with PVCs":    {occasion: Replace, key: databaseKey, isUnnamed: true, stays: true},
		"not of a custom resource without":       {occasion: Replace, key: databaseKey},
		"not of one that keeps only a CRD":       {occasion: Replace, key: definition, isUnnamed: true},
		"no destroy without data that uses it":   {occasion: Destroy, key: setKey},
		"a destroy whose plan has said so":       {occasion: Destroy, key: setKey, isAnnounced: true, stays: true},
		"one that finds a PVC which is too new":  {occasion: Destroy, key: claimKey, isUnnamed: true, stays: true},
		"a create that drops a StatefulSet":      {occasion: Resume, key: setKey, stays: true},
		"no create that drops a custom resource": {occasion: Resume, key: databaseKey},
	} {
		p := newPruning(map[string]string{test.key: "{}"})
		p.Occasion = test.occasion
		p.Live.SecretsWithValues = []object.ID{idOfKey(passwordKey)}
		if test.isUnnamed {
			p.Live.UnnamedData = []object.ID{idOfKey(test.key)}
		}
		if test.isAnnounced {
			p.Approved.Passwords = []string{passwordKey}
		}

		var want []string
		if test.stays {
			want = []string{passwordKey}
		}
		if diff := cmp.Diff(want, p.passwords()); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichRuleDecides(t *testing.T) {
	const options, web = "ConfigMap/n/options", "Deployment.apps/n/web"
	const reads = `{"kind":"Deployment","spec":{"template":{"spec":{"containers":[{"envFrom":[{"configMapRef":{"name":"options"}}]}]}}}}`
	type change = func(*pruning)
	required := func(p *pruning) { p.render(web, reads) }
	orphaned := func(p *pruning) { p.annotate(options, component.DeleteOrphan) }
	moved := func(p *pruning) { p.Baseline.Prior.Private.MovesTo = map[string]string{options: "n/other"} }
	awaited := func(p *pruning) { p.Manifests.Awaited = []*component.Want{{Key: options}} }
	noWait := func(p *pruning) { p.Component.Wait = component.WaitApplied }
	postponed := func(p *pruning) { p.item(options).Postponed = true }
	unused := func(p *pruning) { p.item(options).Unused = true }
	isHook := func(p *pruning) { p.Baseline.Record.Find(idOfKey(options)).Hook = true }
	isGone := func(p *pruning) { p.item(options).Absent = true }
	upgrades := func(p *pruning) { p.Retention.IsNewRevision = true }
	hasOtherChanges := func(p *pruning) { p.Retention.EndsPostponements = true }
	isApply := func(p *pruning) { p.Retention = nil }

	for name, test := range map[string]struct {
		changes []change
		action  Action
		reason  Reason
	}{
		"nothing needs it":                       {nil, Delete, NoReason},
		"a move precedes a policy":               {[]change{orphaned, moved}, Orphan, Moved},
		"a policy precedes the need of a pod":    {[]change{required, orphaned}, Orphan, Policy},
		"so does waiting for the object":         {[]change{required, awaited}, Orphan, Awaited},
		"the next pod precedes former ones":      {[]change{required, noWait}, Spare, Required},
		"former pods may read it":                {[]change{noWait}, Postpone, RunningPods},
		"the apply leaves that to its plan":      {[]change{noWait, isApply}, Delete, NoReason},
		"a postponement outlasts a later policy": {[]change{postponed, orphaned}, Postpone, RunningPods},
		"it outlasts the last pod":               {[]change{postponed, unused}, Postpone, RunningPods},
		"until another change needs an apply":    {[]change{postponed, unused, hasOtherChanges}, Delete, NoReason},
		"a former hook precedes a policy":        {[]change{isHook, orphaned}, KeepHook, FormerHook},
		"a move precedes a former hook":          {[]change{isHook, moved}, Orphan, Moved},
		"a hook that is gone needs no apply":     {[]change{isHook, isGone}, KeepHook, FormerHook},
		"the next upgrade forgets it":            {[]change{isHook, isGone, upgrades}, Delete, NoReason},
		"a hook goes with its Namespace":         {[]change{isHook, deletesNamespace}, Delete, NoReason},
	} {
		p := newPruning(map[string]string{options: "{}", namespaceKey: "{}"})
		p.Retention = &Retention{}
		for _, change := range test.changes {
			change(p)
		}

		if fate := p.fates().ByKey()[options]; fate.Action != test.action || fate.Reason != test.reason {
			t.Errorf("%s: got the action %d, because %q", name, fate.Action, fate.Why())
		}
	}
}

const namespaceKey = "Namespace/n"

func deletesNamespace(p *pruning) {
	p.annotate(namespaceKey, component.DeleteDelete)
	p.Baseline.Record.Find(idOfKey(namespaceKey)).Traits = p.item(namespaceKey).Traits
}

func TestDeleteHooksChangeNoFate(t *testing.T) {
	const hook = "Job.batch/n/cleanup"
	p := newPruning(map[string]string{claimKey: "{}"})
	p.Occasion = Replace
	p.Live.UnnamedData = []object.ID{idOfKey(claimKey)}

	decided := p.fates()
	fates := decided.AfterHooks(append(decided.Items(), record.Item{Key: hook, ID: idOfKey(hook)}))
	if diff := cmp.Diff([]string{claimKey}, sortedKeys(fates.Where((*Fate).Stays))); diff != "" || fates.ByKey()[hook] == nil {
		t.Errorf("%d fates: %s", len(fates), diff)
	}
}
