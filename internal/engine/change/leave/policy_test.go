package leave

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatStaysWhenAnObjectLeaves(t *testing.T) {
	const pvc, secret = "PersistentVolumeClaim/shop/data", "Secret/shop/login"
	for name, c := range map[string]struct {
		id     string
		traits record.Traits
		// want is what a prune and a destroy do.
		want string
	}{
		"an ordinary object":      {secret, record.Traits{}, "deleted deleted"},
		"orphan":                  {secret, record.Traits{DeletePolicy: component.DeleteOrphan}, "stays stays"},
		"orphan-on-apply":         {secret, record.Traits{DeletePolicy: component.DeleteOrphanOnApply}, "stays deleted"},
		"orphan-on-delete":        {secret, record.Traits{DeletePolicy: component.DeleteOrphanOnDelete}, "deleted stays"},
		"an object of others":     {secret, record.Traits{OwnedByOthers: true}, "stays stays"},
		"a patch":                 {secret, record.Traits{IsPatch: true}, "restored restored"},
		"an orphaned patch":       {secret, record.Traits{IsPatch: true, DeletePolicy: component.DeleteOrphanOnApply}, "stays restored"},
		"a created PVC":           {pvc, record.Traits{}, "deleted deleted"},
		"an adopted PVC":          {pvc, record.Traits{Adopted: true}, "stays stays"},
		"one annotated to delete": {pvc, record.Traits{Adopted: true, DeleteExplicit: true}, "deleted deleted"},
		"an adopted Secret":       {secret, record.Traits{Adopted: true}, "deleted deleted"},
		"one with a controller":   {secret, record.Traits{Adopted: true, Controlled: true}, "stays stays"},
	} {
		var fates []string
		for _, destroy := range []bool{false, true} {
			switch removal := ByPolicy(record.Item{ID: testinput.ID(c.id), Traits: c.traits}, destroy); {
			case !removal.Stays():
				fates = append(fates, "deleted")
			case removal.Action == Unpatch:
				fates = append(fates, "restored")
			default:
				fates = append(fates, "stays")
			}
		}
		if got := strings.Join(fates, " "); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestWhyAnOrphanStays(t *testing.T) {
	for want, traits := range map[string]record.Traits{
		"its delete policy is Orphan":                                      {DeletePolicy: component.DeleteOrphan},
		"it keeps the patched values, because its delete policy is Orphan": {DeletePolicy: component.DeleteOrphan, IsPatch: true},
	} {
		if got := InPrune(record.Item{Traits: traits}).Why(); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestThePolicyOfAnObjectThatLeaves(t *testing.T) {
	const deleted, orphaned = component.DeleteDelete, component.DeleteOrphan
	for name, c := range map[string]struct {
		lastApply, now, want component.DeletePolicy
		annotated            bool
	}{
		"Orphan takes effect in the apply that sets it": {lastApply: deleted, now: orphaned, want: orphaned},
		"Delete does not":              {lastApply: orphaned, now: deleted, want: orphaned},
		"the object's annotation wins": {lastApply: deleted, annotated: true, now: orphaned, want: deleted},
	} {
		item := record.Item{Traits: record.Traits{DeletePolicy: c.lastApply, DeleteExplicit: c.annotated}}
		in := Input{Leaving: []record.Item{item}}
		in.Component.Defaults.Delete = c.now
		if got := Decide(in)[0].Item.DeletePolicy; got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestTheReasonToStayNamesTheMarkOfAnotherTool(t *testing.T) {
	for metadata, want := range map[string]string{
		`"annotations":{"helm.sh/resource-policy":"keep"}`:                "it has the annotation helm.sh/resource-policy: keep",
		`"annotations":{"kustomize.toolkit.fluxcd.io/prune":"disabled"}`:  "it has the annotation kustomize.toolkit.fluxcd.io/prune: disabled",
		`"labels":{"kustomize.toolkit.fluxcd.io/prune":"disabled"}`:       "it has the label kustomize.toolkit.fluxcd.io/prune: disabled",
		`"annotations":{"argocd.argoproj.io/sync-options":"Prune=false"}`: "it has the annotation argocd.argoproj.io/sync-options: Prune=false",
		`"annotations":{"example.com/delete-policy":"orphan"}`:            "its delete policy is Orphan",
	} {
		item := record.Item{Traits: record.Traits{DeletePolicy: component.DeleteOrphan, DeleteExplicit: true}}
		prior := &record.Prior{State: record.State{Objects: map[string]string{"": `{"metadata":{` + metadata + `}}`}}}
		if got := Decide(Input{Leaving: []record.Item{item}, Baseline: record.Baseline{Prior: prior}})[0].Why(); got != want {
			t.Errorf("%s: got %q, want %q", metadata, got, want)
		}
	}
}

func TestWhatThePruneOptionOfArgoCDKeeps(t *testing.T) {
	const options = "ConfigMap/n/options"
	for name, test := range map[string]struct {
		key, mark          string
		inPrune, inDestroy Action
	}{
		"a ConfigMap stays only in a prune": {options, "Prune=false", Spare, Delete},
		"another mark counts in both":       {options, "Prune=false,Delete=false", Orphan, Orphan},
		"a PVC stays in both":               {claimKey, "Prune=false", Orphan, Orphan},
		"so does a StatefulSet":             {setKey, "Prune=false", Orphan, Orphan},
		"so does a Namespace":               {namespaceKey, "Prune=false", Orphan, Orphan},
		"so does a custom resource":         {databaseKey, "Prune=false", Orphan, Orphan},
	} {
		p := newPruning(map[string]string{test.key: `{"metadata":{"annotations":{"argocd.argoproj.io/sync-options":"` + test.mark + `"}}}`})
		for occasion, want := range map[Occasion]Action{Prune: test.inPrune, DestroyPlan: test.inDestroy} {
			p.Occasion = occasion
			if fate := p.fates().ByKey()[test.key]; fate.Action != want || fate.Stays() && fate.Reason != KeepMark {
				t.Errorf("%s: got the action %d, because %q", name, fate.Action, fate.Why())
			}
		}
	}
}
