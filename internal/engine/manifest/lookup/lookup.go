// Package lookup defines how templates read objects of a cluster.
//
// A query passes one cache on each side of the sandbox. Package sensitive gives all passes of a rendering the
// same answers, and package desired all renderings of a plan. Package inputs then asks the cluster.
package lookup

// Cluster says which cluster a query reads.
type Cluster int

const (
	// Own is the cluster of the component.
	Own Cluster = iota
	// Main is the main cluster of the provider.
	Main
	// Other is the cluster of [Query.Kubeconfig], which comes from a template.
	Other
)

// Query asks for an object or, if Name is empty, for all objects of a kind.
type Query struct {
	Cluster                           Cluster
	Kubeconfig                        string
	APIVersion, Kind, Namespace, Name string
	// HelmMarks asks for the component's own objects with the label and annotations that Helm would have given them.
	HelmMarks bool
}

// Func answers queries. A list is a map with "items". The answer is nil if the object or the kind does not exist.
type Func func(Query) (map[string]any, error)

// Ask calls the function. A nil function finds nothing.
func (f Func) Ask(q Query) (map[string]any, error) {
	if f == nil {
		return nil, nil
	}
	return f(q)
}

// AbsentError means that a template needs an object or a kind that the cluster does not have.
// Another resource may still create it.
type AbsentError struct {
	APIVersion, Kind string
	// Text describes the missing object or kind.
	Text string
}

func (e *AbsentError) Error() string { return e.Text }
