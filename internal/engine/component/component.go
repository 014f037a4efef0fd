package component

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Component is a named set of objects, as a user asks for it. The names of the fields are those of
// the resource's attributes.
type Component struct {
	// Cluster is the name of the cluster; empty for the main one.
	Cluster   string
	Namespace string
	Name      string
	Content
	Handling
	// Hidden says which texts plans must not print.
	Hidden Hidden

	// Charts fetches the charts that the source refers to; nil if that is not allowed.
	Charts ChartRepositories
	// Bases fetches bases in git, if AllowRemoteBases is set; nil for no credentials and no cache.
	Bases GitRepositories

	// Inputs are the attributes as the record keeps them, without the secret ones.
	Inputs map[string]any

	// FollowsBlueprint means that the provider has looked up the version of Blueprint.
	FollowsBlueprint bool
	// Pin is the revision that the reference in Source stands for; nil for a source that cannot
	// change.
	Pin *Pin
	// Loose means that Pin was looked up in this plan, and that its reference can move, like a branch or a range of
	// versions.
	Loose bool
}

// Content says which objects a component has and what is in them. A rendering is reused only if all
// of it is the same.
type Content struct {
	// Source is where the files come from, unless Blueprint names a blueprint.
	Source    Source
	Blueprint *BlueprintRef
	Path      string
	// SourceRevision and SourceDigest are the expected revision and digest of the source; empty for
	// any.
	SourceRevision, SourceDigest string
	// ValuesFiles are files of the source, relative to the chart. All other values override theirs.
	ValuesFiles []string
	// Values are merged over those of ValuesFrom, then Sensitive, then WriteOnly. Neither Sensitive
	// nor WriteOnly is ever printed, nor is anything derived from them.
	Values     map[string]any
	ValuesFrom []Reference
	Sensitive  map[string]any
	WriteOnly  map[string]any
	// Set is applied after Values, and SetSensitive, which is secret, after Sensitive.
	Set, SetSensitive []Assignment
	// WriteOnlyRevision changes when a change of WriteOnly is to be planned.
	WriteOnlyRevision int64
	// Regenerate replaces generated values. Each key is a pattern for the ids of objects, as in
	// [FieldPaths]. When the text of a key changes, the values in the matching objects are
	// generated again.
	Regenerate map[string]string
	// KubernetesVersion replaces the version of the cluster in templates, if it is set. APIVersions
	// are added to those that the cluster serves.
	KubernetesVersion string
	APIVersions       []string
	// HelmVersion is 4 to render charts with Helm 4 instead of Helm 3.
	HelmVersion int `json:",omitempty"`
	// SkipSchema turns off the check of values against the schema of the chart.
	SkipSchema bool
	// SkipHooks turns off all hooks of the chart.
	SkipHooks bool
	// SkipCRDs leaves out the objects of the chart's crds/ folders.
	SkipCRDs bool
	// AllowRemoteBases lets kustomizations read files and bases in git over the network.
	AllowRemoteBases bool
	// AllowKubeconfigLookups lets templates read other clusters with a kubeconfig of their own.
	// They can send anything there.
	AllowKubeconfigLookups bool
	// Decryption is nil if no file of the source is encrypted. PostBuild is nil if the objects are
	// applied as they are rendered.
	Decryption *Decryption
	PostBuild  *PostBuild
	// Unresolved are the variables of the post-build whose values are not known yet. A component
	// with such variables can be planned, but not applied.
	Unresolved      []string
	TargetNamespace string
	TargetName      string
	// Stopped means that the workloads run no pods (deleting.md).
	// That is a change of the objects, which an apply writes. With Suspend, an apply writes no object, and pods
	// keep running. StopDaemonSets includes DaemonSets.
	Stopped, StopDaemonSets bool
	// Defaults are the policies of objects that have none of their own.
	Defaults Defaults
	// AdditionalManagedTypes are types that the objects of the component create at runtime, such as
	// an operator that installs its own CRDs. They are written as "Kind.group", with wildcards.
	AdditionalManagedTypes []string
	// Export are fields of live objects, by the name of their value. Exported are the values that are
	// known. They replace "${NAME}" in objects of later waves.
	Export   map[string]Export
	Exported map[string]string
	// ReadyWhen says when objects are ready that have no such annotation of their own, and FailedWhen
	// when they have failed.
	ReadyWhen, FailedWhen Conditions
	// IgnoreFields are set when an object is created, and left to others afterwards.
	// SensitiveFields are masked in the plan, like the data of a Secret.
	IgnoreFields, SensitiveFields FieldPaths
}

// Handling says how objects are applied and deleted. It does not affect their content.
type Handling struct {
	// ServiceAccount is the account in the component's namespace that applies the objects; empty
	// for the provider's own user.
	ServiceAccount    string
	MissingNamespaces MissingNamespacesPolicy
	// ReadyTimeout bounds how long objects may take to become ready.
	ReadyTimeout time.Duration
	// PodFailureTimeout bounds how long a pod of a new revision may lack its image or keep crashing.
	// Zero means ReadyTimeout.
	PodFailureTimeout time.Duration
	// Reconcile is [ReconcileOnce] for a component that is left to others after its installation.
	// It can also be [ReconcileExact], or empty.
	Reconcile ReconcilePolicy
	// Wait defaults to WaitReady, OnNotReady to NotReadyIsError.
	Wait       WaitPolicy
	OnNotReady NotReadyPolicy
	// Dependencies are components that must be Ready before this one is applied,
	// and that are deleted after it (waves-and-readiness.md).
	Dependencies []Identity
	// Prerequisites are components that must be Ready before this one is installed. Later they do not
	// matter.
	Prerequisites []Identity
	// Suspend stops all changes: nothing is applied or pruned (deleting.md).
	Suspend bool
	// RenderAtApply leaves the objects of a create or an update to the apply (waves-and-readiness.md).
	RenderAtApply bool
	// Sticky lets a component that is not ready yet keep the revision of its source for
	// ReadyTimeout (sources.md).
	Sticky bool
	// SkipSafeguards deletes types and namespaces together with the objects of others in them
	// (deleting.md).
	SkipSafeguards bool
	// SkipDeleteHooks deletes the component without running its pre-delete and
	// post-delete hooks (deleting.md).
	SkipDeleteHooks bool
}

// Digest returns a digest of source and inputs, for templates that print it. Secret inputs are not part of it,
// because a digest would allow guessing them.
func (c Component) Digest(source string) string {
	parts := []any{source, c.Path, c.Namespace, c.Name, c.TargetNamespace, c.TargetName, c.Values}
	for _, a := range c.Set {
		parts = append(parts, a.Name, a.Value, a.Type)
	}

	text, _ := object.EncodeCanonical(parts)
	sum := sha256.Sum256([]byte(text))
	return hex.EncodeToString(sum[:])
}

// HasValues reports whether the component has values, even empty ones. A component made of a
// blueprint always has, because the files of a blueprint are templates.
func (c Component) HasValues() bool {
	hasMap := c.Values != nil || c.Sensitive != nil || c.WriteOnly != nil
	hasListEntry := len(c.ValuesFiles)+len(c.ValuesFrom)+len(c.Set)+len(c.SetSensitive) > 0
	return c.Blueprint != nil || hasMap || hasListEntry
}

// SensitiveHash returns a keyed hash of the secret values that are in Terraform's state.
func (c Component) SensitiveHash(key []byte) string {
	parts := []string{object.LeafText(c.Sensitive)}
	for _, a := range c.SetSensitive {
		parts = append(parts, object.LeafText([]any{a.Name, a.Value, a.Type}))
	}
	return object.KeyedHash(key, strings.Join(parts, ""))
}

// DefinesCapabilities reports whether the component itself defines everything that a chart may ask
// about a cluster.
func (c Component) DefinesCapabilities() bool {
	return c.KubernetesVersion != "" && c.APIVersions != nil
}

// ObjectNamespace returns the namespace for objects that name none.
func (c Component) ObjectNamespace() string {
	if c.TargetNamespace != "" {
		return c.TargetNamespace
	}
	return c.Namespace
}

// ReleaseName returns the name of the Helm release.
func (c Component) ReleaseName() string {
	if c.TargetName != "" {
		return c.TargetName
	}
	return c.Name
}

// DependencyNames returns the dependencies as the record keeps them.
func (c Component) DependencyNames() []string {
	var names []string
	for _, dependency := range c.Dependencies {
		names = append(names, dependency.String())
	}
	slices.Sort(names)
	return names
}

// SuccessStatus returns the status of the component after a successful apply. A stopped component is Stopped, whatever
// it waits for.
func (c Component) SuccessStatus() string {
	switch {
	case c.Stopped:
		return StatusStopped
	case c.Wait == WaitApplied:
		return StatusApplied
	}
	return StatusReady
}

// IsSuccessStatus reports whether a status is that of a component after a successful apply.
func IsSuccessStatus(status string) bool {
	return status == StatusReady || status == StatusApplied || status == StatusStopped
}

// StatusReady is the status of a component whose objects are all ready.
const StatusReady = "Ready"

// StatusApplied is the status of a component that does not wait for its objects.
const StatusApplied = "Applied"

// StatusStopped is the status of a component that is stopped and has all its objects.
const StatusStopped = "Stopped"
