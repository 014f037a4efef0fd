package postbuild

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/resid"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// selector is a parsed [Target].
type selector struct {
	target              Target
	regex               *types.SelectorRegex
	labels, annotations labels.Selector
}

func newSelector(target Target) (*selector, error) {
	regex, err := types.NewSelectorRegex(&types.Selector{ResId: resid.ResId{
		Gvk:       resid.Gvk{Group: target.Group, Version: target.Version, Kind: target.Kind},
		Name:      target.Name,
		Namespace: target.Namespace,
	}})
	if err != nil {
		return nil, fmt.Errorf("target: %w", err)
	}

	out := &selector{target: target, regex: regex}
	out.labels, err = labels.Parse(target.LabelSelector)
	if err != nil {
		return nil, fmt.Errorf("target: label_selector: %w", err)
	}
	out.annotations, err = labels.Parse(target.AnnotationSelector)
	if err != nil {
		return nil, fmt.Errorf("target: annotation_selector: %w", err)
	}
	return out, nil
}

func (s *selector) matches(manifest object.Manifest) bool {
	id := kustomizeID(manifest)
	return s.regex.MatchGvk(id.Gvk) && s.regex.MatchName(id.Name) && s.regex.MatchNamespace(id.Namespace) &&
		s.labels.Matches(labels.Set(entriesOf(manifest, "labels"))) &&
		s.annotations.Matches(labels.Set(entriesOf(manifest, "annotations")))
}

// kustomizeID returns the id with which kustomize compares an object. A namespaced object without a
// namespace is in "default". A cluster-scoped object is in a namespace that cannot exist.
func kustomizeID(manifest object.Manifest) resid.ResId {
	gvk := manifest.Object.GroupVersionKind()
	return effectiveID(resid.ResId{
		Gvk:       resid.Gvk{Group: gvk.Group, Version: gvk.Version, Kind: gvk.Kind},
		Name:      manifest.Object.GetName(),
		Namespace: manifest.Object.GetNamespace(),
	})
}

// effectiveID gives an ID the namespace with which kustomize compares it. The scope comes first, because a
// cluster-scoped object is not in "default", and kustomize ignores any namespace in its manifest.
func effectiveID(id resid.ResId) resid.ResId {
	switch {
	case object.BuiltinScope(object.ID{Group: id.Group, Kind: id.Kind}.GroupKind()) == object.ClusterScoped:
		id.Namespace = resid.TotallyNotANamespace
	case id.Namespace == "":
		id.Namespace = resid.DefaultNamespace
	}
	return id
}

// sameID reports whether two results of effectiveID are equal.
func sameID(one, other resid.ResId) bool {
	return one.Group == other.Group && one.Version == other.Version && one.Kind == other.Kind &&
		one.Name == other.Name && one.Namespace == other.Namespace
}

// String returns the fields that are set, in a fixed order.
func (s *selector) String() string {
	var parts []string
	for _, field := range []struct{ name, value string }{
		{"group", s.target.Group}, {"version", s.target.Version}, {"kind", s.target.Kind}, {"name", s.target.Name},
		{"namespace", s.target.Namespace},
		{"label_selector", s.target.LabelSelector}, {"annotation_selector", s.target.AnnotationSelector},
	} {
		if field.value != "" {
			parts = append(parts, fmt.Sprintf("%s = %q", field.name, field.value))
		}
	}
	if len(parts) == 0 {
		return "a target without fields"
	}
	return "the target " + strings.Join(parts, ", ")
}

// similarObjectsRemark returns the end of the error for a patch that matches nothing. It lists some objects that the
// patch may be intended for: those of the same kind or, if there are none, those with the same name.
func similarObjectsRemark(items []*item, kind, name string) string {
	var sameKind, sameName []string
	for _, item := range items {
		if item.deleted {
			continue
		}
		id := item.ID()
		if strings.EqualFold(id.Kind, kind) {
			sameKind = append(sameKind, id.String())
		}
		if id.Name == name {
			sameName = append(sameName, id.String())
		}
	}

	names := sameKind
	if len(names) == 0 {
		names = sameName
	}
	slices.Sort(names)
	if len(names) == 0 {
		return ""
	}
	return " (similar objects: " + phrase.FirstOf(names, 5) + ")"
}
