package inputs

import (
	"context"
	"errors"
	"maps"
	"regexp"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sensitive"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// PostBuildOf returns the block post_build as the sandbox needs it, with the variables that were read from the
// cluster; nil if the component has no such block.
func PostBuildOf(s *session.Access, c component.Component, in *Set) *sandbox.PostBuild {
	if c.PostBuild == nil {
		return nil
	}

	changes := postbuild.Spec{Variables: in.Variables, Patches: c.PostBuild.Patches, Images: c.PostBuild.Images}
	changes.ExpectsVariables = len(c.PostBuild.SubstituteFrom) > 0
	changes.Exports = slices.Sorted(maps.Keys(c.Export))
	if c.PostBuild.ConfigHash {
		changes.ConfigHash = &postbuild.ConfigHash{Namespace: c.ObjectNamespace(), Exports: changes.Exports}
	}

	return &sandbox.PostBuild{
		Spec:    changes,
		Options: postbuild.Options{AnnotationPrefix: s.Options.AnnotationPrefix},
		Hidden:  in.hiddenVariables,
	}
}

// readVariables stores the variables of post_build in in.Variables: those of substitute_from in order, and then those
// of substitute. The last value of a name wins. in.hiddenVariables gets the same, but with placeholders for the values
// from Secrets. Rendering with these shows which fields plans must mask.
func readVariables(ctx context.Context, s *session.Access, c component.Component, in *Set) error {
	if c.PostBuild == nil {
		return nil
	}

	in.Variables = map[string]string{}
	in.hiddenVariables = map[string]string{}
	secrets := map[string]any{}

	var problems []error
	for _, ref := range c.PostBuild.SubstituteFrom {
		data, err := ReadReference(ctx, s, component.SubstituteFromInput, ref)
		problems = append(problems, err)
		if data == nil {
			continue // The object cannot be read, or is optional and missing.
		}

		// in.reads serves to notice a change between refresh and apply.
		in.reads[component.SubstituteFromInput+" "+ref.String()] = object.LeafText(textsOf(data))
		for name, content := range data {
			if !variableName.MatchString(name) {
				continue // No manifest can refer to this key. A Secret may also contain other things, such as tls.crt.
			}
			in.Variables[name] = string(content)
			in.hiddenVariables[name] = string(content)
			delete(secrets, name) // The value may override one from an earlier Secret.
			if ref.Kind == object.SecretKind.Kind {
				in.hiddenVariables[name] = sensitive.Placeholder(string(content)).(string)
				secrets[name] = string(content)
			} else {
				in.publicReads = append(in.publicReads, string(content))
			}
		}
	}

	for name, value := range c.PostBuild.Substitute {
		in.Variables[name] = value
		in.hiddenVariables[name] = value
		delete(secrets, name)
	}

	// With variables, an undefined ${NAME} is an error. But exported values are filled in after the post-build.
	// So each of their names becomes a variable that stands for itself. A clash of names is reported later.
	if len(in.Variables) > 0 {
		for name := range c.Export {
			if _, twice := in.Variables[name]; !twice {
				in.Variables[name] = "${" + name + "}"
				in.hiddenVariables[name] = "${" + name + "}"
			}
		}
	}

	if len(secrets) > 0 {
		in.Sensitive = jsonvalue.Merge(in.Sensitive,
			map[string]any{"post_build." + component.SubstituteFromInput: secrets})
		in.addAlternativeForVariables()
	}
	return errors.Join(problems...)
}

var variableName = regexp.MustCompile(`^[_A-Za-z][_A-Za-z0-9]*$`)

// addAlternativeForVariables adjusts in.Alternatives to secret variables. The first alternative is rendered with
// placeholders for all secrets, including variables. The second, if any, has them only for write-only values.
func (in *Set) addAlternativeForVariables() {
	switch {
	case len(in.Alternatives) == 0:
		// No value is secret, so the alternative only differs in its variables.
		in.Alternatives = []spec.Alternative{{Values: in.Values}}
	case in.AllWriteOnly:
		// So far, one alternative has served both purposes. Now the same values are needed twice.
		in.Alternatives = append([]spec.Alternative{in.Alternatives[0]}, in.Alternatives...)
	}
	in.AllWriteOnly = false
}

// textsOf returns data as a value with texts.
func textsOf(data map[string][]byte) map[string]any {
	texts := make(map[string]any, len(data))
	for key, content := range data {
		texts[key] = string(content)
	}
	return texts
}
