package notice

import (
	"fmt"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
)

var topicDeniedForNow = &topic{
	title: "Admission currently denies {n} {object|objects} of component {component}",
	closing: " The apply first writes the objects of lower waves and of depends-on, which may satisfy admission. " +
		"If they do not, the apply fails after it has written them.",
}

// DeniedForNow quotes a denial by admission that an earlier write of the apply may end.
func DeniedForNow(change *decide.Change, denial string) []Notice {
	return noticeOf(topicDeniedForNow,
		fmt.Sprintf(" %s, applied after %s: %s",
			change.ID, change.AtPlan.Unchecked.NeedsFirst, strings.TrimSpace(denial)))
}
