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

// PostBuildOf returns the changes to the rendered objects; nil if there are none.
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

// readVariables reads the variables of the post-build. It skips entries with names that no text can
// refer to, because a Secret may also contain other things.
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
			continue
		}
		in.reads[component.SubstituteFromInput+" "+ref.String()] = object.LeafText(textsOf(data))
		for name, content := range data {
			if !variableName.MatchString(name) {
				continue
			}
			in.Variables[name] = string(content)
			in.hiddenVariables[name] = string(content)
			delete(secrets, name)
			if ref.Kind == object.SecretKind.Kind {
				in.hiddenVariables[name] = sensitive.Placeholder(string(content)).(string)
				secrets[name] = string(content)
			}
		}
	}
	for name, value := range c.PostBuild.Substitute {
		in.Variables[name] = value
		in.hiddenVariables[name] = value
		delete(secrets, name)
	}
	if len(in.Variables) > 0 {
		// Exported values replace their names later.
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
		in.hideVariables()
	}
	return errors.Join(problems...)
}

var variableName = regexp.MustCompile(`^[_A-Za-z][_A-Za-z0-9]*$`)

// hideVariables makes sure that the first alternative has no secret values.
func (in *Set) hideVariables() {
	switch {
	case len(in.Alternatives) == 0:
		in.Alternatives = []spec.Alternative{{Values: in.Values}}
	case in.AllWriteOnly:
		// The existing alternative shows what derives from write-only values.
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
