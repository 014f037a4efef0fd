package engine_test

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// webAt is the Deployment web with a number of replicas, and a tag of its image.
func webAt(replicas, tag string) string {
	return strings.Replace(workload("Deployment", "web", "replicas: "+replicas+","), "app:1", "app:"+tag, 1)
}

// newScaledFromOutside has one replica in its manifest, which an autoscaler has raised to four.
func newScaledFromOutside(t *testing.T, policy component.UpdatePolicy) autoscaled {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", webAt("1", "1"))}
	s.component.Defaults.Update = policy
	s.mustApply()
	s.scale(scaledWeb, "4")
	return s
}

func TestAnOutsideAutoscalerKeepsItsReplicasUntilTheManifestChangesThem(t *testing.T) {
	t.Parallel()
	for _, policy := range []component.UpdatePolicy{component.UpdateSSAOverride, component.UpdateSSAMerge, component.UpdateReplace} {
		t.Run(string(policy), func(t *testing.T) {
			s := newScaledFromOutside(t, policy)
			s.wantNothingToDo()
			s.mustApply()
			s.wantReplicas(4)

			s.write(webAt("1", "2"))
			said := plannedTexts(s.mustPlan())
			s.wantSays(said, "restarts 4 pods")
			s.wantOmits(said, "replicas")
			s.wantNoWarning()
			s.mustApply()
			s.wantReplicas(4)

			s.write(webAt("2", "3"))
			s.wantSays(plannedTexts(s.mustPlan()), "replicas 4 -> 2", "restarts 2 pods")
			s.mustApply()
			s.wantReplicas(2)

			s.scale(scaledWeb, "3")
			s.write(webAt("3", "3"))
			s.wantSays(plannedTexts(s.mustPlan()), "replicas 2 -> 3")
			s.mustApply()

			s.scale(scaledWeb, "4")
			s.write(webAt("0", "3"))
			s.mustApply()
			s.wantReplicas(0)
		})
	}
}

func TestAnOutsideAutoscalerThatScalesDuringTheRunChangesNoText(t *testing.T) {
	s := newScaledFromOutside(t, component.UpdateSSAOverride)
	s.write(webAt("1", "2"))
	first := s.mustPlan()
	s.scale(scaledWeb, "2")
	s.compare(plannedTexts(first), plannedTexts(s.planWithoutRefresh()))
	_, err := s.applyApproved(s.Context(), first)
	s.must(err)
	s.wantReplicas(2)

	t.Log("The autoscaler is at the manifest's number until the apply has begun.")
	s.scale(scaledWeb, "1")
	s.write(webAt("1", "3"))
	s.wire.onceBefore(writesTo("secrets/component.c"), func() { s.scale(scaledWeb, "3") })
	s.mustApply()
	s.wantReplicas(3)
}

func TestOtherReplicasThanThoseOfAnOutsideAutoscalerAreDrift(t *testing.T) {
	t.Parallel()
	s := autoscaled{newRig(t).story("c", webAt("2", "1"))}
	s.mustApply()
	for name, change := range map[string]func(){
		"fewer replicas": func() { s.scale(scaledWeb, "1") },
		"no replicas":    func() { s.scale(scaledWeb, "0") },
		"an edit":        func() { s.editAs("an-operator", scaledWeb, `{"spec": {"replicas": 3}}`) },
		"kubectl scale": func() {
			_, err := s.client(s.named(scaledWeb)).Patch(s.Context(), "web", types.MergePatchType,
				[]byte(`{"spec": {"replicas": 3}}`), metav1.PatchOptions{FieldManager: "kubectl"}, "scale")
			s.must(err)
		},
		"a lost record": func() {
			s.scale(scaledWeb, "3")
			s.remove("Secret/component.c")
		},
	} {
		t.Log(name)
		change()
		s.wantSays(plannedTexts(s.mustPlan()), "-> 2")
		s.mustApply()
		s.wantReplicas(2)
	}
}

func TestAnOutsideAutoscalerOutlastsARepairAndARollback(t *testing.T) {
	s := newScaledFromOutside(t, component.UpdateSSAOverride)
	s.edit(scaledWeb, `{"spec": {"template": {"spec": {"containers": [{"name": "x", "image": "registry.example/app:9"}]}}}}`)
	s.wantOmits(plannedTexts(s.mustPlan()), "replicas")
	s.mustApply()
	s.wantReplicas(4)

	s.component.OnNotReady = component.NotReadyRollsBack
	s.write(webAt("1", "2") + failingLater)
	_, err := s.apply()
	s.wantError(err, "rolled back")
	s.wantReplicas(4)
	s.write(webAt("1", "1"))
	s.mustApply()
	s.wantReplicas(4)

	s.scale(scaledWeb, "3")
	s.engine = s.onlyReading()
	s.refresh()
	s.wantOmits(s.prior.Changes[s.place("Deployment.apps/NAMESPACE/web")], "drifted")
}

func TestAnOutsideAutoscalerOutlastsATakeover(t *testing.T) {
	release := newHelmRelease(t, "helm3", webAt("1", "1"))
	release.must(release.upgrade())
	s := autoscaled{release.story}
	s.scale(scaledWeb, "3")
	release.importIt()
	s.wantOmits(plannedTexts(s.mustPlan()), "replicas")
	s.mustApply()
	s.wantReplicas(3)
}

// No autoscaler starts a workload that has no replicas.
func TestAWorkloadOfAnOutsideAutoscalerRunsAgainAfterAHookHasStoppedIt(t *testing.T) {
	t.Parallel()
	s := autoscaled{newRig(t).chartStory("c", webAt("2", "1"))}
	s.mustApply()
	s.scale(scaledWeb, "3")
	s.template(webAt("2", "2") + hookJob("migrate", "pre-upgrade", ""))
	s.wire.onceBefore(writesTo("jobs/migrate"), func() { s.scale(scaledWeb, "0") })
	s.mustApply()
	s.wantReplicas(2)
}

func TestAnOutsideAutoscalerKeepsItsClaimsUntilAPlanNamesThem(t *testing.T) {
	t.Parallel()
	database := func(replicas, tag string) string {
		return strings.Replace(dbWith("replicas: "+replicas+", "+deletesScaled), "app:1", "app:"+tag, 1)
	}
	s := newRig(t).story("c", database("1", "1"))
	s.mustApply()
	s.scale(dbSet, "3")
	s.awaitReplicas(3)

	s.write(database("1", "2"))
	s.wantNoWarning()
	said := plannedTexts(s.mustPlan())
	s.wantSays(said, "restarts 3 pods")
	s.wantOmits(said, "data-db", "Downtime")
	s.mustApply()
	s.compare("data-db-0 data-db-1 data-db-2", s.lastingClaims())

	s.write(database("2", "2"))
	s.wantSays(s.planWarnings(), "deleted with its data", "data-db-2")
	s.wantOmits(s.planWarnings(), "data-db-1")
	s.mustApply()
	s.awaitReplicas(2)
	s.compare("data-db-0 data-db-1", s.lastingClaims())
}

func TestAnAutoscalerThatAFailedApplyHasLeftIsNotOutside(t *testing.T) {
	s := newAutoscaledDatabase(t, strings.Replace(webAutoscaler, "Deployment, name: web", "StatefulSet, name: db", 1))
	s.scale(dbSet, "3")
	s.awaitReplicas(3)
	fixed := dbWith("replicas: 2," + deletesScaled)
	s.write(fixed + failingLater)
	_, err := s.apply()
	s.wantError(err, "check")

	s.write(fixed)
	s.wantSays(s.planWarnings(), "deleted with its data", "data-db-2")
	s.mustApply()
	s.awaitReplicas(2)
}

// A record before format 16 has such a hash if the autoscaler has scaled during the apply.
func TestAHashWithTheReplicasOfAnOutsideAutoscalerStillMatches(t *testing.T) {
	s := newScaledFromOutside(t, component.UpdateSSAOverride)
	key := s.place("Deployment.apps/NAMESPACE/web")
	rec := record.Record{Key: []byte("key")}
	item := record.Item{Key: key, Phase: record.ItemReady, Digest: "a", Planned: s.prior.Objects[key]}
	planned, err := item.Sent()
	s.must(err)
	c := drift.Comparison{Key: rec.Key, Item: &item, Planned: planned, Live: s.mustLive(scaledWeb)}
	projected, err := c.Project(s.Context(), s.engine.Access())
	s.must(err)
	item.Live, err = projected.Hash(rec.Key)
	s.must(err)

	// The second refresh has the hash of the first, which holds for all counts.
	detector := drift.Detector{Access: s.engine.Access(), Record: &rec}
	var verdict drift.Verdict
	for _, replicas := range []string{"4", "5"} {
		s.scale(scaledWeb, replicas)
		c.Live = s.mustLive(scaledWeb)
		verdict, err = detector.Detect(s.Context(), c, verdict.Hash)
		s.must(err)
		if verdict.Drifted || verdict.Basis != (drift.Basis{}) {
			t.Errorf("no hash accepts %s replicas: %s", replicas, verdict.Basis)
		}
	}
}

func TestAnOutsideAutoscalerLosesNoClaimsToAReplace(t *testing.T) {
	t.Parallel()
	database := dbWith("replicas: 2, " + deletesScaled)
	s := newRig(t).story("c", database)
	s.component.Defaults.Update = component.UpdateReplace
	s.mustApply()
	s.scale(dbSet, "3")
	s.awaitReplicas(3)

	s.write(strings.Replace(database, "app:1", "app:2", 1))
	s.wantNoWarning()
	s.wantOmits(plannedTexts(s.mustPlan()), "data-db")
	s.mustApply()
	s.compare("data-db-0 data-db-1 data-db-2", s.lastingClaims())
}

func TestAnOutsideAutoscalerLosesItsReplicasToARecreationAsPlanned(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		policy   component.UpdatePolicy
		manifest string
		replicas int64
	}{
		"always":         {component.UpdateRecreate, webAt("1", "2"), 1},
		"a new selector": {component.UpdateRecreateIfImmutable, strings.ReplaceAll(webAt("1", "1"), "app: web", "app: shop"), 1},
		"a mere update":  {component.UpdateRecreateIfImmutable, webAt("1", "2"), 4},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScaledFromOutside(t, c.policy)
			s.write(c.manifest)
			said := plannedTexts(s.mustPlan())
			if c.replicas == 1 {
				s.wantSays(said, "replicas 4 -> 1")
				s.wantOmits(said, "restarts 4 pods")
			} else {
				s.wantOmits(said, "replicas")
			}
			s.mustApply()
			s.wantReplicas(c.replicas)
		})
	}
}
