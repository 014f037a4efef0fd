package release

import (
	"bytes"
	"cmp"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// LabelledByFlux returns the objects of the release's manifest that Flux has labelled. The live objects lose these
// labels in a takeover, even if that fails. An object without a namespace gets that of the release, whatever its scope.
func (r *Release) LabelledByFlux() (objects []*unstructured.Unstructured) {
	for _, document := range object.Documents([]byte(r.Manifest)) {
		recorded := &unstructured.Unstructured{}
		// The search saves parsing the documents of a release that Flux has not installed.
		if !bytes.Contains(document.Text, []byte(FluxNameLabel)) {
			continue
		}
		if err := yaml.Unmarshal(document.Text, &recorded.Object); err != nil {
			continue
		}

		// The label's name may also have occurred elsewhere in the document, as in a selector.
		if recorded.GetLabels()[FluxNameLabel] != "" {
			recorded.SetNamespace(cmp.Or(recorded.GetNamespace(), r.Namespace))
			objects = append(objects, recorded)
		}
	}
	return objects
}
