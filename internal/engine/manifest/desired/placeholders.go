package desired

import (
	"context"
	"fmt"
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

// placeholders are pairs of values for variables that are not known yet. Whatever differs between
// the two renderings of a pair depends on the variables. The first pair is for texts, the second
// for numbers. All of them may be parts of names.
var placeholders = [][2]string{{"unresolved", "notyetresolved"}, {"11111", "2222222"}}

// renderWithPlaceholder renders the component with one value for all unknown variables of post_build.
func (r *Renderer) renderWithPlaceholder(
	ctx context.Context, c component.Component, release ReleaseState, value string,
) (*Rendered, error) {
	c = resolvedWith(c, value)
	in, err := r.Inputs.Read(ctx, c)
	if err != nil {
		return nil, err
	}

	rendered, err := r.Render(ctx, c, in, release, inputs.Lookup(ctx, r.Inputs.Access))
	if err != nil {
		// The placeholder may be the cause, so this says nothing about the rendering with the real values.
		return nil, &fault.UnresolvedError{Err: err}
	}
	return rendered, nil
}

// resolvedWith returns the component with one value for all unknown variables.
func resolvedWith(c component.Component, value string) component.Component {
	build := *c.PostBuild
	build.Substitute = maps.Clone(build.Substitute)
	if build.Substitute == nil {
		build.Substitute = map[string]string{}
	}

	for _, name := range c.Unresolved {
		build.Substitute[name] = value
	}
	c.PostBuild = &build
	c.Unresolved = nil
	return c
}

// renderUnresolved renders a component with unknown variables twice, with different placeholders, to find the
// objects that depend on them.
//
// This only works for the variables of post_build, and not for a chart's unknown values, which can switch objects on
// and off. The plan could then announce objects that the apply does not create, which Terraform reports as a bug.
func (r *Renderer) renderUnresolved(ctx context.Context, req Request) (Set, error) {
	// If a field refuses a text, as a port does, the next pair tries numbers.
	var first, second *Rendered
	var err error
	for _, values := range placeholders {
		if first, err = r.renderWithPlaceholder(ctx, req.Component, req.Release, values[0]); err != nil {
			continue
		}
		second, err = r.renderWithPlaceholder(ctx, req.Component, req.Release, values[1])
		if err == nil {
			break
		}
	}
	if err != nil {
		return Set{}, err
	}

	// An object depends on the variables if its digest differs between the two renderings.
	usesUnknown := map[string]bool{}
	secondDigests := map[string]string{}
	for _, want := range second.Wants {
		secondDigests[want.Key] = want.Digest
	}
	for _, want := range first.Wants {
		digest, inBoth := secondDigests[want.Key]
		if !inBoth {
			return Set{}, &fault.UnresolvedError{
				Err: fmt.Errorf("the names or the number of the objects of kind %s depend on the variables", want.ID.Kind),
			}
		}
		usesUnknown[want.Key] = digest != want.Digest
	}
	return Set{Rendered: first, UsesUnknown: usesUnknown}, nil
}
