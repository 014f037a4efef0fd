package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestAPruneLeavesAMountedClaim(t *testing.T) {
	t.Parallel()
	const name, id = "data-db-0", "PersistentVolumeClaim/NAMESPACE/data-db-0"
	for title, test := range map[string]struct {
		after string
		stays bool
	}{
		"the workload still names it":     {mounting("shop", name), true},
		"it moves into a claim template":  {setWithClaims("db"), true},
		"a CronJob names it":              {nightlyDump(name), true},
		"the manifests stop the workload": {withPodSpec(workload("Deployment", "shop", "replicas: 0,"), claimVolume(name)), false},
		"the workload leaves, too":        {configMap("x"), false},
	} {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", claimNamed(name)+mounting("shop", name))
			s.mustApply()
			volume := s.volumeOfClaim(name)
			s.write(test.after)
			said := s.planWarnings()
			s.compare(test.stays, strings.Contains(said, "still mounts it"))
			s.compare(!test.stays, strings.Contains(said, "deleted with its data"))
			s.wantOmits(said, claimUnmounted, podsWontStart)
			s.mustApply()
			s.compare(test.stays, s.volumeOfClaim(name) == volume)
			if test.stays {
				s.mustDestroy()
				s.compare(true, s.mustLive(id).GetDeletionTimestamp() == nil)
			}
		})
	}
}

func TestAPlanNamesAMountedClaimThatMayBeDeleted(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", claimWith("annotations: {terraform-provider-component/delete-policy: delete}")+
		mounting("db", "data")+uploadsClaim+mounting("shop", "uploads"))
	s.mustApply()
	s.write(mounting("db", "data") + mounting("shop", "uploads"))
	s.wantSays(s.planWarnings(), "will be deleted with its data\n PersistentVolumeClaim/NAMESPACE/data", podsWontStart)

	// The variable may turn out to be zero.
	s.write(withPodSpec(workload("Deployment", "renamed", `replicas: "${COUNT}",`), claimVolume("uploads")))
	s.component.PostBuild, s.component.Unresolved = &component.PostBuild{}, []string{"COUNT"}
	s.wantSays(titled(s.mustPlan().Checked.Warnings, "deleted with their data"), uploadsID)
	s.compare(true, s.mustPlan().Preview.Planned.UnknownChange[s.place("Deployment.apps/NAMESPACE/renamed")])
}

func TestAPruneLeavesTheStaticVolumeOfAMountedClaim(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", `{apiVersion: v1, kind: PersistentVolume, metadata: {name: NAMESPACE},
  spec: {storageClassName: NAMESPACE, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /none}}}`+
		strings.Replace(uploadsClaim, "accessModes:", "storageClassName: NAMESPACE, accessModes:", 1)+mounting("shop", "uploads"))
	s.mustApply()
	s.write(mounting("shop", "uploads"))
	s.wantSays(s.planWarnings(), "2 objects of component NAMESPACE/c will stay")
	s.mustApply()
	s.compare(true, s.mustLive("PersistentVolume/NAMESPACE").GetDeletionTimestamp() == nil)
}

func TestAPlanWarnsBeforeItPrunesWhatPodsRequire(t *testing.T) {
	t.Parallel()
	shop := strings.Replace(withPodSpec(workload("Deployment", "shop", ""), "serviceAccountName: runner"), "name: x,",
		"name: x, envFrom: [{secretRef: {name: login}}, {configMapRef: {name: options}}, {configMapRef: {name: extra, optional: true}}],", 1)
	finished := `
---
{apiVersion: batch/v1, kind: Job, metadata: {name: seed}, spec: {template: {spec: {restartPolicy: Never,
  containers: [{name: x, image: "seed:1", envFrom: [{configMapRef: {name: extra}}]}]}}}}`
	s := newRig(t).story("c", strings.Join([]string{
		"{apiVersion: v1, kind: Secret, metadata: {name: login}}", "{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner}}",
		configMap("options"), configMap("extra"),
	}, "\n---\n")+shop+finished)
	s.mustApply()
	required := []string{"Secret/NAMESPACE/login", "ConfigMap/NAMESPACE/options", "ServiceAccount/NAMESPACE/runner"}
	var said string
	for _, manifest := range []string{strings.Replace(shop, "app:1", "app:2", 1), strings.Replace(shop, "selector:", "replicas: 0, selector:", 1), shop} {
		s.write(manifest + finished)
		said = titled(s.mustPlan().Checked.Warnings, podsWontStart)
		s.wantSays(said, "The pods of 1 object", "Deployment.apps/NAMESPACE/shop")
		s.wantSays(said, required...)
		s.wantOmits(said, "extra")
	}
	for _, command := range regexp.MustCompile(` +kubectl .*`).FindAllString(said, -1) {
		s.runAdvised(command)
	}
	s.wantOmits(s.planWarnings(), podsWontStart)
	s.mustApply()
	for _, id := range required {
		s.mustLive(id)
	}
}
