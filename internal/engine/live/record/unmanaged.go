package record

import (
	"cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Unmanaged is an object that has a manifest in the component, but is not in the inventory. The component only
// waits for it, or keeps it out of the cluster.
type Unmanaged struct {
	Key string `json:"key"`
	// ID has a namespace even if the type may need none, because the type may not be served yet.
	ID         object.ID `json:"id"`
	APIVersion string    `json:"apiVersion"`
	// StatusHint, ReadyWhen and FailedWhen are what the manifest and the component say about readiness.
	StatusHint string `json:"statusHint,omitempty"`
	ReadyWhen  string `json:"readyWhen,omitempty"`
	FailedWhen string `json:"failedWhen,omitempty"`
}

// UnmanagedOf returns the record's entries for such objects of a component. prefix is the provider's
// annotation_prefix.
func UnmanagedOf(wants []*component.Want, c component.Component, prefix string) []Unmanaged {
	var all []Unmanaged
	for _, want := range wants {
		id := want.ID
		hints := want.Policies.StatusHints
		id.Namespace = cmp.Or(id.Namespace, c.ObjectNamespace())
		_, hint := object.Annotation(want.Object.GetAnnotations(), prefix, "status-hint")

		all = append(all, Unmanaged{
			Key:        want.Key,
			ID:         id,
			APIVersion: want.Object.GetAPIVersion(),
			StatusHint: hint,
			ReadyWhen:  hints.ReadyWhen,
			FailedWhen: hints.FailedWhen,
		})
	}
	return all
}

// Item returns an item with which the object can be read.
func (u Unmanaged) Item() *Item {
	return &Item{Key: u.Key, ID: u.ID, Traits: Traits{APIVersion: u.APIVersion}}
}
