package component

import (
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

// Policies are the effective policies of one object.
type Policies struct {
	Adoption  AdoptionPolicy
	Reconcile ReconcilePolicy
	Update    UpdatePolicy
	Delete    DeletePolicy
	// DeleteExplicit means that an annotation of the object sets the delete policy.
	DeleteExplicit bool
	ApplyOrder     int
	DeleteOrder    int
	// PurgeOrder is the wave after which the apply deletes the object again, such as a Job that is only needed
	// during the rollout (deleting.md). It is nil for an object that stays.
	PurgeOrder *int
	// DependsOn are the objects that must be ready before this one is applied, and that are deleted
	// after it.
	DependsOn       []object.ID
	ReapplyInterval time.Duration
	// ReadyTimeout is how long the object may take to become ready after it was applied; zero for
	// the limit of the component.
	ReadyTimeout time.Duration
	StatusHints  status.Hints
	// DeleteFailed marks a Helm hook that is deleted if it fails.
	DeleteFailed bool
}

// Defaults are the policies for objects without annotations of their own.
type Defaults struct {
	Adoption        AdoptionPolicy
	Update          UpdatePolicy
	Delete          DeletePolicy
	ReapplyInterval time.Duration
}

// AdoptionPolicy says what happens to an object that exists already
// (moving-to-component.md).
type AdoptionPolicy string

// ReconcilePolicy says when an existing object of the component is updated.
type ReconcilePolicy string

// UpdatePolicy says how an existing object of the component is updated.
type UpdatePolicy string

// DeletePolicy says what happens to an object that leaves the component.
type DeletePolicy string

// WaitPolicy says what an apply waits for.
type WaitPolicy string

// NotReadyPolicy says what to do if objects do not become ready in time.
type NotReadyPolicy string

// MissingNamespacesPolicy says what to do if the namespace of an object neither exists nor is part
// of the component.
type MissingNamespacesPolicy string

// The policies, as the attributes of the resource spell them. The first of each kind is the
// default.
const (
	AdoptIfUnowned AdoptionPolicy = "IfUnowned"
	AdoptNever     AdoptionPolicy = "Never"
	AdoptAlways    AdoptionPolicy = "Always"

	ReconcileOnObjectChange            ReconcilePolicy = "OnObjectChange"
	ReconcileOnObjectOrComponentChange ReconcilePolicy = "OnObjectOrComponentChange"
	ReconcileOnce                      ReconcilePolicy = "Once"
	// ReconcileExact counts the fields that people have added as drift. Only a whole component can have it.
	ReconcileExact ReconcilePolicy = "Exact"
	// ReconcileIfAbsent creates an object that does not exist. It leaves an existing object to
	// others, and never changes the object afterwards.
	ReconcileIfAbsent ReconcilePolicy = "IfAbsent"
	// ReconcileNever only waits for an object of somebody else.
	ReconcileNever ReconcilePolicy = "Never"
	// ReconcileAbsent keeps an object out of the cluster.
	ReconcileAbsent ReconcilePolicy = "Absent"

	// UpdateSSAOverride applies with force, after taking over the fields of kubectl and of the
	// provider's own earlier updates. Fields that are missing from the manifest are therefore
	// removed.
	UpdateSSAOverride UpdatePolicy = "SsaOverride"
	// UpdateSSAMerge applies with force, and leaves other fields to their managers.
	UpdateSSAMerge UpdatePolicy = "SsaMerge"
	// UpdateReplace replaces the object with the manifest.
	UpdateReplace UpdatePolicy = "Replace"
	// UpdateRecreate deletes the object, waits until it is gone, and creates it again.
	UpdateRecreate UpdatePolicy = "Recreate"
	// UpdateRecreateIfImmutable is [UpdateSSAOverride], but recreates an object if the API server
	// refuses the update because of an immutable field.
	UpdateRecreateIfImmutable UpdatePolicy = "RecreateIfImmutable"
	// UpdatePatch sets only the fields of the manifest, in an object of somebody else.
	UpdatePatch UpdatePolicy = "Patch"

	DeleteDelete         DeletePolicy = "Delete"
	DeleteOrphan         DeletePolicy = "Orphan"
	DeleteOrphanOnApply  DeletePolicy = "OrphanOnApply"
	DeleteOrphanOnDelete DeletePolicy = "OrphanOnDelete"

	// WaitReady waits for each wave until its objects are ready.
	WaitReady WaitPolicy = "Ready"
	// WaitApplied waits only for what other objects need: types, and objects that are deleted at
	// the end of their wave.
	WaitApplied WaitPolicy = "Applied"

	NotReadyIsError   NotReadyPolicy = "error"
	NotReadyIsWarning NotReadyPolicy = "warn"
	// NotReadyRollsBack restores the previous objects and fails.
	NotReadyRollsBack NotReadyPolicy = "rollback"

	CreateMissingNamespaces      MissingNamespacesPolicy = "Create"
	DoNotCreateMissingNamespaces MissingNamespacesPolicy = "DoNotCreate"
)

// Values of the policies that the attributes of a component accept.
var (
	AdoptionPolicies = []string{string(AdoptIfUnowned), string(AdoptNever), string(AdoptAlways)}
	UpdatePolicies   = []string{string(UpdateSSAOverride), string(UpdateSSAMerge), string(UpdateReplace), string(UpdateRecreate),
		string(UpdateRecreateIfImmutable)}
	DeletePolicies            = []string{string(DeleteDelete), string(DeleteOrphan)}
	WaitPolicies              = []string{string(WaitReady), string(WaitApplied)}
	NotReadyPolicies          = []string{string(NotReadyIsError), string(NotReadyIsWarning), string(NotReadyRollsBack)}
	MissingNamespacesPolicies = []string{string(CreateMissingNamespaces), string(DoNotCreateMissingNamespaces)}

	reconcilePolicies = []string{string(ReconcileOnObjectChange), string(ReconcileOnObjectOrComponentChange), string(ReconcileOnce),
		string(ReconcileIfAbsent), string(ReconcileNever), string(ReconcileAbsent)}
	objectUpdatePolicies = append(slices.Clone(UpdatePolicies), string(UpdatePatch))
	objectDeletePolicies = []string{string(DeleteDelete), string(DeleteOrphan), string(DeleteOrphanOnApply), string(DeleteOrphanOnDelete)}
)

// WritesOnce reports whether an object is never changed after it was created.
func (p ReconcilePolicy) WritesOnce() bool { return p == ReconcileOnce || p == ReconcileIfAbsent }

// Overrides reports whether an update takes over the fields that were set with kubectl, and so removes those that the
// manifest lacks.
func (p UpdatePolicy) Overrides() bool {
	return p == UpdateSSAOverride || p == UpdateRecreateIfImmutable
}

// IsServerSide reports whether an update is a server-side apply of the whole manifest.
func (p UpdatePolicy) IsServerSide() bool { return p.Overrides() || p == UpdateSSAMerge }
