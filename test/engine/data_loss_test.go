package engine_test

import (
	"slices"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const (
	dbSet          = "StatefulSet.apps/db"
	deletesScaled  = "persistentVolumeClaimRetentionPolicy: {whenScaled: Delete},"
	deletesWithSet = "persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete},"
	scaledPolicy   = dbSet + " spec.persistentVolumeClaimRetentionPolicy.whenScaled"
)

// dbWith returns a StatefulSet with one claim for each replica.
func dbWith(spec string) string {
	return workload("StatefulSet", "db", spec+" serviceName: db, volumeClaimTemplates: ["+volumeClaim+"],")
}

// awaitReplicas waits until the controller has given the StatefulSet exactly that many pods.
func (r *rig) awaitReplicas(n int) {
	r.Helper()
	r.eventually("the StatefulSet has its pods", func() bool {
		observed := r.field(dbSet, "status.observedGeneration") == r.mustLive(dbSet).GetGeneration()
		return observed && r.field(dbSet, "status.replicas") == int64(n) && len(r.pods("db")) == n
	})
}

// lastingClaims returns the claims that nothing is about to delete.
func (r *rig) lastingClaims() string {
	r.Helper()
	claims, err := r.others.List(r.Context(), cluster.ClaimType, r.namespace, "")
	r.must(err)
	var names []string
	for _, claim := range claims {
		doomed := slices.ContainsFunc(claim.GetOwnerReferences(), func(ref metav1.OwnerReference) bool {
			return ref.Kind == "Pod" || r.live(dbSet) == nil
		})
		if claim.GetDeletionTimestamp() == nil && !doomed {
			names = append(names, claim.GetName())
		}
	}
	return strings.Join(names, " ")
}

func (r *rig) awaitOwner(claim string) {
	r.Helper()
	r.eventually("the StatefulSet owns "+claim, func() bool {
		live := r.live("PersistentVolumeClaim/" + claim)
		return live != nil && len(live.GetOwnerReferences()) > 0
	})
}

func TestAStopKeepsTheClaims(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		spec     string
		byOthers bool
		policy   component.UpdatePolicy
	}{
		"the manifest has the policy": {spec: deletesScaled, policy: component.UpdateSSAOverride},
		"the object is replaced":      {spec: deletesScaled, policy: component.UpdateReplace},
		"others have set the policy":  {byOthers: true, policy: component.UpdateSSAOverride},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", dbWith("replicas: 2, "+test.spec))
			s.component.Defaults.Update = test.policy
			s.mustApply()
			if test.byOthers {
				r.editAs("operator", dbSet, `{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}`)
			}
			s.component.Stopped = true
			if said := text(s.mustPlan().Checked.Warnings); said != "" {
				t.Errorf("the plan of the stop warns:\n%s", said)
			}
			s.switchTo(component.StatusStopped)
			r.compare("data-db-0 data-db-1", r.lastingClaims())
			s.switchTo(component.StatusReady)
			s.write(strings.ReplaceAll(dbWith("replicas: 2, "+test.spec), "app:1", "app:2"))
			s.mustApply()
			r.wantFields(map[string]any{scaledPolicy: "Delete", dbSet + " spec.replicas": int64(2)})
			for key := range r.mustLive(dbSet).GetAnnotations() {
				if strings.Contains(key, "stopped") {
					t.Errorf("the annotation %s has stayed", key)
				}
			}
		})
	}
}

func TestAnInterruptedStartKeepsTheReplicasOfOthers(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", dbWith(deletesScaled))
	s.mustApply()
	r.scale(dbSet, "2")
	r.awaitReplicas(2)
	s.switchTo(component.StatusStopped)
	s.component.Stopped = false
	r.wire.refuseAfter(writesTo("statefulsets/db"))
	if _, err := s.apply(); err == nil {
		t.Fatal("the start was not interrupted")
	}
	r.wire.refuseAfter(nil)
	s.mustApply()
	s.write(strings.ReplaceAll(dbWith(deletesScaled), "app:1", "app:2"))
	s.mustApply()
	r.compare("data-db-0 data-db-1", r.lastingClaims())
	r.compare(int64(2), r.field(dbSet, "spec.replicas"))
}

func TestFewerReplicasNameTheirClaims(t *testing.T) {
	t.Parallel()
	for name, after := range map[string]string{"the number is lowered": "replicas: 1, ", "the number leaves the manifest": ""} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", dbWith("replicas: 2, "+deletesScaled))
			s.mustApply()
			s.write(dbWith(after + deletesScaled))
			r.wantMentions(text(s.mustPlan().Checked.Warnings),
				"1 object of component NAMESPACE/c will be deleted with its data\n"+
					" PersistentVolumeClaim/NAMESPACE/data-db-1   of StatefulSet.apps/NAMESPACE/db\n")
			s.mustApply()
			r.awaitReplicas(1)
			r.compare("data-db-0", r.lastingClaims())
		})
	}
}

func TestAScaleUpAfterThePlanIsNotApproved(t *testing.T) {
	t.Parallel()
	for _, when := range []string{"before the second plan", "before the write"} {
		t.Run(when, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", dbWith("replicas: 2, "+deletesScaled))
			s.mustApply()
			s.write(dbWith("replicas: 1, " + deletesScaled))
			approved := s.mustPlan().Preview.Planned.Objects
			second, err := s.engine.Plan(t.Context(), s.component, s.prior, plan.Options{Apply: true})
			r.must(err)
			r.scale(dbSet, "3")
			r.awaitReplicas(3)
			if when == "before the write" {
				_, err = s.run(t.Context(), second, approved)
			} else {
				_, err = s.execute(t.Context(), approved)
			}
			r.wantError(err, "Data would be deleted without approval", "data of PersistentVolumeClaim/NAMESPACE/data-db-2, which",
				"terraform plan again")
			r.compare(int64(3), r.field(dbSet, "spec.replicas"))
			r.wantMentions(text(s.mustPlan().Checked.Warnings), "data-db-1", "data-db-2")
			s.mustApply()
		})
	}
}

// A create has no refresh, so its plan cannot name the claims of others.
func TestAnAdoptionDoesNotScaleClaimsAway(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(dbWith("replicas: 2, " + deletesScaled))
	r.awaitReplicas(2)
	s := r.story("c", dbWith("replicas: 1, "+deletesScaled))
	_, err := s.plan()
	r.wantError(err, "PersistentVolumeClaim/NAMESPACE/data-db-1", "first apply whenScaled: Delete with the current number of replicas")
	s.write(dbWith("replicas: 2, " + deletesScaled))
	s.mustApply()
}

func TestARollbackKeepsTheClaimsOfNewReplicas(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", dbWith("replicas: 1, "+deletesScaled))
	s.component.OnNotReady, s.component.MissingNamespaces = component.NotReadyRollsBack, component.DoNotCreateMissingNamespaces
	s.mustApply()
	s.write(dbWith("replicas: 2, "+deletesScaled) + "\n---\n" +
		configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
	_, err := s.apply()
	r.wantError(err, "rolled back", "its policy is now Retain instead of Delete")
	r.awaitReplicas(1)
	s.write(dbWith("replicas: 1, " + deletesScaled))
	s.mustApply()
	r.wantFields(map[string]any{scaledPolicy: "Delete"})
	r.compare("data-db-0 data-db-1", r.lastingClaims())
}

func TestAPruneFollowsTheLivePolicy(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]string{"set before the plan": "", "set after the plan": "data-db-0"} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.story("c", configMap("x")+dbWith(""))
			s.mustApply()
			s.write(configMap("x"))
			saved := s.mustPlan()
			r.edit(dbSet, `{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Delete"}}}`)
			r.awaitOwner("data-db-0")
			if want == "" {
				saved = s.mustPlan()
			}
			said := text(saved.Checked.Warnings)
			r.compare(want == "", strings.Contains(said, "deleted with its data"))
			r.compare(want != "", strings.Contains(said, "will stay in the cluster"))
			result, err := s.execute(t.Context(), saved.Preview.Planned.Objects)
			r.must(err)
			r.compare(want, r.lastingClaims())
			r.compare(want != "", strings.Contains(text(result.Warnings), "the PVCs of StatefulSet"))
		})
	}
}

// The controller does not update the claims of replicas that have no pod.
func TestAFormerPolicyDeletesNoClaim(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", dbWith("replicas: 2, "+deletesWithSet))
	s.mustApply()
	r.awaitOwner("data-db-1")
	s.write(dbWith("replicas: 1, " + deletesWithSet))
	s.mustApply()
	r.awaitReplicas(1)
	s.write(dbWith("replicas: 1,"))
	s.mustApply()
	s.mustDestroy()
	r.compare("data-db-0 data-db-1", r.lastingClaims())
}

func TestADestroyNamesTheClaimsOfAStatefulSet(t *testing.T) {
	t.Parallel()
	for _, refreshed := range []bool{true, false} {
		r := newRig(t)
		s := r.story("c", dbWith("replicas: 2, "+deletesWithSet))
		_, err := s.apply()
		r.must(err)
		r.awaitOwner("data-db-1")
		if refreshed {
			s.refresh()
		}
		_, warnings := s.engine.PlanDelete(t.Context(), s.identity(), *s.prior)
		r.wantMentions(text(warnings), "2 objects", "NAMESPACE/data-db-0   of", "NAMESPACE/data-db-1   of")
		_, err = s.runDeletion(t.Context(),
			engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience})
		r.must(err)
		r.compare("", r.lastingClaims())
	}
}

func TestADestroyKeepsTheClaimOfItsHook(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	backup := strings.Replace(volumeClaim, "name: data", "name: backup, annotations: {helm.sh/hook: pre-delete, helm.sh/hook-weight: '-1'}", 1)
	s := r.chartStory("c", settings+"---\n"+backup+hookJob("dump", "pre-delete", ""))
	s.mustApply()
	warnings, err := s.runDeletion(t.Context(),
		engine.Deletion{Identity: s.identity(), Prior: *s.prior, Approved: s.planDelete(), Timeout: patience})
	r.must(err)
	r.wantMentions(text(warnings), "stays in the cluster\n PersistentVolumeClaim/NAMESPACE/backup")
	r.compare("backup", r.lastingClaims())
}

func TestAPurgeNamesItsClaim(t *testing.T) {
	t.Parallel()
	for _, exists := range []bool{true, false} {
		r := newRig(t)
		s := r.story("c", volumeClaim)
		if exists {
			s.mustApply()
		}
		purged := strings.Replace(volumeClaim, "name: data", "name: data, annotations: {terraform-provider-component/purge-order: '0'}", 1)
		s.write(purged)
		s.unannounced = []string{r.place("PersistentVolumeClaim/NAMESPACE/data")} // It is updated, and then deleted.
		r.wantMentions(text(s.mustPlan().Checked.Warnings), "deleted with its data\n PersistentVolumeClaim/NAMESPACE/data\n", "purge-order")
		s.mustApply()
		r.compare("", r.lastingClaims())
		s.write(purged + "\n---\n" + configMap("x"))
		r.compare("", text(s.mustPlan().Checked.Warnings))
	}
}

func TestAPatchThatSavesAVolume(t *testing.T) {
	t.Parallel()
	for name, planned := range map[string]bool{"is taken back as planned": true, "stays without a plan": false} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(volumeClaim)
			name, _ := r.field("PersistentVolumeClaim/data", "spec.volumeName").(string)
			volume := "PersistentVolume/" + name
			r.leaves(r.named(volume))
			s := r.story("c", "{apiVersion: v1, kind: PersistentVolume, spec: {persistentVolumeReclaimPolicy: Retain}, metadata: {name: "+name+
				", annotations: {terraform-provider-component/update-policy: patch}}}")
			s.mustApply()
			r.remove("PersistentVolumeClaim/data")
			r.eventually("the volume is released", func() bool { return r.field(volume, "status.phase") == "Released" })
			if !planned {
				r.wantMentions(s.deleteUnplanned(), volume+"   keeps the patched values")
				r.compare("Retain", r.field(volume, "spec.persistentVolumeReclaimPolicy"))
				return
			}
			s.refresh()
			_, warnings := s.engine.PlanDelete(t.Context(), s.identity(), *s.prior)
			r.wantMentions(text(warnings), "deleted with its data\n "+volume)
			s.mustDestroy()
			r.eventually("the volume is deleted", func() bool { return r.live(volume) == nil })
		})
	}
}

func TestANewerClaimOfTheSameNameStays(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(volumeClaim)
	s := r.story("c", strings.Replace(volumeClaim, "name: data",
		"name: data, annotations: {terraform-provider-component/reconcile-policy: absent, "+
			"terraform-provider-component/delete-policy: delete}", 1))
	_, err := s.apply()
	r.must(err)
	saved := s.mustPlan()
	r.wantMentions(text(saved.Checked.Warnings), "deleted with its data\n PersistentVolumeClaim/NAMESPACE/data")
	r.remove("PersistentVolumeClaim/data")
	r.eventually("the claim is gone", func() bool { return r.live("PersistentVolumeClaim/data") == nil })
	r.create(volumeClaim)
	s.unannounced = []string{r.place("PersistentVolumeClaim/NAMESPACE/data")}
	_, err = s.execute(t.Context(), saved.Preview.Planned.Objects)
	r.must(err)
	r.compare("data", r.lastingClaims())
}

// Code that knows nothing of plans cannot destroy data.
func TestAConnectionRefusesToDestroyData(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	set := r.create(dbWith("replicas: 2, persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete},"))[0]
	r.awaitReplicas(2)
	c, ctx, sets := r.engine.Access().Cluster, t.Context(), r.typeOf(set)
	_, merged := c.Merge(ctx, sets, set, map[string]any{"spec": map[string]any{"replicas": 1}}, cluster.Persist)
	_, applied := c.Apply(ctx, sets, r.parse(dbWith("replicas: 1,"))[0], cluster.Persist)
	for request, err := range map[string]error{
		"a merge":                   merged,
		"an apply":                  applied,
		"a JSON patch":              c.SetField(ctx, sets, set, 0, "spec", "replicas"),
		"the deletion of the set":   c.Delete(ctx, sets, r.namespace, "db", ""),
		"the deletion of a claim":   c.Delete(ctx, cluster.ClaimType, r.namespace, "data-db-0", ""),
		"the deletion of namespace": c.Delete(ctx, cluster.NamespaceType, "", r.namespace, ""),
	} {
		if !cluster.IsUnnamed(err) {
			t.Errorf("%s was not refused: %v", request, err)
		}
	}
	r.compare("data-db-0 data-db-1", r.lastingClaims())
}
