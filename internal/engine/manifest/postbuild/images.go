package postbuild

import (
	"errors"
	"fmt"
	"regexp"

	"sigs.k8s.io/kustomize/api/filters/imagetag"
	"sigs.k8s.io/kustomize/api/types"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// containerFields are the lists whose items have an image, at any depth, because custom resources
// contain pods, too.
var containerFields = []string{"containers", "initContainers", "ephemeralContainers"}

// imageSetter sets the images of objects. It asks kustomize only once for each image.
type imageSetter struct {
	filters []imagetag.Filter
	// cache has the new name of each image that was seen.
	cache map[string]string
}

// setImages sets the images of all objects. It skips invalid specs, and returns their problems.
func setImages(items []*item, specs []Image) []error {
	setter := &imageSetter{cache: map[string]string{}}
	var problems []error
	for i, spec := range specs {
		if err := checkImage(spec); err != nil {
			problems = append(problems, &SpecError{Field: fmt.Sprintf("images[%d]", i), Err: err})
			continue
		}
		setter.filters = append(setter.filters, imagetag.Filter{
			ImageTag: types.Image{Name: spec.Name, NewName: spec.NewName, NewTag: spec.NewTag, Digest: spec.Digest},
			FsSlice:  types.FsSlice{{Path: "image"}},
		})
	}
	if len(setter.filters) == 0 {
		return problems
	}

	for _, item := range items {
		// A CRD only describes containers.
		if item.failed || item.deleted || item.Object.GetKind() == "CustomResourceDefinition" {
			continue
		}
		if !setter.changes(item.Object.Object) {
			continue
		}
		item.Object = item.Object.DeepCopy() // The input must not be modified.
		setter.set(item.Object.Object)
	}
	return problems
}

func checkImage(spec Image) error {
	if spec.Name == "" {
		return errors.New("name is missing: it selects the images to change")
	}
	if _, err := regexp.Compile(spec.Name); err != nil {
		return errors.New("name is not valid: kustomize reads it as a regular expression")
	}
	return nil
}

// changes reports whether an object contains an image that would be replaced.
func (i *imageSetter) changes(value any) bool {
	found := false
	i.visit(value, func(_ map[string]any, _, image string) { found = found || i.newImage(image) != image })
	return found
}

// set replaces the images of an object in place.
func (i *imageSetter) set(value any) {
	i.visit(value, func(parent map[string]any, field, image string) { parent[field] = i.newImage(image) })
}

// visit calls a function for every image of an object: images of containers, and images that are
// mounted as volumes.
func (i *imageSetter) visit(value any, call func(parent map[string]any, field, image string)) {
	switch v := value.(type) {
	case map[string]any:
		for _, name := range containerFields {
			jsonvalue.EachMap(v[name], func(container map[string]any) { visitText(container, "image", call) })
		}
		jsonvalue.EachMap(v["volumes"], func(volume map[string]any) {
			if source, ok := volume["image"].(map[string]any); ok {
				visitText(source, "reference", call)
			}
		})
		for _, inner := range v {
			i.visit(inner, call)
		}
	case []any:
		for _, inner := range v {
			i.visit(inner, call)
		}
	}
}

// visitText calls a function for a field, unless it is missing or no string.
func visitText(parent map[string]any, field string, call func(parent map[string]any, field, image string)) {
	if text, ok := parent[field].(string); ok {
		call(parent, field, text)
	}
}

// newImage returns the name of an image after all replacements.
func (i *imageSetter) newImage(image string) string {
	if known, ok := i.cache[image]; ok {
		return known
	}

	// The filters of kustomize only change objects, so put the image into one.
	node := yaml.NewMapRNode(&map[string]string{"image": image})
	result := image
	for _, filter := range i.filters {
		if _, err := filter.Filter([]*yaml.RNode{node}); err != nil {
			break // The filter only fails if the field is no scalar, which cannot happen with this node.
		}
		if field := node.Field("image"); field != nil {
			result = field.Value.YNode().Value
		}
	}
	i.cache[image] = result
	return result
}
