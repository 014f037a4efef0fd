package engine_test

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

func TestAPruneLeavesAMountedClaim(t *testing.T) {
	t.Parallel()
	const name, id = "data-db-0", "PersistentVolumeClaim/NAMESPACE/data-db-0"
	for title, test := range map[string]struct {
		after   string
		mounted bool
	}{
		"the workload still names it":     {mounting("shop", name), true},
		"it moves into a claim template":  {setWithClaims("db"), true},
		"a CronJob names it":              {nightlyDump(name), true},
		"the manifests stop the workload": {withPodSpec(workload("Deployment", "shop", "replicas: 0,"), claimVolume(name)), true},
		"the workload leaves, too":        {configMap("x"), false},
	} {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", claimNamed(name)+mounting("shop", name))
			s.mustApply()
			volume := s.volumeOfClaim(name)
			s.write(test.after)
			said := s.planWarnings()
			s.compare(test.mounted, strings.Contains(said, "still needs it"))
			s.compare(!test.mounted, strings.Contains(said, claimUnmounted))
			s.wantOmits(said, "deleted with its data", podsWontStart)
			s.mustApply()
			s.compare(volume, s.volumeOfClaim(name))
			s.mustDestroy()
			s.wantReleased(id)
		})
	}
}

func TestAPruneLeavesAnUnboundClaimOnlyIfItIsMounted(t *testing.T) {
	t.Parallel()
	unbound := func(name string) string {
		return strings.Replace(claimOfClass("NAMESPACE", "1Gi"), "name: data", "name: "+name, 1)
	}
	s := newRig(t).story("c", unbound("mounted")+"\n---\n"+unbound("unused")+nightlyDump("mounted"))
	s.component.Wait = component.WaitApplied
	_, err := s.apply()
	s.must(err)

	s.write(nightlyDump("mounted"))
	_, err = s.apply()
	s.must(err)
	s.wantNothingToDo()
	s.compare("mounted", s.lastingClaims())
}

func TestAPlanNamesAMountedClaimThatMayBeDeleted(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", claimWith("annotations: {terraform-provider-component/delete-policy: delete}")+
		mounting("db", "data")+uploadsClaim+mounting("shop", "uploads"))
	s.mustApply()
	s.write(mounting("db", "data") + mounting("shop", "uploads"))
	s.wantSays(s.planWarnings(), "will be deleted with its data\n PersistentVolumeClaim/NAMESPACE/data", podsWontStart)

	// The other PVC stays even if the variable turns out to be zero.
	s.write(withPodSpec(workload("Deployment", "renamed", `replicas: "${COUNT}",`), claimVolume("uploads")))
	s.component.PostBuild, s.component.Unresolved = &component.PostBuild{}, []string{"COUNT"}
	s.wantSays(titled(s.mustPlan().Checked.Warnings, "will stay"), uploadsID)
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
		deletable("{apiVersion: v1, kind: Secret, metadata: {name: login}}"),
		deletable("{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner}}"),
		deletable(configMap("options")), configMap("extra"),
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

// needsOptions is a Deployment in the Namespace of [ownNamespace] that requires three objects, and can do without a fourth.
var needsOptions = strings.NewReplacer(
	"name: x,", "name: x, envFrom: [{secretRef: {name: login}}, {configMapRef: {name: options}}, {configMapRef: {name: extra, optional: true}}],",
	"name: shop", "name: shop"+inOwn,
).Replace(withPodSpec(workload("Deployment", "shop", ""), "serviceAccountName: runner"))

func TestAPruneLeavesWhatTheNextPodNeeds(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	const options = "ConfigMap/NAMESPACE-own/options"
	whole := ownNamespace + strings.Join([]string{
		"{apiVersion: v1, kind: Secret, metadata: {name: login" + inOwn + "}}",
		"{apiVersion: v1, kind: ServiceAccount, metadata: {name: runner" + inOwn + "}}",
		configMap("options" + inOwn), configMap("extra" + inOwn),
	}, "\n---\n") + needsOptions

	for name, then := range map[string]func(*story){
		"a revert takes it back": func(s *story) {
			uid := s.mustLive(options).GetUID()
			s.write(whole)
			s.mustApply()
			s.compare(uid, s.mustLive(options).GetUID())
		},
		"it does not block its Namespace": func(s *story) {
			s.wantSays(s.deletionWarnings(), "including ConfigMap/options")
		},
		"unless somebody has written it since": func(s *story) {
			s.edit(options, `{"data": {"by": "hand"}}`)
			s.wantError(s.destroy(), "1 object in it: ConfigMap/options")
			s.remove(options)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", whole)
			s.component.Defaults.Adoption = component.AdoptNever
			s.mustApply()

			s.write(ownNamespace + needsOptions)
			said := s.planWarnings()
			s.wantSays(said, "3 objects of component NAMESPACE/c will stay", options+"   Deployment.apps/NAMESPACE-own/shop still needs it")
			s.wantOmits(said, podsWontStart)
			s.mustApply()
			s.wantReleased(options)
			s.compare(true, s.live("ConfigMap/NAMESPACE-own/extra") == nil)

			then(s)
			s.mustDestroy()
			s.compare(true, s.live(ownNamespaceID) == nil)
		})
	}
}

func TestAPatchIsUndoneAlthoughPodsRequireItsObject(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create("{apiVersion: v1, kind: Secret, metadata: {name: login}}")
	shop := readingLogin(workload("Deployment", "shop", ""))
	s := r.story("c", "{apiVersion: v1, kind: Secret, metadata: {name: login, labels: {patched: here}, "+
		"annotations: {terraform-provider-component/update-policy: patch}}}"+shop)
	s.mustApply()
	s.compare("here", s.field("Secret/login", "metadata.labels.patched"))

	s.write(shop)
	s.mustApply()
	s.compare(nil, s.field("Secret/login", "metadata.labels.patched"))
}
