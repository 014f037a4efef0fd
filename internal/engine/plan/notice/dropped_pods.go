package notice

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

var topicDroppedPods = &topic{
	title:    "{n} {Service|Services} of component {component} will drop {its|their} pods",
	threat:   threat.Outage,
	complete: true,
}

// GapEnd says when a Service has a ready pod again. A greater value is worse.
type GapEnd int

const (
	// NoGap means that the Service keeps a ready pod, as far as the plan knows.
	NoGap GapEnd = iota
	// WithRollout means that the Service changes before its new pods are ready.
	WithRollout
	// WithService means that the pods change before their Service does.
	WithService
	// WithOtherPods means that matching pods may come, but no rollout of the apply is known to start them.
	WithOtherPods
	// Never means that nothing in the component will match.
	Never
)

// Gap is a time in which a port of a Service has no ready pod.
type Gap struct {
	End GapEnd
	// OfPort means that the selector matches, but the name of the targetPort does not.
	OfPort bool
	// AvoidedBy is the apply-order with which the Service would have no gap; nil if there is none.
	AvoidedBy *int
}

// DroppedPods describes the gap of a Service. It prints no label and no port, because these can be secret.
func DroppedPods(id object.ID, gap Gap, prefix string) []Notice {
	subject := "its selector"
	down := "The Service"
	compared := "the selector with the labels"
	if gap.OfPort {
		subject = "a named targetPort"
		down = "That port"
		compared = "the targetPort with the port names"
	}

	cause := " will match none of the ready pods"
	var effect string
	switch gap.End {
	case NoGap:
		return nil
	case WithRollout:
		effect = " is down until a new pod is ready."
	case WithService:
		cause = " changes only after the rollout, and does not match the new pods until then"
		effect = " is down from the end of the last old pod until that change."
	case WithOtherPods:
		effect = " is down until a matching pod is ready. The plan cannot tell whether one will start."
	case Never:
		cause = " will match no pod after the apply"
		effect = " stays down, unless something else starts such pods. Compare " + compared + " of the pods."
	}

	lines := []string{fieldIndent + down + effect}
	if gap.AvoidedBy != nil {
		lines = append(lines, fmt.Sprintf(`%sTo avoid that, annotate the Service with %s/apply-order: "%d".`,
			fieldIndent, prefix, *gap.AvoidedBy))
	}

	return []Notice{noticeAbout(topicDroppedPods, id.String(), subject+cause, lines...)}
}
