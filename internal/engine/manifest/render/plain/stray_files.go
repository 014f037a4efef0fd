package plain

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"path"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/template"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/tree"
)

// explainStrayFile adds to the error of a file such as values.yaml how to leave that file out. A damaged manifest
// gets no such advice, because leaving it out would prune its objects.
func explainStrayFile(src tree.Tree, text []byte, err error) error {
	if err == nil || src.File != "" || mayBeManifest(text) {
		return err
	}

	problems := object.Problems(err)
	last := len(problems) - 1
	if known, ok := errors.AsType[*object.Error](problems[last]); ok {
		explained := fmt.Errorf("%w. If this file is not a manifest, %s", known.Err, howToLeaveOut(src))
		problems[last] = &object.Error{ID: known.ID, Origin: known.Origin, Err: explained}
	}
	return errors.Join(problems...)
}

// howToLeaveOut returns the advice that works for a source.
func howToLeaveOut(src tree.Tree) string {
	if src.Inline {
		return "remove it from files"
	}
	return "list it in " + path.Join(src.Root(), template.IgnoreFile)
}

// mayBeManifest reports whether a text is invalid YAML, or has a document with a field that identifies an object.
func mayBeManifest(text []byte) bool {
	decoder := yaml.NewDecoder(bytes.NewReader(object.UTF8(text)))
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			return !errors.Is(err, io.EOF)
		}

		var identity struct {
			APIVersion yaml.Node `yaml:"apiVersion"`
			Kind       yaml.Node `yaml:"kind"`
			Metadata   yaml.Node `yaml:"metadata"`
		}
		isMap := len(document.Content) == 1 && document.Content[0].Kind == yaml.MappingNode
		if !isMap {
			continue
		}
		err := document.Decode(&identity)
		if err != nil || !identity.APIVersion.IsZero() || !identity.Kind.IsZero() || !identity.Metadata.IsZero() {
			return true
		}
	}
}
