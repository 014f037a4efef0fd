package notice

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
)

// cleanUpAdvice says what to do with the objects that stay for their data, or for pods.
const cleanUpAdvice = " A component takes such an object back if its manifests contain it again. " +
	"When you no longer need it, delete it with kubectl delete. To start empty, delete a password together with its PVCs."

// destroyAdvice says how data survives a destroy.
func destroyAdvice(prefix string) string {
	return ` To keep the data, first apply delete_policy = "Orphan", or the annotation ` + prefix + "/delete-policy: orphan."
}

// pruneAdvice says how data survives an update, which only deletes it on request.
func pruneAdvice(losses leave.Losses, prefix string) (advice string) {
	isPruned := func(lost leave.Loss) bool { return lost.Cause == leave.Deletion && !lost.Unwanted }
	if slices.ContainsFunc(losses, isPruned) {
		advice = " To keep the data, first apply the former manifests without the annotation " + prefix + "/delete-policy: delete."
	}
	if slices.ContainsFunc(losses, func(lost leave.Loss) bool { return lost.Unwanted }) {
		advice += " To keep an object that must be absent, remove its manifest."
	}
	return advice
}
