package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const keptByHand = `{"metadata": {"annotations": {"helm.sh/resource-policy": "keep"}}}`

// The upgrade notes of charts say to annotate an object before a version drops it.
func TestKeepThatWasSetByHandKeepsTheObjectOfAChart(t *testing.T) {
	t.Parallel()
	const claim = "---\n{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: uploads}, " +
		"spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
	s := newRig(t).chartStory("c", releasedMaps("app", "explicit, annotations: {terraform-provider-component/delete-policy: delete}")+claim)
	s.mustApply()
	s.awaitBound("uploads")
	for _, id := range []string{"ConfigMap/app", "ConfigMap/explicit", "PersistentVolumeClaim/uploads"} {
		s.edit(id, keptByHand)
	}
	s.wantNothingToDo()

	s.template(releasedMaps("app"))
	s.compare([]string{"ConfigMap/" + s.namespace + "/explicit"}, s.mustPlan().Preview.Change().Deleted)
	s.mustApply()
	s.compare(true, s.mustLive("PersistentVolumeClaim/uploads").GetDeletionTimestamp() == nil)
	s.compare(true, s.live("ConfigMap/explicit") == nil)
	s.wantNothingToDo()
	s.mustDestroy()
	s.mustLive("ConfigMap/app")
}

func TestKeepAlsoProtectsOutsideCharts(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", releasedMaps("app", "old", "last")+`
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: written, annotations: {helm.sh/resource-policy: keep}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: explicit, annotations: {terraform-provider-component/delete-policy: delete}}}`)
	s.mustApply()
	for _, name := range []string{"old", "last", "explicit"} {
		s.edit("ConfigMap/"+name, keptByHand)
	}
	s.write(releasedMaps("app", "last"))
	s.wantSays(s.planWarnings(), "helm.sh/resource-policy: keep", "NAMESPACE/written", "will stay in the cluster")
	s.mustApply()
	s.mustDestroy()
	for name, stays := range map[string]bool{"old": true, "last": true, "app": false, "written": true, "explicit": false} {
		if exists := s.live("ConfigMap/"+name) != nil; exists != stays {
			t.Errorf("%s exists: %t", name, exists)
		}
	}
}

func TestProtectionByHandOutlivesTakeoverAndUpdates(t *testing.T) {
	const policy = "terraform-provider-component/delete-policy"
	version := func(v string) string {
		return strings.ReplaceAll(releasedMaps("kept", "orphaned", "deleted"), "metadata: {", "metadata: {labels: {chart: "+v+"}, ")
	}
	s := newHelmRelease(t, "helm3", version("a"))
	s.must(s.upgrade())
	s.edit("ConfigMap/kept", keptByHand)
	s.edit("ConfigMap/orphaned", s.asJSON("metadata: {annotations: {"+policy+": orphan}}"))
	s.edit("ConfigMap/deleted", s.asJSON("metadata: {annotations: {"+policy+": delete}}"))
	s.importIt()
	s.mustApply()
	s.compare("", s.mustLive("ConfigMap/deleted").GetAnnotations()[policy])
	for _, update := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateReplace} {
		s.component.Defaults.Update = update
		s.template(version(string(update)))
		s.compare("", s.planWarnings())
		s.mustApply()
	}

	s.template(releasedMaps("app"))
	s.mustApply()
	s.mustLive("ConfigMap/kept")
	s.mustLive("ConfigMap/orphaned")
	s.compare(true, s.live("ConfigMap/deleted") == nil)
}
