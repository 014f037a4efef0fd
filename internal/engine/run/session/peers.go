package session

import (
	"sync/atomic"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/forecast"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

// Peers is what the components of one run and one cluster know about each other.
//
// Terraform sends a separate request for each resource, and tells none about the others. But one provider process
// serves them, so their plans and applies leave notes here. For example, the plan of cert-manager notes its CRDs,
// and the plan of a chart with a Certificate reads that. The zero value is ready, and safe for concurrent use.
type Peers struct {
	// Moves knows which objects move between components; nil if this does not matter.
	Moves *moves.Tracker
	// Forecast is what templates will find after the applies of this run, and Pace how far the run has come.
	Forecast forecast.PendingChanges
	Pace     forecast.Pace
	// LastPlans are the plans that Terraform may apply next, by the key of the component.
	LastPlans Map[string, LastPlan]
	// ChangingTypes are the types that this run creates or changes, with the manifests of their CRDs.
	ChangingTypes Map[schema.GroupKind, *unstructured.Unstructured]
	// Changing are the objects that the components of this run write (false) or delete (true).
	Changing Map[Operation, map[object.ID]bool]
	// Dependencies are those that this run has planned, by the key of the component.
	Dependencies Map[string, []string]
	// Patches are the fields that the components of this run patch, by object and component.
	Patches Map[object.ID, *Map[string, *fieldpath.Set]]
	// Applied are the components that this run has applied, so that it knows their secrets.
	Applied Map[string, bool]
	// Applying counts the components that are being applied, except those that wait for others.
	Applying atomic.Int32
}

// LastPlan is what an apply keeps of the plan that Terraform has repeated for it.
type LastPlan struct {
	// Capabilities are the cluster's version and APIs with which that plan has rendered. They hold even if somebody has
	// installed a kind since. They are nil if the plan has left its objects unknown.
	Capabilities *component.Capabilities
	// Losses are the keys of the data whose loss a plan with render_at_apply has announced.
	Losses []string
}

// Operation is the apply or the destroy of a component. A replacement consists of both.
type Operation struct {
	// Owner is the owner ID of the component.
	Owner   string
	Destroy bool
}
