package engine_test

import (
	"strings"
	"testing"
)

const (
	tenantQuota   = "{apiVersion: v1, kind: ResourceQuota, metadata: {name: limit" + inOwn + "}, spec: {hard: {pods: '5'}}}\n---\n"
	tenantQuotaID = "ResourceQuota/NAMESPACE-own/limit"
	operatorID    = "Deployment.apps/operator"

	losesSupport = "the run deletes what their objects may depend on"
)

// inOwnNamespace moves the first object of a manifest into the Namespace of ownNamespace.
func inOwnNamespace(manifest string) string {
	return strings.Replace(manifest, "metadata: {", "metadata: {namespace: NAMESPACE-own, ", 1)
}

// tenantWorkload runs no pod, so that it is gone at once.
var tenantWorkload = inOwnNamespace(strings.ReplaceAll(gadgetOperator, "operator", "app"))

func TestANamespaceThatStaysKeepsWhatItsTenantNeeds(t *testing.T) {
	t.Parallel()
	for name, adopted := range map[string]bool{"an update spares it": false, "a destroy leaves it as adopted": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", ownNamespace+tenantQuota+configMap("x"))
			warnings, remove := s.planWarnings, func() error { _, err := s.apply(); return err }
			if adopted {
				r.create(ownNamespace)
				warnings, remove = s.deletionWarnings, s.destroy
			}
			s.mustApply()
			r.leaves(r.parse(ownNamespace)[0])
			s.write(configMap("x"))

			r.create(inOwnNamespace(claimNamed("theirs")))
			r.create(inOwnNamespace(configMap("theirs")))
			r.wantOmits(warnings(), losesSupport)

			r.create(tenantWorkload)
			findings := "1 object in it: Deployment/app\n     would lose " + tenantQuotaID + "\n"
			r.wantSays(warnings(), losesSupport, findings, "Unless this run removes them first, the apply fails.")
			err := remove()
			r.wantError(err, losesSupport, findings, "Nothing was deleted.")
			r.mustLive(tenantQuotaID)

			r.runAdvised(full(err))
			r.must(remove())
			r.wantExisting(false, tenantQuotaID)
			r.wantExisting(true, "Deployment.apps/NAMESPACE-own/app")
		})
	}
}

func TestACRDThatStaysKeepsItsOperator(t *testing.T) {
	t.Parallel()
	start := func(t *testing.T, adopted bool) *story {
		r := newRig(t)
		if adopted {
			r.create(gadgetType)
		}
		s := r.story("c", gadgetType+gadgetOperator+configMap("x"))
		s.mustApply()
		r.leaves(r.parse(gadgetType)[0])
		r.create(gadgetWith("name: theirs"))
		return s
	}
	wantRefused := func(s *story, warnings string, err error) {
		s.Helper()
		s.wantSays(warnings, losesSupport, "1 custom resource: NAMESPACE/theirs")
		s.wantOmits(warnings, "additional_managed_types")
		s.wantError(err, losesSupport, "would lose Deployment.apps/NAMESPACE/operator", "Nothing was deleted.")
		s.mustLive(operatorID)
	}

	for name, leavesFirst := range map[string]bool{"in one update": false, "in a later update": true} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := start(t, false)
			if leavesFirst {
				s.write(gadgetOperator + configMap("x"))
				s.mustApply()
			}

			s.write(configMap("x"))
			warnings := s.planWarnings()
			_, err := s.apply()
			wantRefused(s, warnings, err)

			s.runAdvised(full(err))
			s.wantSays(s.planWarnings(), "will leave custom resources behind")
			s.mustApply()
			s.wantExisting(false, operatorID)
			s.wantExisting(true, "Gadget.GROUP/theirs")
		})
	}

	t.Run("although it has no label while the component has an instance", func(t *testing.T) {
		t.Parallel()
		s := start(t, false)
		ours := gadgetWith("name: ours") + "\n---\n"
		s.write(gadgetOperator + ours + configMap("x"))
		s.mustApply()
		s.wantUnlabelled(gadgetTypeID)

		s.write(ours + configMap("x"))
		warnings := s.planWarnings()
		_, err := s.apply()
		s.wantSays(warnings, losesSupport)
		s.wantError(err, losesSupport, "would lose Deployment.apps/NAMESPACE/operator")
	})

	t.Run("unless it returns with a renamed operator", func(t *testing.T) {
		t.Parallel()
		s := start(t, false)
		s.write(gadgetOperator + configMap("x"))
		s.mustApply()
		s.write(gadgetType + strings.ReplaceAll(gadgetOperator, "operator", "successor") + configMap("x"))
		s.mustApply()
		s.wantExisting(false, operatorID)
	})

	t.Run("unless the operator is gone already", func(t *testing.T) {
		t.Parallel()
		s := start(t, false)
		s.remove(operatorID)
		s.write(configMap("x"))
		s.mustApply()
	})

	t.Run("in the destroy of an adopted one, but not in a replacement", func(t *testing.T) {
		t.Parallel()
		s := start(t, true)
		wantRefused(s, s.deletionWarnings(), s.destroy())
		s.deleteUnplanned()
		s.wantExisting(false, operatorID)
	})

	t.Run("until its last instance is finalized", func(t *testing.T) {
		t.Parallel()
		s := start(t, true)
		s.editAs("operator", "Gadget.GROUP/theirs", addFinalizer)
		deletion := s.plannedDeletion()
		s.removeIfPresent("Gadget.GROUP/theirs")
		s.wire.onceBefore(nthRequest(2, listOf("gadgets")), func() {
			s.mustLive(operatorID)
			s.editAs("operator", "Gadget.GROUP/theirs", dropFinalizer)
		})
		_, err := s.runDeletion(t.Context(), deletion)
		s.must(err)
		s.wantExisting(false, "Gadget.GROUP/theirs", operatorID)
	})
}

func TestAnOrphanWithAFinalizerKeepsItsOperator(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	definition := strings.Replace(gadgetType, "gadgets.GROUP}", "gadgets.GROUP, annotations: {"+keptByPolicy+"}}", 1)
	s := r.story("c", definition+gadgetOperator+configMap("x")+"\n---\n"+gadgetWith("name: ours, annotations: {"+keptByPolicy+"}"))
	s.mustApply()
	r.leaves(r.parse(definition)[0])
	s.write(configMap("x"))
	const losesOperator = "nothing would remove their finalizers"
	r.wantOmits(s.planWarnings(), losesOperator)

	r.editAs("operator", "Gadget.GROUP/ours", addFinalizer)
	r.wantSays(s.planWarnings(), losesOperator, "keep their operator in the manifests")
	r.wantError(s.destroy(), losesOperator, `apply delete_policy = "Orphan"`)
	_, err := s.apply()
	r.wantError(err, losesOperator, "1 custom resource: NAMESPACE/ours")

	r.runAdvised(full(err))
	r.mustLive(operatorID)
	r.editAs("operator", "Gadget.GROUP/ours", dropFinalizer)
	s.mustApply()
	r.wantExisting(false, operatorID, "Gadget.GROUP/ours")
}

// The component does not have the CRD, so nothing tells that its workload is the operator.
func TestTheRefusalOfANamespaceLeadsPastTheFinalizerOfAnOrphan(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(gadgetType)
	r.create(gadgetWith("name: probe"))
	s := r.story("c", ownNamespace+gadgetOperator+gadgetWith("name: ours"+inOwn+", annotations: {"+keptByPolicy+"}"))
	s.mustApply()
	r.editAs("operator", "Gadget.GROUP/NAMESPACE-own/ours", addFinalizer)
	s.write(ownNamespace)
	s.mustApply()

	r.create(gadgetWith("name: theirs, finalizers: [example.com/clean-up]" + inOwn))
	err := s.destroy()
	r.wantError(err, "2 objects in it: Gadget/ours, Gadget/theirs")
	r.wantOmits(full(err), "/theirs -n")
	r.editAs("operator", "Gadget.GROUP/NAMESPACE-own/theirs", dropFinalizer)
	r.remove("Gadget.GROUP/NAMESPACE-own/theirs")

	ifOperatorIsGone, deletion, _ := strings.Cut(full(err), "To delete the custom resources")
	r.runAdvised(ifOperatorIsGone)
	r.runAdvised(deletion)
	s.mustDestroy()
	r.wantExisting(false, ownNamespaceID)
}

func TestWhatAPruneHasLeftForArgoCDGoesWithItsNamespace(t *testing.T) {
	t.Parallel()
	const option = "annotations: {argocd.argoproj.io/sync-options: Prune=false}" + inOwn
	s := newRig(t).story("c", ownNamespace+"{apiVersion: v1, kind: ConfigMap, metadata: {name: info, "+option+"}}\n---\n"+
		"{apiVersion: v1, kind: Service, metadata: {name: web, "+option+"}, spec: {clusterIP: None}}")
	s.mustApply()
	s.write(ownNamespace)
	s.mustApply()
	s.wantExisting(true, "ConfigMap/NAMESPACE-own/info", "Service/NAMESPACE-own/web")

	s.wantSays(s.deletionWarnings(), "including ConfigMap/info", "including Service/web")
	s.mustDestroy()
	s.wantExisting(false, ownNamespaceID)
}
