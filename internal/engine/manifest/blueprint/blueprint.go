package blueprint

import "github.com/kubewave/terraform-provider-component/internal/engine/component"

// Blueprint is a named set of files that the cluster keeps.
type Blueprint struct {
	component.Identity
	// Storage is where the blueprint is kept.
	Storage Storage
	Files   map[string]string
	// HistoryLimit is the number of previous versions to keep, besides those that components use.
	HistoryLimit int
	// Inputs are the attributes in the form in which the record stores them.
	Inputs map[string]any
}

// Private is what Terraform's private state keeps of a blueprint.
type Private struct {
	Instance  string `json:"instance,omitempty"`
	ClusterID string `json:"cluster,omitempty"`
	// Storage is where the blueprint is kept according to state; empty if that is unknown.
	Storage Storage `json:"-"`
}

// State is a blueprint as it exists in the cluster.
type State struct {
	// Gone means that the blueprint does not exist.
	Gone    bool
	Files   map[string]string
	Digest  string
	Inputs  map[string]any
	Private Private
}

// PlanOptions describe the circumstances of a plan.
type PlanOptions struct {
	// Prior is the content of private state; nil if the blueprint is created.
	Prior *Private
	// IsReplaced reports whether the existing blueprint is deleted before this one is created.
	IsReplaced func() bool
}
