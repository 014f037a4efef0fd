package engine_test

import (
	"maps"
	"net/http"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

const otherFinalizer = `{"metadata": {"finalizers": ["example.com/hold"]}}`

func TestEachPlanNamesADeletedClaim(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ existing, manifests, claim, workload string }{
		"of a StatefulSet": {"", setWithClaims("db"), "PersistentVolumeClaim/NAMESPACE/data-db-0", "StatefulSet.apps/NAMESPACE/db"},
		"of somebody else": {uploadsClaim, mounting("shop", "uploads"), uploadsID, "Deployment.apps/NAMESPACE/shop"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", test.manifests)
			s.create(configMap("unrelated") + test.existing)
			s.mustApply()
			s.compare("", text(s.warningsOfRefresh()))
			s.remove(test.claim)
			s.wantNothingToDo()
			warnings := s.warningsOfRefresh()
			s.wantSays(text(warnings), "1 PVC of component NAMESPACE/c has been deleted",
				test.claim+"   is being deleted; a volume of "+test.workload, "Save a deleted PVC")
			s.compare(threat.LostVolume, warnings[0].Threat)

			defer s.failLists("persistentvolumeclaims", http.StatusForbidden, "forbidden")()
			s.compare("", text(s.warningsOfRefresh()))
		})
	}
}

func TestAPlanNamesTheComponentsOwnDeletedClaim(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", uploadsClaim)
	s.mustApply()
	s.edit(uploadsID, `{"metadata": {"labels": null}}`)
	s.compare("", text(s.warningsOfRefresh()))

	s.edit(uploadsID, otherFinalizer)
	s.remove(uploadsID)
	s.wantSays(text(s.warningsOfRefresh()), uploadsID+"   is being deleted")
	s.edit(uploadsID, `{"metadata": {"finalizers": null}}`)
	s.wantSays(text(s.warningsOfRefresh()), uploadsID+"   no longer exists", "Released volume")
	s.mustApply()
	s.compare("", text(s.warningsOfRefresh()))
}

func TestAPlanNamesADeletedClaimThatWasAHookOfHelm(t *testing.T) {
	s := newHelmRelease(t, "helm3", claimWith("annotations: {helm.sh/hook: pre-install}")+mounting("shop", "data"))
	s.must(s.upgrade())
	s.importIt()
	s.mustApply()
	s.remove("PersistentVolumeClaim/data")
	s.wantSays(text(s.warningsOfRefresh()), "PersistentVolumeClaim/NAMESPACE/data   is being deleted")
}

func TestOurOwnDeletionsOfClaimsGetNoWarning(t *testing.T) {
	t.Parallel()
	const surplus = "PersistentVolumeClaim/data-db-1"
	s := newRig(t).story("c", claimWith("annotations: {terraform-provider-component/purge-order: '0'}")+
		deletable(uploadsClaim)+dbWith("replicas: 2, "+deletesScaled))
	s.mustApply()
	s.compare("", text(s.warningsOfRefresh()))
	s.edit(uploadsID, otherFinalizer)
	s.edit(surplus, otherFinalizer)
	s.write(dbWith("replicas: 1, " + deletesScaled))
	said := s.timesOut("it still has the finalizer example.com/hold")
	s.eventually("the surplus claim is deleted", func() bool { return s.mustLive(surplus).GetDeletionTimestamp() != nil })
	s.wantOmits(text(s.warningsOfRefresh()), claimDeleted)
	s.wantSays(said, "remove the finalizers")
}

func TestNoErrorAdvisesToRemoveTheProtectionOfAClaim(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", uploadsClaim+mounting("shop", "uploads"))
	s.mustApply()
	s.remove(uploadsID)
	s.wantOmits(s.timesOut("Save a deleted PVC"), "kubectl patch")

	// Such a claim cannot stay, so its prune waits, too.
	s.write(mounting("shop", "uploads"))
	s.wantOmits(s.planWarnings(), "will stay")
	s.wantOmits(s.timesOut("stop the pods that use the PVC"), "kubectl patch")
	s.component.Stopped = true
	_, err := s.apply()
	s.must(err)
	s.compare(true, s.live(uploadsID) == nil)
}

func TestWarningsMaskTheSecretNameOfAClaim(t *testing.T) {
	t.Parallel()
	const hidden = "customer-4711"
	s := newRig(t).story("c", mounting("shop", hidden))
	s.create(claimNamed(hidden))
	s.component.SensitiveFields = component.FieldPaths{"Deployment.apps/*/shop": {"/spec/template/spec/volumes/*/persistentVolumeClaim/claimName"}}
	s.mustApply()
	repair := s.failLists("persistentvolumeclaims", http.StatusForbidden, "forbidden")
	s.write(strings.Replace(mounting("shop", hidden), "app:1", "app:2", 1))
	s.wantOmits(s.planWarnings(), claimUnmounted)
	repair()

	s.write(workload("Deployment", "shop", ""))
	unmounted := titled(s.mustPlan().Checked.Warnings, claimUnmounted)
	s.remove("PersistentVolumeClaim/" + hidden)
	for _, said := range []string{unmounted, text(s.warningsOfRefresh()), text(notice.ReplacedMounts(s.identity(), *s.prior, "", nil))} {
		s.wantSays(said, "PersistentVolumeClaim/NAMESPACE/(sensitive)")
		s.wantOmits(said, hidden)
	}
}

// This test checks which requests are sent. Neither list gets an answer before the other one is under way.
func TestARefreshListsClaimsBesideTheWorkloads(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", setWithClaims("db"))
	s.mustApply()
	sent := map[string]chan struct{}{"persistentvolumeclaims": make(chan struct{}), "statefulsets": make(chan struct{})}
	s.wire.mu.Lock()
	s.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		own := sent[path.Base(req.URL.Path)]
		if own == nil {
			return resp, nil
		}
		close(own)
		for resource, list := range sent {
			select {
			case <-list:
			case <-time.After(patience):
				t.Errorf("the list of %s waits for the other one", resource)
			}
		}
		return resp, nil
	}
	s.wire.mu.Unlock()
	s.refresh()
}

func TestTheManualSavesADeletedClaim(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ manifests, workload, replicas, claim string }{
		"of a Deployment":  {uploadsClaim + mounting("shop", "uploads"), "deployment/shop", "1", "uploads"},
		"of a StatefulSet": {dbWith("replicas: 2, " + deletesScaled), "statefulset/db", "2", "data-db-0"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			// For the default class, the simulated provisioner does not wait until Kubernetes has looked for a volume.
			s := newRig(t).story("c", strings.Replace(test.manifests, "accessModes:", "storageClassName: late, accessModes:", 1))
			s.mustApply()
			before := s.volumesByClaim()
			s.compare(test.replicas, strconv.Itoa(len(before)))
			s.remove("PersistentVolumeClaim/" + test.claim)
			s.wantSays(text(s.warningsOfRefresh()), "Save a deleted PVC")

			steps := s.stepsThatSaveAClaim()
			follow := func(step int, volumes ...string) {
				for _, volume := range volumes {
					s.runAdvised(strings.NewReplacer("NAMESPACE", s.namespace, "WORKLOAD", test.workload, "REPLICAS", test.replicas,
						"PVC", test.claim, "POLICY", "Delete", "VOLUME", volume).Replace(steps[step-1]))
				}
			}
			all, deleted := slices.Collect(maps.Values(before)), before[test.claim]
			follow(1, all...)
			if strings.Contains(test.manifests, deletesScaled) {
				follow(2, deleted)
			}
			follow(3, deleted)
			follow(4, deleted)
			follow(5, deleted)
			s.mustApply()
			s.eventually("the pods run", func() bool { return len(s.volumesByClaim()) == len(before) })
			follow(6, all...)
			s.compare(before, s.volumesByClaim())
			s.compare("Delete", s.field("PersistentVolume/"+deleted, "spec.persistentVolumeReclaimPolicy"))
			s.wantOmits(text(s.warningsOfRefresh()), claimDeleted)
		})
	}
}

// stepsThatSaveAClaim returns the commands of each step in the manual.
func (r *rig) stepsThatSaveAClaim() (steps []string) {
	guide, err := os.ReadFile("../../templates/guides/deleting.md.tmpl")
	r.must(err)
	section := r.advised(string(guide), `(?s)## Save a deleted PVC\n(.*?)\n## `)
	for _, block := range regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1) {
		steps = append(steps, block[1])
	}
	if len(steps) != 6 {
		r.Fatalf("the manual has %d steps with commands", len(steps))
	}
	return steps
}
