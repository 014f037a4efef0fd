package send

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// BlamePendingRemovals adds advice to those problems of a failure that come from a quota, a webhook or a policy which
// still waits for the prune. The user has just removed that cause, and repeating the apply would not help.
func BlamePendingRemovals(failure error, removals leave.Fates) {
	for _, problem := range object.Problems(failure) {
		if notReady, ok := errors.AsType[*fault.NotReadyError](problem); ok {
			// The API server has refused a controller, whose condition or event is among the lines.
			if advice := removalAdvice(notReady.Error(), removals); advice != "" {
				notReady.Lines = append(notReady.Lines, "", " "+strings.ReplaceAll(advice, "\n", "\n "))
			}
		} else if refused, ok := errors.AsType[*fault.ObjectError](problem); ok && refused.Err != nil {
			// The error of a Secret does not print the server's message. Here it is only searched.
			said := refused.ID.String() + " " + cluster.Message(refused.Err, false)
			if advice := removalAdvice(said, removals); advice != "" {
				refused.Advice = strings.TrimSpace(advice + "\n\n" + refused.Advice)
			}
		}
	}
}

// removalAdvice says how to get past the objects to prune to which a message attributes a refusal. It is empty if there
// are none.
func removalAdvice(said string, removals leave.Fates) string {
	var paragraphs []string
	for _, removal := range removals {
		if id := removal.Item.ID; !removal.Stays() && hasRefused(removal.Item, said) {
			paragraphs = append(paragraphs, id.String()+" is in the way. It has left the manifests, "+
				"but is pruned only after all other objects are ready. Delete it first, and apply again:"+fault.DeleteCommand(id))
		}
	}
	return strings.Join(paragraphs, "\n")
}

// limitRefusal matches the refusals that a LimitRange causes, with its bounds or with a default limit. They do not name it.
var limitRefusal = regexp.MustCompile(`(?:minimum|maximum) \S+ usage per |limit to request ratio per |must be less than or equal to \S+ limit`)

// hasRefused reports whether a message has a refusal by the object of an item. The message must also have the ID of
// the refused object, or of its workload.
func hasRefused(item record.Item, said string) bool {
	id := item.ID
	if id.Namespace != "" && !strings.Contains(said, "/"+id.Namespace+"/") {
		return false
	}

	const admission = ".admissionregistration.k8s.io"
	switch id.GroupKind().String() {
	case "ResourceQuota":
		return regexp.MustCompile(`(?:exceeded|failed) quota: ` + regexp.QuoteMeta(id.Name) + `[,:]`).MatchString(said)
	case "LimitRange":
		return limitRefusal.MatchString(said)
	case "ValidatingAdmissionPolicyBinding" + admission, "MutatingAdmissionPolicyBinding" + admission:
		return strings.Contains(said, "with binding '"+id.Name+"' denied request")
	case "ValidatingWebhookConfiguration" + admission, "MutatingWebhookConfiguration" + admission:
		// The API server names the webhook, and not its configuration.
		webhooks := jsonvalue.Items(jsonvalue.At(jsonvalue.Object(item.Planned), "webhooks"))
		return slices.ContainsFunc(webhooks, func(webhook any) bool {
			name, _ := jsonvalue.At(webhook, "name").(string)
			return strings.Contains(said, `webhook "`+name+`"`)
		})
	}
	return false
}
