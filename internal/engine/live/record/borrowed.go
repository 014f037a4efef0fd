package record

import (
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Borrowed is an object without an owner that a component uses, or has used until an apply that is not finished. It
// gets the label of a former owner when that use has ended.
type Borrowed struct {
	ID object.ID `json:"id"`
	// Released means that a component has left the object. Otherwise, only its annotations can tell.
	Released bool `json:"released,omitempty"`
	// Defines is the kind of a CRD.
	Defines string `json:"defines,omitempty"`
	// Template means that ID is the first PVC of a StatefulSet's template, and also stands for those of further replicas.
	Template bool `json:"template,omitempty"`
	// Created means that the component has created that StatefulSet.
	Created bool `json:"created,omitempty"`
}

// Covers reports whether the entry stands for an object.
func (b Borrowed) Covers(id object.ID) bool {
	if !b.Template {
		return b.ID == id
	}

	prefix := b.ID.Name[:strings.LastIndex(b.ID.Name, "-")+1]
	first, _ := loss.OrdinalIn(b.ID.Name, prefix)
	ordinal, ok := loss.OrdinalIn(id.Name, prefix)
	return ok && ordinal >= first && id.GroupKind() == object.PVCKind && id.Namespace == b.ID.Namespace
}
