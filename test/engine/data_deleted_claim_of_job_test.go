package engine_test

import (
	"os"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

func TestTheManualSavesADeletedClaimBesideAFinishedJob(t *testing.T) {
	t.Parallel()
	job := `
---
{apiVersion: batch/v1, kind: Job, metadata: {name: seed},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: x, image: "seed:1"}], ` + claimVolume("uploads") + `}}}}`
	// For the default class, the simulated provisioner does not wait until Kubernetes has looked for a volume.
	claim := strings.Replace(uploadsClaim, "accessModes:", "storageClassName: late, accessModes:", 1)
	s := newRig(t).story("c", claim+mounting("shop", "uploads")+job)
	s.mustApply()
	podsWith := func(selector string) (names []string) {
		pods, err := s.others.List(t.Context(), cluster.PodType, s.namespace, selector)
		s.must(err)
		for _, pod := range pods {
			names = append(names, pod.GetName())
		}
		return names
	}
	volume := s.volumeOfClaim("uploads")
	filled := strings.NewReplacer("NAMESPACE", s.namespace, "WORKLOAD", "deployment/shop", "REPLICAS", "1",
		"PVC", "uploads", "POLICY", "Delete", "VOLUME", volume, "POD", podsWith("job-name=seed")[0])
	follow := func(commands string) { s.runAdvised(" " + filled.Replace(commands)) }
	guide, err := os.ReadFile("../../templates/guides/deleting.md.tmpl")
	s.must(err)
	steps := s.stepsThatSaveAClaim()
	stop, awaitDeletion, _ := strings.Cut(steps[2], "\n")

	s.remove(uploadsID)
	follow(steps[0])
	follow(stop)
	s.eventually("only the Job has a pod", func() bool { return len(podsWith("!job-name")) == 0 })
	follow(s.advised(string(guide), "`(kubectl describe pvc.*?)`") + " | grep 'Used By: *POD'")
	follow(s.advised(string(guide), "`(kubectl delete pod.*?)`"))
	follow(awaitDeletion)
	follow(steps[3])
	follow(steps[4])
	s.mustApply()
	s.eventually("the shop has its volume", func() bool { return s.volumesByClaim()["uploads"] == volume })
	follow(steps[5])
	s.wantOmits(text(s.warningsOfRefresh()), claimDeleted)
	// A second run of the Job could overwrite the saved data.
	s.compare(0, len(podsWith("job-name=seed")))
}
