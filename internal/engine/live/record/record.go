package record

import (
	"crypto/rand"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Record is what the provider knows about one component. Only Hooks, Tests, Generated, PendingRecreations and
// [Item.Undo] may store secret values: [Item.Planned] is masked, and hashes are keyed with Key.
//
// Schema is the number of its format. Instance is the ID of the Terraform resource instance that owns the component,
// and Holder the process that runs or ran the last apply.
type Record struct {
	Schema    int    `json:"schema"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	OwnerID   string `json:"ownerId"`
	Instance  string `json:"instance"`
	Holder    string `json:"holder,omitempty"`
	Phase     Phase  `json:"phase"`
	Reason    string `json:"reason,omitempty"`
	Revision  int64  `json:"revision"`
	// Installed means that a revision was Ready once. Install means that this revision was rendered
	// as an installation.
	Installed bool      `json:"installed,omitempty"`
	Install   bool      `json:"install,omitempty"`
	Updated   time.Time `json:"updated"`
	// HasBackup means that the component may have a [Backup].
	HasBackup bool `json:"hasBackup,omitempty"`
	// CopiedFrom is [component.Owner.CopiedFrom]. It stays until an apply has succeeded.
	CopiedFrom string `json:"copiedFrom,omitempty"`

	Artifact Artifact `json:"artifact"`
	// Chart means that the objects come from a Helm chart, which may ask what the cluster offers.
	Chart     bool                `json:"chart,omitempty"`
	ChartName string              `json:"chartName,omitempty"`
	ChartInfo component.ChartInfo `json:"chartInfo,omitzero"`
	// Inputs are the attributes of the resource, without the secret ones.
	Inputs Inputs `json:"inputs,omitempty"`
	// Values are the merged values, masked and without secret inputs.
	Values Inputs `json:"values,omitempty"`
	// SecretInputs means that the objects may contain secrets which only an apply can recognise.
	SecretInputs bool `json:"secretInputs,omitempty"`
	// Settings are those of the provider that readers of the objects need.
	Settings Settings `json:"settings,omitzero"`
	// History lists the last applies, the oldest first.
	History []Entry `json:"history,omitempty"`
	// Rejections are the masked answers of the API server that have failed the last apply, by object ID.
	Rejections map[string]string `json:"rejections,omitempty"`
	// Summary counts what the last change did.
	Summary string `json:"summary,omitempty"`
	// Applies counts the applies of the component.
	Applies int64 `json:"applies,omitempty"`
	// Counts are for monitoring.
	Counts Counts `json:"counts,omitzero"`
	// Sensitive is a keyed hash of the inputs that Inputs omits. Reads are keyed hashes of what
	// References refer to: Secrets and ConfigMaps with values.
	Sensitive  string            `json:"sensitive,omitempty"`
	Reads      map[string]string `json:"reads,omitempty"`
	References []Reference       `json:"references,omitempty"`
	// Generation counts the changes of Artifact, Inputs, Sensitive and Reads.
	Generation int64 `json:"generation,omitempty"`

	// Dependencies are the components, as "namespace/name", that are deleted after this one.
	Dependencies []string `json:"dependencies,omitempty"`
	// ManagedTypes are the patterns of additional_managed_types: types that the component provides
	// besides those of its CRDs and APIServices.
	ManagedTypes []string `json:"managedTypes,omitempty"`

	// Blueprint is the version that the objects come from; nil if they come from another source.
	Blueprint *BlueprintUse `json:"blueprint,omitempty"`

	// Pin is what the reference of the source stood for; nil if it cannot change.
	Pin *Pin `json:"pin,omitempty"`

	// Release is the Helm release that the component takes over; nil if there is none, or if that
	// is finished.
	Release *Release `json:"release,omitempty"`

	// Generated are the values that templates have generated, such as passwords and certificates.
	// None is deleted because no template asks for it at the moment.
	Generated component.Generated `json:"generated,omitempty"`
	// HelmGeneratedFields are the fields that keep a value which was generated before a takeover, such as a checksum.
	HelmGeneratedFields []component.HelmGeneratedField `json:"keptFields,omitempty"`

	// ReleaseValues identifies the values of the Helm release that this record stands for.
	ReleaseValues string `json:"-"`
	// ReleaseInput holds those values themselves, which may be secret.
	ReleaseInput map[string]any `json:"-"`
	// ReleaseDefaults are the values of the release's chart.
	ReleaseDefaults map[string]any `json:"-"`
	// ReleaseSecrets finds the values and secrets of all revisions of the release that may still have objects.
	ReleaseSecrets *redact.Redactor `json:"-"`
	// ReleaseOutdated means that some objects are still those of an earlier revision, which may have had other values.
	ReleaseOutdated bool `json:"-"`
	// ReleaseInstalled means that no apply has marked the release as uninstalled yet.
	ReleaseInstalled bool `json:"-"`
	// ReleaseCRDs is true for the keys of the objects in the release's folder crds/.
	ReleaseCRDs map[string]bool `json:"-"`
	// ReleaseManifests are the regular objects of the revision that Helm has deployed last, by key. They are not masked.
	ReleaseManifests map[string]*unstructured.Unstructured `json:"-"`

	// Regenerated is the attribute regenerate for which values were generated last.
	Regenerated map[string]string `json:"regenerated,omitempty"`

	// Key is the key of all hashes. It never leaves the cluster.
	Key []byte `json:"key"`
	// MaskedValues identify the values that plans hide, by object and JSON pointer.
	MaskedValues map[string]map[string]MaskedValue `json:"leaves,omitempty"`
	// ManifestDigests are digests of the planned objects of this revision.
	ManifestDigests map[string]string `json:"intended,omitempty"`

	Inventory []Item `json:"inventory"`
	// PendingRecreations are the StatefulSets whose recreation has begun and not ended.
	PendingRecreations []Successor `json:"successors,omitempty"`
	// Namespaces are those that the provider has created without a manifest. They are never deleted.
	Namespaces []string `json:"namespaces,omitempty"`
	// Borrowed are the objects that may still have to get the label of a former owner.
	Borrowed []Borrowed `json:"borrowed,omitempty"`
	// Exports are the exported fields of live objects, by name.
	Exports map[string]Export `json:"exports,omitempty"`
	// Waves are those that the last apply has numbered. The inventory lacks a wave that only waits.
	Waves component.Waves `json:"waves,omitempty"`
	// Awaited are the keys of the objects that the component only waits for.
	Awaited []string `json:"awaited,omitempty"`
	// Needed are the same objects, with all that is necessary to tell whether they are ready.
	Needed []Unmanaged `json:"needed,omitempty"`
	// Unwanted are the objects that the component keeps out of the cluster.
	Unwanted []Unmanaged `json:"unwanted,omitempty"`

	// Hooks are the objects that run when the component is deleted, as rendered at the last apply.
	// HooksDone are the events whose hooks have already run in the current deletion.
	Hooks     []Hook   `json:"hooks,omitempty"`
	HooksDone []string `json:"hooksDone,omitempty"`
	// Tests are the test hooks of the chart, in the order in which they run.
	Tests []Hook `json:"tests,omitempty"`
	// HookRun is the progress of all other hooks.
	HookRun HookRun `json:"hookRun,omitzero"`

	// MigratedFrom is the format in which the objects were last applied; zero for the current one.
	MigratedFrom int `json:"migratedFrom,omitempty"`
	// HasFormerLabels means that some objects may still have the ownership labels of format 1.
	HasFormerLabels bool `json:"formerMarks,omitempty"`
	// FormerPolicies means that the policies which derive from a chart have the prefix of format 1.
	FormerPolicies bool `json:"formerPolicies,omitempty"`

	ProviderVersion string `json:"providerVersion,omitempty"`
}

// Find returns the item of an object; nil if there is none.
func (r *Record) Find(id object.ID) *Item {
	for i := range r.Inventory {
		if r.Inventory[i].ID == id {
			return &r.Inventory[i]
		}
	}
	return nil
}

// Keys returns the items of the inventory by [Item.Key].
func (r *Record) Keys() map[string]*Item {
	keys := make(map[string]*Item, len(r.Inventory))
	for i := range r.Inventory {
		keys[r.Inventory[i].Key] = &r.Inventory[i]
	}
	return keys
}

// Identity returns the identity of the component. The record lacks the name of its cluster, which comes from access.
func (r *Record) Identity(access *session.Access) component.Identity {
	return access.Identity(r.Namespace, r.Name)
}

// Owner returns the owner with which the objects were applied.
func (r *Record) Owner() component.Owner {
	owner := component.OwnerWithID(r.OwnerID)
	owner.HasFormerLabels = r.HasFormerLabels
	owner.CopiedFrom = r.CopiedFrom
	return owner
}

// Settings say which prefix the labels and annotations of a component's objects have, and when the objects are ready.
type Settings struct {
	// AnnotationPrefix is empty in records that were last applied before format 8.
	AnnotationPrefix string            `json:"annotationPrefix,omitempty"`
	ReadyWhen        map[string]string `json:"readyWhen,omitempty"`
	FailedWhen       map[string]string `json:"failedWhen,omitempty"`
	KstatusOnly      bool              `json:"kstatusOnly,omitempty"`
}

// NewKey returns a random key for hashes.
func NewKey() []byte {
	key := make([]byte, 32)
	// crypto/rand never returns an error (it ends the process instead).
	_, _ = rand.Read(key)
	return key
}

// Phase is the state of a component.
type Phase string

// The states of a component.
const (
	Pending         Phase = "Pending"
	Processing      Phase = "Processing"
	Ready           Phase = "Ready"
	Error           Phase = "Error"
	DeletionPending Phase = "DeletionPending"
	Deleting        Phase = "Deleting"
)

// Counts say how many applies have begun to change the component, and how many of them have failed.
// Unlike [Record.Applies], they continue when a failed create is repeated.
type Counts struct {
	Applies int64 `json:"applies,omitempty"`
	Errors  int64 `json:"errors,omitempty"`
}

// Artifact identifies the source that was used last.
type Artifact struct {
	URL      string `json:"url"`
	Digest   string `json:"digest"`
	Revision string `json:"revision"`
}

// Pin is what the reference of a source stood for when the component was applied.
type Pin struct {
	Reference string `json:"reference"`
	Revision  string `json:"revision,omitempty"`
	Digest    string `json:"digest,omitempty"`
}

// Inputs are attributes of the resource by name. Numbers are kept exactly.
type Inputs map[string]any

// UnmarshalJSON reads numbers without rounding them.
func (i *Inputs) UnmarshalJSON(text []byte) error {
	return jsonvalue.Decoder(text).Decode((*map[string]any)(i))
}

// Reference refers to a Secret or ConfigMap with inputs of a component.
type Reference struct {
	// Field is the attribute that refers to it.
	Field     string `json:"field"`
	Kind      string `json:"kind"`
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Key       string `json:"key,omitempty"`
}

// ReferencesOf returns the Secrets and ConfigMaps that a refresh of the component reads again.
func ReferencesOf(c component.Component) []Reference {
	var all []Reference
	add := func(field string, references []component.Reference) {
		for _, ref := range references {
			all = append(all, Reference{
				Field:     field,
				Kind:      ref.Kind,
				Namespace: ref.Namespace,
				Name:      ref.Name,
				Key:       ref.Key,
			})
		}
	}

	add(component.ValuesFromInput, c.ValuesFrom)
	if c.PostBuild != nil {
		add(component.SubstituteFromInput, c.PostBuild.SubstituteFrom)
	}
	return all
}

// BlueprintUse identifies the version of a blueprint that a component uses.
type BlueprintUse struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	Digest    string `json:"digest"`
	// Follows means that the component always uses the current version.
	Follows bool `json:"follows,omitempty"`
}

// BlueprintUseOf returns what a record keeps of a reference to a blueprint. b is nil for any other source.
func BlueprintUseOf(b *component.BlueprintRef, follows bool) *BlueprintUse {
	if b == nil {
		return nil
	}
	return &BlueprintUse{Namespace: b.Namespace, Name: b.Name, Digest: b.Digest, Follows: follows}
}

// Release names a Helm release.
//
// A component takes over a release in three steps. An import reads Helm's release Secrets, which stand in for
// the record until the component has one. The first apply marks the release as uninstalled, and its objects as
// those of the component. When the component is Ready, Helm's Secrets are deleted, so that Helm can no longer
// delete anything.
type Release struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// Export is a field of a live object that the component exports.
type Export struct {
	APIVersion string    `json:"apiVersion"`
	ID         object.ID `json:"id"`
	Field      string    `json:"field"`
}

// MaskedValue identifies a secret value that plans mask, as in "(sensitive, v2)". Version counts its changes, and
// Hash is a keyed hash of the value.
type MaskedValue struct {
	Version int    `json:"v,omitempty"`
	Hash    string `json:"h"`
	// Sent is the keyed hash of what the cluster got, if that is not the value of the manifest.
	Sent string `json:"s,omitempty"`
}

// ChangedUnseen reports whether a value differs from a former one although it has the same version, so that no plan
// shows the change. An example is a write-only value that has changed without its values_wo_revision.
func (v MaskedValue) ChangedUnseen(former MaskedValue) bool {
	bothKnown := v.Hash != "" && former.Hash != ""
	return v.Version == former.Version && bothKnown && v.Hash != former.Hash
}

// Hook is an object that is applied when the component is deleted or tested. It is stored completely,
// including the values of Secrets, because the source may be gone by then.
type Hook struct {
	// Event is "pre-delete", "post-delete" or "test".
	Event  string         `json:"event"`
	Key    string         `json:"key"`
	Object map[string]any `json:"object"`
	// Substituted are the fields that variables have filled.
	Substituted []object.Substituted `json:"substituted,omitempty"`
	// Progress is empty until a deletion comes to the event. An apply resets it.
	Progress HookProgress `json:"progress,omitempty"`
}

// HookProgress says how far a deletion has come with a hook.
type HookProgress string

// A hook is due until it has finished. The digest on its object tells whether it has started.
const (
	HookDue      HookProgress = "Due"
	HookFinished HookProgress = "Finished"
)
