package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Findings are what a plan has learnt about a component. The functions that look for notices only read them.
type Findings struct {
	Access  *session.Access
	Peers   *session.Peers
	Preview preview.Preview
	// ChangeSet and Live are empty in a plan without changes. Live has the component's own objects.
	decide.ChangeSet
	Live observe.LiveObjects
	// Replaced says that a component of this name exists, and is deleted before this one is created.
	Replaced bool
	// OfObjects are the notices that the checks of single objects have found.
	OfObjects []Notice
}

// prefix returns that of the provider's annotations.
func (f Findings) prefix() string { return f.Access.Options.AnnotationPrefix }
