package record

import (
	"errors"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// rejectionLength limits the characters of one answer, because a webhook can return any text.
const rejectionLength = 2000

// RejectionsIn returns what the API server has said about objects in the failure of an apply, by their IDs.
// It returns nil if the failure has other causes. These texts are masked already.
func RejectionsIn(failure error) map[string]string {
	var rejections map[string]string
	for _, problem := range object.Problems(failure) {
		// Only the API server's answer about an object counts, and not a pod that does not get ready, for example.
		about, ok := errors.AsType[*fault.ObjectError](problem)
		if !ok {
			continue
		}
		answer, ok := errors.AsType[*fault.ServerError](about.Err)
		if !ok {
			continue
		}

		// Lines are details that follow the answer in the error message.
		text := answer.Text
		if len(about.Lines) > 0 {
			text += ": " + strings.Join(about.Lines, ", ")
		}
		if characters := []rune(text); len(characters) > rejectionLength {
			text = string(characters[:rejectionLength]) + "…"
		}

		if rejections == nil {
			rejections = map[string]string{}
		}
		// Others are further objects with the same problem.
		for _, id := range append([]string{about.ID.String()}, about.Others...) {
			rejections[id] = text
		}
	}
	return rejections
}
