package notice

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

var topicDeletedWithOwner = &topic{
	title: "{n} {object|objects} of component {component} will be deleted with {its owner|their owners}",
	closing: " The apply deletes the owner, and Kubernetes then deletes what it owns, even after an adoption. " +
		"To keep an object, first remove its owner references with the command below its name.",
	complete: true,
}

// DeletedWithOwner warns that Kubernetes deletes an object of the manifests, because the apply deletes its owner.
func DeletedWithOwner(id, owner object.ID) Notice {
	command := fieldIndent + strings.TrimSpace(fault.RemoveOwnersCommand(id))
	return noticeAbout(topicDeletedWithOwner, id.String(), ownedBy+owner.String(), command)
}

var topicOutlivesOwner = &topic{
	title: "{n} {object|objects} of component {component} will lose {its owner|their owners}",
	closing: " The apply deletes the owner. It first removes the owner references, so that Kubernetes keeps the object. " +
		"If a controller has maintained the object for its owner, check that its content is still right.",
	complete: true,
}

// OutlivesOwner announces that the apply removes the owner references of an object, because it prunes the owner.
func OutlivesOwner(id, owner object.ID) Notice {
	return noticeAbout(topicOutlivesOwner, id.String(), ownedBy+owner.String())
}
