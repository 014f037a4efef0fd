package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

var topicOwnerless = &topic{
	title: "Component {component} will leave {n} {CRD|CRDs} without an owner",
	closing: " A component does not update a CRD that it only shares, so the cluster keeps the current schema. " +
		`To move a CRD, set adoption_policy = "Always" in the component that gets it, before you apply. Remove it afterwards.`,
}

// Ownerless names a CRD that leaves one component, and that another one only shares.
func Ownerless(id object.ID, former, sharer string) []Notice {
	return noticeOf(topicOwnerless,
		fmt.Sprintf(" %s   leaves component %s, and component %s only shares it", id.Name, former, sharer))
}
