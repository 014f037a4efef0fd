package check

import (
	"context"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/stored"
)

// convertVariables gives the values from variables of post_build the types that the schemas demand. For example, 8080
// can be a number or a string. If the run changes a CRD, its new schema counts. Unchanged objects are converted, too,
// because the record has hashes of their masked values.
func (x objectChecker) convertVariables(ctx context.Context) {
	for _, change := range x.changes {
		kind := change.ID.GroupKind()
		newCRD, comes := x.owners.Peers.ChangingTypes.Load(kind)
		switch {
		case comes && !send.HasUnknownTypes(change):
			// There is nothing to convert, and the published schema is about to be outdated.
		case comes:
			// The cluster does not have the new schema yet, so validate here, and correct the types that it
			// refuses.
			if refusal := stored.ValidateValues(newCRD, change.Object); refusal != nil {
				send.Convert(x.access, change, refusal.Error())
			}
		case x.unreadable[kind] == nil:
			// The run leaves the kind as it is, so the cluster's schema counts. This also drops a list item that
			// repeats the one before it, if the schema refuses duplicates, as in env.
			send.ConvertBySchema(ctx, x.access, change)
		}
	}
}
