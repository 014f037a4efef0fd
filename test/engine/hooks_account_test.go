package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// The tokens of running pods are bound to the UID of their account.
func TestAnUpgradeKeepsAnAccountThatIsAHook(t *testing.T) {
	t.Parallel()
	accounts := func(label string) (template string) {
		for _, account := range []string{
			"name: shared, annotations: {",
			"name: temporary, annotations: {helm.sh/hook-delete-policy: hook-succeeded, ",
			"name: own, annotations: {terraform-provider-component/update-policy: recreate, ",
		} {
			template += "---\n{apiVersion: v1, kind: ServiceAccount, metadata: {labels: {" + label + ": x}, " +
				account + "helm.sh/hook: 'pre-install,pre-upgrade'}}}\n"
		}
		return template
	}
	s := newRig(t).chartStory("c", accounts("first"))
	s.mustApply()
	shared := s.mustLive("ServiceAccount/shared").GetUID()
	own := s.mustLive("ServiceAccount/own").GetUID()
	s.template(accounts("second"))
	s.wantNoWarning()
	s.mustApply()
	s.compare(shared, s.mustLive("ServiceAccount/shared").GetUID())
	s.wantFields(map[string]any{"ServiceAccount/shared metadata.labels.first": nil, "ServiceAccount/shared metadata.labels.second": "x"})
	s.compare(false, own == s.mustLive("ServiceAccount/own").GetUID())
	s.compare(true, s.live("ServiceAccount/temporary") == nil)

	// Earlier releases have recreated every account. No other tool has set the label that leaves.
	s.template(strings.ReplaceAll(accounts("third"), "terraform-provider-component/update-policy: recreate, ", ""))
	s.wantNoWarning()
	s.mustApply()
	s.wantFields(map[string]any{"ServiceAccount/own metadata.labels.second": nil})
}

func TestAFieldLeavesAHookAfterATakeover(t *testing.T) {
	t.Parallel()
	const account, claim = "ServiceAccount/runtime", "PersistentVolumeClaim/data"
	const hook = "helm.sh/hook: 'pre-install,pre-upgrade'"
	chart := func(annotations, fields string) string {
		return "{apiVersion: v1, kind: ServiceAccount, metadata: {name: runtime, annotations: {" + annotations + "}}, " + fields + "}\n---\n" +
			"{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, annotations: {" + annotations + "}}, " +
			"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}" +
			releasedMaps("app") + hookJob("migrate", "pre-upgrade", "")
	}
	for name, c := range map[string]struct {
		program    string
		inTakeover bool
	}{
		"from Helm 3":            {program: "helm3"},
		"from Helm 4":            {program: "helm4"},
		"in the takeover itself": {program: "helm3", inTakeover: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, c.program, chart(hook+", role: admin", "imagePullSecrets: [{name: pull}], automountServiceAccountToken: true"))
			s.must(s.upgrade())
			s.awaitBound(s.namespace + "/data")
			uid := s.mustLive(account).GetUID()
			others := map[string]string{
				"kustomize-controller": "kustomize.toolkit.fluxcd.io/prune", "argocd-controller": "sync", "Terraform": "audit", "operator": "cache",
			}
			for manager, key := range others {
				s.editAs(manager, account, s.asJSON("metadata: {annotations: {"+key+": disabled}}"))
			}
			s.importIt()
			if !c.inTakeover {
				s.compare("", s.takeOver())
				s.wantNothingToDo()
				s.wantNoWarning()
			}

			s.template(chart(hook, ""))
			s.wantOmits(s.planWarnings(), "ServiceAccount", "PersistentVolumeClaim")
			s.mustApply()
			s.compare(uid, s.mustLive(account).GetUID())
			s.wantFields(map[string]any{
				account + " metadata.annotations.role":    nil,
				account + " imagePullSecrets":             nil,
				account + " automountServiceAccountToken": nil,
				claim + " metadata.annotations.role":      nil,
			})
			for _, key := range others {
				s.compare("disabled", s.mustLive(account).GetAnnotations()[key])
			}
			s.wantNothingToDo()
		})
	}
}

// A new version of a chart turns its hooks into regular objects. Helm has deleted one of them after it ran.
func TestAHookOfAReleaseBecomesARegularObject(t *testing.T) {
	t.Parallel()
	account := func(name, annotations string) string {
		return "\n---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: " + name + ", annotations: {" + annotations + "}}}"
	}
	for name, inTakeover := range map[string]bool{"after the takeover": false, "in the takeover itself": true} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", releasedMaps("app")+account("kept", "helm.sh/hook: pre-install")+
				account("temporary", "helm.sh/hook: pre-install, helm.sh/hook-delete-policy: hook-succeeded"))
			s.must(s.upgrade())
			uid := s.mustLive("ServiceAccount/kept").GetUID()
			s.importIt()
			if !inTakeover {
				_, err := s.apply()
				s.must(err)
			}
			s.template(releasedMaps("app") + account("kept", "") + account("temporary", ""))
			if !inTakeover {
				unrefreshed, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{})
				s.must(err)
				s.wantSays(unrefreshed.Preview.Planned.Changes[s.place("ServiceAccount/NAMESPACE/temporary")], "recreated")
			}
			changes := s.mustApply().Changes
			s.wantSays(changes[s.place("ServiceAccount/NAMESPACE/kept")], "updated")
			s.wantSays(changes[s.place("ServiceAccount/NAMESPACE/temporary")], "recreated")
			s.compare(uid, s.mustLive("ServiceAccount/kept").GetUID())
			s.mustLive("ServiceAccount/temporary")
		})
	}
}
