package template

import "strings"

// componentView is the result of the function component. Its fields have the same names and
// meanings as in component-operator, as far as they exist here.
//
// Rename nothing in this type or in the types of its fields. Templates read the fields by their Go names,
// as in {{ component.Spec.Values }}. They also see the tags with toJson, and the names of the types with typeOf.
type componentView struct {
	Name      string          `json:"name"`
	Namespace string          `json:"namespace"`
	Spec      componentSpec   `json:"spec"`
	Status    componentStatus `json:"status"`
}

type componentSpec struct {
	// Name and Namespace are those of the release.
	Name         string           `json:"name"`
	Namespace    string           `json:"namespace"`
	Path         string           `json:"path,omitempty"`
	Values       map[string]any   `json:"values,omitempty"`
	Dependencies []namespacedName `json:"dependencies,omitempty"`
}

type componentStatus struct {
	Revision int64 `json:"revision"`
	// LastAttemptedDigest and LastAttemptedRevision are those of the source. A template that prints the
	// whole component omits them, or it would change with each commit to any file of the source.
	LastAttemptedDigest   string `json:"-"`
	LastAttemptedRevision string `json:"-"`
}

type namespacedName struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
}

// String returns "namespace/name".
func (n namespacedName) String() string { return n.Namespace + "/" + n.Name }

// viewOf returns the current component.
func viewOf(in Input) componentView {
	self := nameOf(in.Component)
	view := componentView{
		Name:      self.Name,
		Namespace: self.Namespace,
		Spec:      componentSpec{Name: in.Name, Namespace: in.Namespace, Path: in.Path, Values: in.Values},
		Status: componentStatus{
			Revision:              int64(in.Revision),
			LastAttemptedDigest:   in.SourceDigest,
			LastAttemptedRevision: in.SourceRevision,
		},
	}
	for _, dependency := range in.Dependencies {
		view.Spec.Dependencies = append(view.Spec.Dependencies, nameOf(dependency))
	}
	return view
}

// nameOf parses "namespace/name".
func nameOf(text string) namespacedName {
	namespace, name, _ := strings.Cut(text, "/")
	return namespacedName{Namespace: namespace, Name: name}
}
