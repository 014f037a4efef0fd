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
	// Key is the id in the plan. It does not depend on the cluster.
	Key string
	// Aliases are the other [Component.Spellings] of the key.
	Aliases []string
	// ID has the namespace that the object gets in the cluster. It equals Key until the cluster was
	// asked.
	ID     object.ID
	Type   object.Type
	Object *unstructured.Unstructured
	Origin object.Origin
	// Rendered is the identity in the source, before a namespace was added.
	Rendered object.ID
	Policies Policies
	// Hook is nil unless the object runs as a Helm hook.
	Hook *object.Hook
	// UnlessExists means that templates omit the object once it exists. It is then never written,
	// whatever the inventory says.
	UnlessExists bool
	// Digest identifies the content of the manifest. Before an object is compared with the cluster
	// or sent there, package plan replaces it with a keyed digest.
	Digest string
	// Content is the text that the keyed digest was made of.
	Content string
	// Reads are the names of the exported values that the object uses.
	Reads []string
	// Substituted are the fields that variables have filled.
	Substituted []object.Substituted
	// Repeated are the list items of the manifest that Object lacks, because they are sent once. Substituted, Secrets
	// and the plan still count them; see [Want.AsPlanned].
	Repeated jsonvalue.Repeats
	// Managed means that the component itself provides the type of the object.
	Managed bool
	// Ignored are patterns for the fields that are left to others once the object exists; see
	// [jsonvalue.Expand].
	Ignored []string
	// NewlyIgnored are those of Ignored that earlier versions of the provider did not ignore. Stored
	// digests may still include their fields.
	NewlyIgnored []string
	// Autoscaled means that an autoscaler of the component sets the replicas, so that they are ignored.
	Autoscaled bool
	// Created identifies the initial values of the ignored fields; empty if there are none.
	Created string
	// Stopped means that the object runs no pods, because the component is stopped. Before is what the
	// manifest says instead, as JSON; empty if it says nothing. See [Want.Stop].
	Stopped bool
	Before  string
	// Secrets are the values that derive from secret inputs.
	Secrets SecretFields
	// Nondeterministic says what changes when the same input is rendered again; empty if nothing does.
	// NondeterministicFields are the JSON pointers to these values.
	Nondeterministic       Instability
	NondeterministicFields []string
}

// AsPlanned returns the object with its repeated list items.
func (w *Want) AsPlanned() *Want {
	whole := *w
	whole.Object, whole.Repeated = &unstructured.Unstructured{Object: w.Repeated.Restore(w.Object.Object)}, nil
	return &whole
}

// Spellings returns the ids by which patterns and exports can name the object.
func (w *Want) Spellings() []string { return append([]string{w.Key}, w.Aliases...) }

// FormerlyIgnored returns the patterns that earlier versions of the provider have ignored, too.
func (w *Want) FormerlyIgnored() []string {
	return slices.DeleteFunc(slices.Clone(w.Ignored), func(pattern string) bool { return slices.Contains(w.NewlyIgnored, pattern) })
}

// MayBeRecreated reports whether the object is recreated if an immutable field changes.
func (w *Want) MayBeRecreated() bool {
	return w.Policies.Update == UpdateRecreateIfImmutable && !loss.IsData(w.ID.GroupKind())
}

// IgnoresReplicas reports whether the user's ignore_fields covers the replicas, even if the manifest has none.
func (w *Want) IgnoresReplicas() bool {
	return len(jsonvalue.ExpandAll(map[string]any{"spec": map[string]any{"replicas": 0}}, w.FormerlyIgnored())) > 0
}
