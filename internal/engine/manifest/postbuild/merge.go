package postbuild

import (
	"errors"
	"fmt"
	"sync"

	"sigs.k8s.io/kustomize/api/provider"
	"sigs.k8s.io/kustomize/api/resmap"
	"sigs.k8s.io/kustomize/api/resource"
	"sigs.k8s.io/kustomize/kyaml/kio"
	"sigs.k8s.io/kustomize/kyaml/resid"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// mergeSteps parses strategic merge patches, one per document. field names them in messages, as in "patches[0]".
// target is nil if each document names its own object.
func mergeSteps(field string, target *selector, documents []object.Document) ([]step, error) {
	if target != nil && len(documents) > 1 {
		return nil, errors.New("a patch with a target must be a single document, because the target applies to all documents")
	}

	var steps []step
	for i, document := range documents {
		patch, err := parseMergePatch(document)
		if err != nil {
			if len(documents) > 1 {
				err = fmt.Errorf("document %d: %w", i+1, err)
			}
			return nil, err
		}

		one := step{
			field:            field,
			selector:         target,
			isStrategicMerge: true,
			id:               effectiveID(resid.FromRNode(&patch.RNode)),
		}
		one.change = func(content map[string]any) (map[string]any, error) {
			return merge(content, patch, target != nil)
		}
		steps = append(steps, one)
	}
	return steps, nil
}

// parseMergePatch parses one patch as kustomize does, with YAML 1.2.
func parseMergePatch(document object.Document) (*resource.Resource, error) {
	// The first parse only checks the document, and gives errors that do not quote it.
	value, err := decodeDocument(document)
	if err != nil {
		return nil, err
	}
	if _, ok := value.(map[string]any); !ok {
		return nil, errors.New("the patch is neither an object nor a list of operations")
	}

	nodes, err := kio.FromBytes(document.Text)
	if err != nil || len(nodes) != 1 {
		return nil, errors.New("the patch cannot be read as one object")
	}
	node := nodes[0]
	if missing := missingIdentityField(node); missing != "" {
		return nil, fmt.Errorf("%s is missing: a strategic merge patch requires apiVersion, kind and metadata.name", missing)
	}
	keepDates(node.YNode())
	return &resource.Resource{RNode: *node}, nil
}

// missingIdentityField returns "kind" or "metadata.name" if a patch lacks that field; empty if it has both. It does not
// check apiVersion, which a patch with a target gets from its object.
func missingIdentityField(node *yaml.RNode) string {
	switch {
	case node.GetKind() == "":
		return "kind"
	case node.GetName() == "":
		return "metadata.name"
	}
	return ""
}

// keepDates turns unquoted dates into strings. Kustomize would turn them into timestamps.
func keepDates(node *yaml.Node) {
	if node.Kind == yaml.ScalarNode && node.ShortTag() == "!!timestamp" {
		node.Tag = yaml.NodeTagString
		node.Style = yaml.DoubleQuotedStyle
	}
	for _, inner := range node.Content {
		keepDates(inner)
	}
}

// factory returns the factory for the resources of kustomize.
var factory = sync.OnceValue(func() *resource.Factory { return provider.NewDefaultDepProvider().GetResourceFactory() })

// merge returns an object with a patch merged into it; nil if the patch deletes the object. A patch with a
// target applies to objects of any kind and version. Errors and panics of kustomize may quote the object,
// so they are replaced.
func merge(content map[string]any, patch *resource.Resource, targeted bool) (out map[string]any, err error) {
	defer func() {
		if recover() != nil {
			out = nil
			err = errMerge
		}
	}()

	subject, err := factory().FromMap(content)
	if err != nil {
		return nil, errMerge
	}
	if targeted {
		// A ResMap first gives the patch the group and version of the object, as for a target in a kustomization.
		all := resmap.New()
		if err := all.Append(subject); err != nil {
			return nil, errMerge
		}
		err = all.ApplySmPatch(resource.MakeIdSet([]*resource.Resource{subject}), patch)
	} else {
		err = subject.ApplySmPatch(patch.DeepCopy())
	}
	if err != nil {
		return nil, errMerge
	}

	if subject.IsNilOrEmpty() {
		return nil, nil // The patch has "$patch: delete".
	}
	text, err := subject.MarshalJSON()
	if err != nil {
		return nil, errMerge
	}
	return object.DecodeCanonical(string(text))
}

var errMerge = errors.New("the patch cannot be merged into the object, because their structures differ")
