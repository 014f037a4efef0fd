package judge

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// checkDataStays checks the data that the provider has deleted, or has left for a controller to delete.
func (h *hearing) checkDataStays() {
	doomed := slices.Clone(h.lost)
	for _, id := range h.history.Writes().objects() {
		if h.history.Writes().on(id).have(Deletes) && !slices.Contains(doomed, id) {
			doomed = append(doomed, id)
		}
	}

	for _, id := range doomed {
		if !mayHoldData(id) {
			continue
		}
		// What the apply has created itself was not there to be lost.
		object := h.read(id)
		if namesOfData(id, object.Before) == nil || h.mayDelete(id, object) || h.isReclaimed(id, object) {
			continue
		}
		if !id.isOf(claimKind) || !h.mayTakeAlong(id, object) {
			h.report("an update has destroyed %s, although no delete policy has asked for that", id)
		}
	}
}

func mayHoldData(id ID) bool {
	return slices.Contains([]string{claimKind.Kind, "PersistentVolume", "Namespace", shortKinds["CRD"]}, id.Kind)
}

func (h *hearing) mayDelete(id ID, object States) bool {
	return h.ends(id, object) || h.asksForDeletion(id, object)
}

// isReclaimed reports whether Kubernetes deletes a released volume, because its manifest has set the reclaim policy
// Delete. That is the volume's own policy, and its PVC is long gone.
func (h *hearing) isReclaimed(id ID, volume States) bool {
	return id.Kind == "PersistentVolume" && textAt(volume.Before, "status", "phase") == "Released" &&
		!h.history.Writes().on(id).have(Deletes)
}

// holder is an object whose deletion can take a PVC along.
type holder struct {
	id ID
	States
}

// mayTakeAlong reports whether a PVC is lost with its owner, replica or Namespace, and whether that was asked for.
func (h *hearing) mayTakeAlong(id ID, claim States) bool {
	holders := h.ownersOf(claim.Before, 0)
	for _, set := range h.list(statefulSetKind, id.Namespace) {
		ordinal, isItsClaim := ordinalOfClaim(set.Before, id.Name)
		if !isItsClaim {
			continue
		}
		if deletesRemovedReplica(set, ordinal) {
			return true
		}
		holders = append(holders, holder{statefulSetKind.withNameOf(set.Before), set})
	}

	// The CRD of an owner that is no longer served is judged itself.
	isGivenUp := func(owner holder) bool {
		return owner.Unserved || !owner.survives() && h.mayDelete(owner.id, owner.States)
	}
	if slices.ContainsFunc(holders, isGivenUp) {
		return true
	}

	namespaceID := ID{Kind: "Namespace", Name: id.Namespace}
	namespace := h.read(namespaceID)
	if namespace.survives() || !h.mayDelete(namespaceID, namespace) {
		return false
	}
	// The annotation of a Namespace covers the PVCs of its component, and those that any component has created and left.
	sharesComponent := func(other holder) bool {
		return componentOf(other.Before) != "" && componentOf(other.Before) == componentOf(namespace.Before)
	}
	isOwn := slices.ContainsFunc(append(holders, holder{id, claim}), sharesComponent)
	isLeft := strings.HasPrefix(mark(claim.Before, ownerMark), "released by ") && mark(claim.Before, "adopted") == ""
	if isOwn || isLeft || h.SkipsSafeguards || h.ends(namespaceID, namespace) {
		return true
	}

	// An interrupted prune has deleted the StatefulSet, which alone showed whose PVC this is.
	if len(holders) > 0 || componentOf(claim.Before) != "" || componentOf(namespace.Before) == "" {
		return false
	}
	record, _ := h.recordsOf(componentOf(namespace.Before))
	return phaseUnfinished.MatchString(record.Phase)
}

// longestChain ends the search for owners, which can form a cycle.
const longestChain = 8

// ownersOf returns the owners of an object before the apply, and their owners. depth counts those followed so far.
func (h *hearing) ownersOf(object *unstructured.Unstructured, depth int) (owners []holder) {
	if object == nil || depth == longestChain {
		return nil
	}
	for _, reference := range object.GetOwnerReferences() {
		id := ID{
			Kind:      reference.Kind,
			Group:     schema.FromAPIVersionAndKind(reference.APIVersion, reference.Kind).Group,
			Namespace: object.GetNamespace(),
			Name:      reference.Name,
		}
		owner := h.read(id)
		owners = append(owners, holder{id, owner})
		owners = append(owners, h.ownersOf(owner.Before, depth+1)...)
	}
	return owners
}

// ordinalOfClaim returns the replica for which a StatefulSet creates a PVC with a name. The StatefulSet can be nil.
func ordinalOfClaim(set *unstructured.Unstructured, claim string) (ordinal int64, found bool) {
	if set == nil {
		return 0, false
	}
	templates, _, _ := unstructured.NestedSlice(set.Object, "spec", "volumeClaimTemplates")
	for _, template := range templates {
		content, _ := template.(map[string]any)
		name, _, _ := unstructured.NestedString(content, "metadata", "name")
		rest, hasPrefix := strings.CutPrefix(claim, name+"-"+set.GetName()+"-")
		if ordinal, err := strconv.ParseInt(rest, 10, 64); hasPrefix && err == nil {
			return ordinal, true
		}
	}
	return 0, false
}

// deletesRemovedReplica reports whether a StatefulSet that stays has asked for the deletion of a replica's PVCs.
func deletesRemovedReplica(set States, ordinal int64) bool {
	if set.After == nil || textAt(set.Before, "spec", "persistentVolumeClaimRetentionPolicy", "whenScaled") != "Delete" {
		return false
	}

	first, _, _ := unstructured.NestedInt64(set.After.Object, "spec", "ordinals", "start")
	replicas, _, _ := unstructured.NestedInt64(set.After.Object, "spec", "replicas")
	// A rollback can have added the replica again. But a recreation must not cost the PVCs of replicas that stay.
	return set.survives() || ordinal < first || ordinal >= first+replicas
}
