package engine_test

import (
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

const (
	uploadsID = "PersistentVolumeClaim/NAMESPACE/uploads"
	// These are parts of the titles of two warnings.
	claimDeleted   = "been deleted"
	claimUnmounted = "no longer mount"
	// startsEmpty is the title of an error.
	startsEmpty = "Pods would start without their data"
)

var uploadsClaim = "\n---\n" + claimNamed("uploads")

// withPodSpec adds fields to the pods of a [workload].
func withPodSpec(manifest, fields string) string {
	return strings.Replace(manifest, "spec: {containers:", "spec: {"+fields+", containers:", 1)
}

func claimVolume(claim string) string {
	return "volumes: [{name: files, persistentVolumeClaim: {claimName: " + claim + "}}]"
}

// mounting returns a Deployment that mounts a claim.
func mounting(name, claim string) string {
	return withPodSpec(workload("Deployment", name, ""), claimVolume(claim))
}

// writingTo lets the container of a [workload] mount a volume. mount has the fields after "mountPath:".
func writingTo(volume, mount, manifest string) string {
	return strings.Replace(manifest, "name: x,", "name: x, volumeMounts: [{name: "+volume+", mountPath: "+mount+"}],", 1)
}

// leaveDataAsAdvised runs the command with which a refusal lets pods start on empty volumes.
func (s *story) leaveDataAsAdvised() {
	s.Helper()
	_, err := s.plan()
	s.wantError(err, startsEmpty)
	s.runAdvised(full(err))
	if !s.keepsEngine() {
		s.nextProcess() // This one would reuse the reads of the refused plan.
	}
}

// nightlyDump returns a CronJob that mounts a claim.
func nightlyDump(claim string) string {
	return `
---
{apiVersion: batch/v1, kind: CronJob, metadata: {name: dump}, spec: {schedule: "0 0 29 2 *",
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: x, image: "dump:1"}], ` + claimVolume(claim) + `}}}}}}`
}

// setWithClaims returns a StatefulSet with the claim template "data".
func setWithClaims(name string) string {
	return workload("StatefulSet", name, "volumeClaimTemplates: ["+volumeClaim+"],")
}

// warningsOfRefresh returns what Terraform prints before the warnings of a plan.
func (s *story) warningsOfRefresh() []fault.Warning {
	s.Helper()
	if s.prior == nil {
		return nil
	}
	found, err := s.engine.Refresh(s.Context(), s.identity(), *s.prior)
	s.must(err)
	s.wantInferredThreats(found.Warnings)
	return found.Warnings
}

// titled returns the text of the warnings whose titles have one of the phrases.
func titled(warnings []fault.Warning, phrases ...string) string {
	return text(slices.DeleteFunc(slices.Clone(warnings), func(warning fault.Warning) bool {
		return !slices.ContainsFunc(phrases, func(part string) bool { return strings.Contains(warning.Title, part) })
	}))
}

// usedVolume is a volume of a running pod.
type usedVolume struct{ pod, claim, volume string }

// usedVolumes asks the running pods. A pod without a claim has one entry with only its name.
func (r *rig) usedVolumes() (all []usedVolume) {
	r.Helper()
	pods, err := r.others.List(r.Context(), cluster.PodType, r.namespace, "")
	r.must(err)
	for _, pod := range pods {
		if pod.GetDeletionTimestamp() != nil || jsonvalue.At(pod.Object, "status", "phase") != "Running" {
			continue
		}
		used := usedVolume{pod: pod.GetName()}
		jsonvalue.EachMap(jsonvalue.At(pod.Object, "spec", "volumes"), func(volume map[string]any) {
			if claim, ok := jsonvalue.At(volume, "persistentVolumeClaim", "claimName").(string); ok {
				used.claim, used.volume = claim, r.volumeOfClaim(claim)
				all = append(all, used)
			}
		})
		if used.claim == "" {
			all = append(all, used)
		}
	}
	return all
}

// volumeOfClaim is empty if the claim is gone or unbound.
func (r *rig) volumeOfClaim(name string) (volume string) {
	if claim := r.live("PersistentVolumeClaim/" + name); claim != nil {
		volume, _ = jsonvalue.At(claim.Object, "spec", "volumeName").(string)
	}
	return volume
}

// volumesByClaim returns the volumes that the running pods have.
func (r *rig) volumesByClaim() map[string]string {
	volumes := map[string]string{}
	for _, used := range r.usedVolumes() {
		if used.claim != "" {
			volumes[used.claim] = used.volume
		}
	}
	return volumes
}
