package desired

import (
	"encoding/base64"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// fillExports replaces each ${NAME} of an exported value in an object, and returns the names that the object uses.
// An export is a live value, such as a Service's address, that an apply reads after an earlier wave. Until then,
// its ${NAME} stays, and so does everything else that looks like a variable.
func fillExports(c component.Component, obj *unstructured.Unstructured) (reads []string) {
	if len(c.Export) == 0 {
		return nil
	}

	// As for any variable, a value loses the line breaks at its end, and is not searched for further names.
	var pairs []string
	for name := range c.Export {
		if value, known := c.Exported[name]; known {
			pairs = append(pairs, "${"+name+"}", postbuild.TrimValue(value))
		}
	}
	replacer := strings.NewReplacer(pairs...)

	found := map[string]bool{}
	fill := func(text string) string {
		for name := range c.Export {
			if strings.Contains(text, "${"+name+"}") {
				found[name] = true
			}
		}
		return replacer.Replace(text)
	}

	// The data of a Secret is in base64, which hides the names. It is filled in a copy, and put back at the end.
	data := map[string]any{}
	if obj.GroupVersionKind().GroupKind() == object.SecretKind {
		data, _, _ = unstructured.NestedMap(obj.Object, "data")
		for key, value := range data {
			text, _ := value.(string)
			if plain, err := base64.StdEncoding.DecodeString(text); err == nil {
				data[key] = base64.StdEncoding.EncodeToString([]byte(fill(string(plain))))
			}
		}
	}

	obj.Object, _ = jsonvalue.Map(obj.Object, func(leaf any) any {
		if text, ok := leaf.(string); ok {
			return fill(text)
		}
		return leaf
	}).(map[string]any)
	if len(data) > 0 {
		obj.Object["data"] = data
	}
	return slices.Sorted(maps.Keys(found))
}

// exportProblems checks the attribute export. It returns an error for each export that is invalid, has the name of a
// variable, or names no object. It also returns one for each object that uses a value before its wave can know it.
func exportProblems(c component.Component, wants []*component.Want, prefix string) []error {
	var problems []error
	for _, name := range slices.Sorted(maps.Keys(c.Export)) {
		export := c.Export[name]
		refuse := func(err error) {
			problems = append(problems, &fault.InputError{Field: "export", Err: fmt.Errorf("%s: %w", name, err)})
		}

		if err := component.CheckExport(name, export); err != nil {
			refuse(err)
			continue
		}
		if c.PostBuild != nil {
			// Unresolved has the variables whose values Terraform does not know yet.
			_, twice := c.PostBuild.Substitute[name]
			if twice || slices.Contains(c.Unresolved, name) {
				refuse(errors.New("post_build.substitute has a variable with the same name. Rename one of them"))
			}
		}

		i := slices.IndexFunc(wants, export.IsOf)
		if i < 0 {
			refuse(fmt.Errorf("the component has no object %s%s. To export a value of an object that the component does not manage, add "+
				"the object to the manifests with the annotation %s/reconcile-policy: never",
				export.Object, keysOfKind(export.Object, wants), prefix))
			continue
		}

		// The value is read when the wave of its object is ready, so only later waves can use it.
		exportOrder := wants[i].Policies.ApplyOrder
		for _, want := range wants {
			if slices.Contains(want.Reads, name) && want.Policies.ApplyOrder <= exportOrder {
				problems = append(problems, orderError(want,
					fmt.Sprintf("it reads ${%s}, which is only known after the wave of %s (apply-order %d). Increase its apply-order",
						name, export.Object, exportOrder),
					adviseAnnotation(prefix+"/apply-order", exportOrder+1)))
			}
		}
	}
	return problems
}

// refuseExportsInID returns an error if an exported value is a part of an object's group, kind, namespace or name.
// The plan must name each object, but such a value is only known during the apply.
func refuseExportsInID(want *component.Want) error {
	for _, name := range want.Reads {
		for _, text := range []string{want.Rendered.Group, want.Rendered.Kind, want.Rendered.Namespace, want.Rendered.Name} {
			if strings.Contains(text, "${"+name+"}") {
				return &fault.ObjectError{
					ID:     want.ID,
					Origin: want.Origin,
					Title:  "Object name depends on an exported value",
					Err:    fmt.Errorf("its name, namespace or kind contains the exported value %s, which is not known during the plan", name),
					Advice: "Move the object to a second component, and pass it the value with post_build.substitute.",
				}
			}
		}
	}
	return nil
}
