package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// The rig checks the bystanders in each plan, apply and destroy. The story only checks that these have done their work.
func TestEachOperationSparesBystanders(t *testing.T) {
	t.Parallel()
	const (
		firstClaim = "PersistentVolumeClaim/data-db-0"
		lastMap    = "ConfigMap/last"
		retention  = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete},"
	)
	configMaps := func(value string) string {
		return annotatedMap("settings", "", value) + annotatedMap("recreated", "terraform-provider-component/update-policy: recreate", value) +
			annotatedMap("last", `terraform-provider-component/apply-order: "10"`, value)
	}
	pruned := strings.Replace(serverSecret, "server", "pruned", 1)
	web := workload("Deployment", "web", "replicas: 1,")
	c := newRig(t).newCrowd(configMaps("old") + serverSecret + pruned + dbWith("replicas: 2, "+retention) +
		workload("Deployment", "web", "") + autoscalerAt("Deployment", "web", "1"))
	c.component.OnNotReady = component.NotReadyRollsBack

	t.Log("An update removes an autoscaler, while somebody scales another workload.")
	c.spare(unnoticed, dbSet, firstClaim)
	c.spare(reported, calmWorkload)
	c.write(configMaps("new") + serverSecret + pruned + dbWith("replicas: 2, "+retention) + web)
	c.wire.onceBefore(writesTo("secrets/component.c"), func() { c.scale(calmWorkload, "2") })
	c.mustApplyAgain()
	c.wantFields(map[string]any{lastMap + " data.k": "new", calmWorkload + " spec.replicas": int64(2)})
	c.scale(calmWorkload, "1")
	c.spare(unnoticed, calmWorkload, scaledWeb)

	t.Log("The StatefulSet loses a replica.")
	c.involve(dbSet)
	c.write(configMaps("new") + serverSecret + pruned + dbWith("replicas: 1, "+retention) + web)
	c.mustApply()
	c.awaitReplicas(1)
	c.compare("data-db-0", c.lastingClaims())

	t.Log("An update fails before its last wave and its prune.")
	c.spare(unnoticed, dbSet, "Secret/pruned")
	c.spare(unreached, lastMap)
	c.write(configMaps("bad") + failingMap + serverSecret + dbWith("replicas: 1, "+retention) + web)
	_, err := c.apply()
	c.wantError(err, "was rolled back", "Restored: ConfigMap/NAMESPACE/settings", "previous content: ConfigMap/NAMESPACE/recreated")

	t.Log("A prune includes an object that Argo CD has taken over.")
	c.involve(dbSet, firstClaim)
	c.spare(unnoticed, lastMap, "ConfigMap/settings", "ConfigMap/recreated")
	c.loseToArgoCD("Secret/pruned")
	c.write(configMaps("new") + serverSecret + web)
	c.mustApply()
	c.compare(true, c.live(dbSet) == nil)

	t.Log("So does the destroy.")
	c.involve(calmWorkload, calmSecret, scaledWeb, lastMap, "ConfigMap/settings", "ConfigMap/recreated")
	c.spare(reported, theirSecret)
	c.loseToArgoCD("Secret/server")
	c.mustDestroy()
	c.compare(true, c.live(calmWorkload) == nil)
}
