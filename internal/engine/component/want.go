package component

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Want is an object that the component should have, as rendered from its source.
type Want struct {
	// Key names the object in plans and in the state. It does not depend on the cluster, so it lacks the
	// namespace of a custom resource whose scope only the cluster knows.
	Key string
	// Aliases are the other ways in which a user may write the key, with or without the namespace; see
	// [Component.Spellings].
	Aliases []string
	// ID has the namespace that the object gets in the cluster. Until the cluster has told the scope of the
	// kind, it names the same as Key.
	ID     object.ID
	Type   object.Type
	Object *unstructured.Unstructured
	// Origin is the place of the manifest in the source, for messages.
	Origin object.Origin
	// Rendered is the identity in the source, before a namespace was added.
	Rendered object.ID
	Policies Policies
	// Hook is nil unless the object runs as a Helm hook.
	Hook *object.Hook
	// UnlessExists means that templates look the object up, and omit it once it exists, as charts do with a Secret
	// for a generated password. Such an object is created if it is missing, and never updated.
	UnlessExists bool
	// Digest identifies the manifest without its ignored fields. Before an object is compared with the cluster or
	// sent there, package plan replaces it with a hash that is keyed, so that nobody can guess a secret from it.
	Digest string
	// Content is the digest from before it was keyed. Unlike Digest, it is the same with every key, so the cache of
	// dry runs uses it.
	Content string
	// Reads are the names of the exported values that the object uses. An apply reads those from the live
	// objects of earlier waves.
	Reads []string
	// Substituted are the fields that the variables of post_build have filled.
	Substituted []object.Substituted
	// Repeated are the list items that the manifest has twice. Object lacks the repetitions, because each item is
	// sent once. The indexes in Substituted, Secrets and the plan still count them; see [Want.AsPlanned].
	Repeated jsonvalue.Repeats
	// Managed means that the component itself provides the type of the object, for example with a CRD.
	Managed bool
	// Ignored are patterns for the fields that are left to others once the object exists; see
	// [jsonvalue.Expand].
	Ignored []string
	// NewlyIgnored are those of Ignored that earlier versions of the provider did not ignore. These are the replicas
	// of an autoscaled workload, and the ignore_fields for one of Aliases. Stored digests may still include them.
	NewlyIgnored []string
	// Autoscaled means that an autoscaler of the component sets the replicas, so that they are ignored.
	Autoscaled bool
	// Created is the digest of the whole manifest, as a create sends it. Unlike Digest, it includes the ignored
	// fields. It is empty if there are none.
	Created string
	// Stopped means that the object runs no pods, because the component is stopped. Before is the value that
	// the stop has overwritten, such as the manifest's replicas, as JSON; empty for none. See [Want.Stop].
	Stopped bool
	Before  string
	// Secrets are the values that derive from secret inputs.
	Secrets SecretFields
	// Nondeterministic says what changes when the same input is rendered again; empty if nothing does.
	// NondeterministicFields are the JSON pointers to these values.
	Nondeterministic       Instability
	NondeterministicFields []string
}

// AsPlanned returns a copy of the object as the plan shows it. That form still has the repeated list items of
// the manifest, which are not sent to the cluster.
func (w *Want) AsPlanned() *Want {
	planned := *w
	planned.Object = &unstructured.Unstructured{Object: w.Repeated.Restore(w.Object.Object)}
	planned.Repeated = nil
	return &planned
}

// Spellings returns all keys by which the user can name the object, for example in ignore_fields or export.
func (w *Want) Spellings() []string { return append([]string{w.Key}, w.Aliases...) }

// FormerlyIgnored returns Ignored without NewlyIgnored. With these patterns, a caller can reproduce the digest
// that an earlier version of the provider has stored, and need not write an unchanged object.
func (w *Want) FormerlyIgnored() []string {
	return slices.DeleteFunc(slices.Clone(w.Ignored), func(pattern string) bool {
		return slices.Contains(w.NewlyIgnored, pattern)
	})
}

// MayBeRecreated reports whether the object is deleted and created again if an immutable field changes. The
// update policy must ask for that. It does not cover PVCs, PVs, Namespaces and CRDs, whose deletion loses data.
func (w *Want) MayBeRecreated() bool {
	return w.Policies.Update == UpdateRecreateIfImmutable && !loss.IsData(w.ID.GroupKind())
}

// IgnoresReplicas reports whether the user's ignore_fields covers the replicas, even if the manifest has none.
// An entry that names the object by one of its Aliases does not count, because it is in NewlyIgnored.
func (w *Want) IgnoresReplicas() bool {
	// Patterns can have wildcards, so they are tried on an object that has only this field. Ignored would not do,
	// because the provider adds the replicas to it for each workload that the component's own autoscaler scales.
	onlyReplicas := map[string]any{"spec": map[string]any{"replicas": 0}}
	return len(jsonvalue.ExpandAll(onlyReplicas, w.FormerlyIgnored())) > 0
}
