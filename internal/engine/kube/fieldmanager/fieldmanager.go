// Package fieldmanager says who is behind the name of a field manager, and which fields it has. Begin with [Owners].
//
// No table of names is complete, so the answer [Other] is a guess. A guess may keep a plan quiet about an
// addition. It never deletes what the plan has not named, and never hides a change to a value that the user wrote.
// There are two exceptions. One is replicas that such a manager has raised through the subresource scale. The other
// is its edit of an object while a post- hook runs that is meant to edit it.
package fieldmanager

import (
	"bytes"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Role is what a field manager is to the provider.
type Role int

const (
	// Other is a manager that is not known. Only such a manager may be treated as a controller.
	Other Role = iota
	// Provider is this provider, under any of its names.
	Provider
	// Tool deploys objects, as Helm, Flux and Argo CD do.
	Tool
	// Client is a program with which people edit objects, such as kubectl or a web console.
	Client
)

// Roles completes the table of known names with the settings of the provider.
type Roles struct {
	// Own is the field manager of the provider.
	Own string
	// Adopted are prefixes of further tools, from adopted_field_managers. An adoption takes over their fields.
	Adopted []string
	// Reclaimed are prefixes of further clients, from reclaimed_field_managers.
	Reclaimed []string
}

// Of returns the role of the manager of an entry, whichever subresource it has written.
//
// The order matters. The provider's own name can begin like that of a known tool, such as "terraform". And the
// settings only add names: kubectl stays a [Client] even if it is in Adopted.
func (r Roles) Of(entry metav1.ManagedFieldsEntry) Role {
	switch role := knownRole(entry.Manager); {
	case entry.Manager == r.Own:
		return Provider
	case role != Other:
		return role
	case HasPrefix(entry, r.Adopted...), r.IsEmbeddedHelm(entry), isArgoCDSync(entry):
		return Tool
	case HasPrefix(entry, r.Reclaimed...):
		return Client
	}
	return Other
}

// IsAdopted reports whether the provider takes over the fields of an entry when it adopts the object. If the settings
// name argocd-controller, that includes the second manager with which Argo CD syncs objects.
func (r Roles) IsAdopted(entry metav1.ManagedFieldsEntry) bool {
	adoptsArgoCD := HasPrefix(metav1.ManagedFieldsEntry{Manager: argoCD}, r.Adopted...)
	return HasPrefix(entry, r.Adopted...) || (isArgoCDSync(entry) && adoptsArgoCD)
}

// IsEmbeddedHelm reports whether a field manager is Helm under another name, and the provider takes over Helm's
// fields. Helm's library names the manager after the program that embeds it. Apart from the Helm provider for
// Terraform, such a manager is recognised by owning the annotation with the release's name. Hooks and CRDs do not have
// this annotation.
func (r Roles) IsEmbeddedHelm(entry metav1.ManagedFieldsEntry) bool {
	switch {
	case !slices.Contains(r.Adopted, Helm), entry.Subresource != "", entry.Manager == r.Own, HasPrefix(entry, Helm):
		// The user has not asked to take over Helm's fields, or the entry is of a subresource, which Helm does not
		// write. Or the manager is this provider, or Helm under its own name.
		return false
	case knownRole(entry.Manager) == Client:
		// People set the annotation to hand an object to Helm.
		return false
	}
	return HasPrefix(entry, HelmProvider) || OwnsReleaseName(entry)
}

// OwnsReleaseName reports whether an entry manages the annotation that names a Helm release.
func OwnsReleaseName(entry metav1.ManagedFieldsEntry) bool {
	const annotation = object.ReleaseNameAnnotation
	// The search in the text avoids parsing the fields of most entries.
	return entry.FieldsV1 != nil && bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(annotation)) &&
		Owners{{Entry: entry}}.Has(fieldpath.MakePathOrDie("metadata", "annotations", annotation))
}

// HasPrefix reports whether the name of a manager begins with one of the prefixes.
func HasPrefix(entry metav1.ManagedFieldsEntry, prefixes ...string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(entry.Manager, prefix) })
}

// knownRole returns the role that the table [known] gives a name, or [Other]. It compares prefixes, and ignores case.
func knownRole(name string) Role {
	if slices.Contains(openShiftClient, name) {
		return Client
	}
	for _, row := range known {
		if len(name) >= len(row.prefix) && strings.EqualFold(name[:len(row.prefix)], row.prefix) {
			return row.role
		}
	}
	return Other
}
