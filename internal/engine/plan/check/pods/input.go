package pods

import (
	"context"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// Input is what [WontStart] needs to know about a plan, and about the rest of its run.
type Input struct {
	notice.Findings
	// ToRemove also has the objects with the reconcile policy absent. ExistingRemovals are the removals whose objects
	// exist, or may exist.
	ToRemove, ExistingRemovals leave.Fates
	// AbsentNamespaces are the namespaces of new objects that do not exist yet.
	AbsentNamespaces sets.Set[string]
	DryRuns          DryRuns
	// Others returns what the other components of the run do, as far as they are planned. AwaitPlans waits briefly for the rest.
	Others     func() []OtherChange
	AwaitPlans func(context.Context)
}

// OtherChange is a write or a deletion of an object other than the workload.
type OtherChange struct {
	ID      object.ID
	Deleted bool
}

// DryRuns remembers the dry runs that have passed recently.
type DryRuns interface {
	Key(parts ...string) string
	Knows(key string) bool
	Add(key string)
}
