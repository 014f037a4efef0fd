package leave

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Occasion says why objects leave their component.
type Occasion int

const (
	// Prune is an update whose manifests lack the objects.
	Prune Occasion = iota
	// UnknownManifests is an update whose manifests are not known yet, so that each object may leave.
	UnknownManifests
	// Resume is a create that continues or takes over an existing record. It has no state, and destroys no data.
	Resume
	// DestroyPlan is the plan of a destroy, and Destroy its apply.
	DestroyPlan
	Destroy
	// Replace is the deletion that precedes the create of a replacement. It has no plan, and destroys no data.
	Replace
)

// removesComponent reports whether all objects leave.
func (o Occasion) removesComponent() bool { return o == DestroyPlan || o == Destroy || o == Replace }

// Input is all that [Decide] knows.
type Input struct {
	Occasion Occasion
	// Leaving are the objects to decide about.
	Leaving []record.Item
	// Baseline has the state, with the snapshots of the objects that can hold data, and the record.
	Baseline record.Baseline
	// MovesTo are the components that take objects over, by key.
	MovesTo map[string]string

	// Component and Manifests are those of a create or an update.
	Component component.Component
	Manifests Manifests
	// Retention is nil if no object can stay in the record. The apply of an update follows its plan in that.
	Retention *Retention

	// Live is what only the cluster can tell. Planned values must not depend on it.
	Live Live
	// Approved is what the plan of a destroy has announced. Only the occasion Destroy has it.
	Approved Approved
}

// Manifests are the objects that a component has after an apply.
type Manifests struct {
	// Wants are applied, Awaited have the reconcile policy never, and Unwanted have the policy absent.
	Wants, Awaited, Unwanted []*component.Want
	// Objects has the planned state JSON, by key.
	Objects map[string]string
	// Generated are the values that the templates have drawn.
	Generated component.Generated
}

// Retention says when objects that are no longer rendered leave the record.
type Retention struct {
	// IsNewRevision lets the record forget the former hooks that no longer exist.
	IsNewRevision bool
	// EndsPostponements deletes the postponed objects that no pod reads any more. That is no reason for an apply, so
	// only a plan with other changes sets it.
	EndsPostponements bool
}

// Live are facts about the objects in the cluster.
type Live struct {
	// UnnamedData are the objects whose deletion would destroy data that no plan has named.
	UnnamedData []object.ID
	// SecretsWithValues are the existing Secrets that may contain a generated password.
	SecretsWithValues []object.ID
	// HasNoPasswords means that the templates are known to have generated none.
	HasNoPasswords bool
}

// Approved is what a user has seen in the plan of a destroy.
type Approved struct {
	Losses loss.NamedLosses
	// Passwords are the keys of the Secrets that stay together with data.
	Passwords []string
}
