package inputs

import (
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// pinBlueprint returns the component with a fixed version of its blueprint, so that plan and apply use the same files.
// A component without a blueprint, or one that names a digest, stays as it is. prior is nil for a create, and rec is
// nil if there is no record.
func (r *Reader) pinBlueprint(
	ctx context.Context, c component.Component, prior *record.Prior, rec *record.Record,
) (component.Component, error) {
	if c.Blueprint == nil || c.Blueprint.Digest != "" {
		return c, nil
	}
	// c points to this copy, so the assignments to pinned.Digest below change the result.
	pinned := *c.Blueprint
	c.Blueprint = &pinned
	c.FollowsBlueprint = true

	// Prefer the version that the last refresh has found, unless the user has since named another blueprint.
	if prior != nil && prior.Private.Blueprint != nil {
		seen := *prior.Private.Blueprint
		if seen.Namespace == pinned.Namespace && seen.Name == pinned.Name {
			pinned.Digest = seen.Digest
			return c, nil
		}
	}

	// With sticky, an unready component keeps its version. A refresh normally sees to that. But a failed
	// create is followed by another create, which has only the record.
	if c.Sticky && rec != nil && isStillSticky(r.Access, c.ReadyTimeout, rec) {
		used := rec.Blueprint
		if used != nil && used.Namespace == pinned.Namespace && used.Name == pinned.Name {
			pinned.Digest = used.Digest
			return c, nil
		}
	}

	current, err := r.Blueprints.CurrentVersion(ctx, pinned)
	if err != nil {
		return c, err
	}
	if current == "" {
		return c, r.Blueprints.NotFound(pinned)
	}
	pinned.Digest = current
	return c, nil
}

// sourceOf returns the source of a component. It reads the files of a blueprint from the cluster.
func (r *Reader) sourceOf(ctx context.Context, c component.Component) (source.Source, error) {
	if c.Blueprint == nil {
		return c.Source, nil
	}

	ref := *c.Blueprint
	files, err := r.Blueprints.VersionFiles(ctx, ref)
	if err != nil {
		return nil, err
	}

	version := source.Blueprint{
		Name:    ref.String(),
		Version: record.VersionName(ref.Name, ref.Digest),
		Digest:  ref.Digest,
		Files:   files,
	}
	if c.Pin != nil {
		// A blueprint only has a pin if it is stored in a custom resource of SAP's component-operator. The pin has
		// that object's metadata.generation, which templates can print; see [generationOf].
		version.OperatorRevision = c.Pin.Revision
	}
	return version, nil
}

// refreshGeneration returns the metadata.generation of a blueprint that is an object of component-operator, as a
// pin. If there is no such object, or it cannot be read, it returns the record's pin, which may be nil.
func (r *Reader) refreshGeneration(ctx context.Context, rec *record.Record) *source.Pin {
	id := component.Identity{Namespace: rec.Blueprint.Namespace, Name: rec.Blueprint.Name}
	if revision, digest := r.Blueprints.OperatorRevision(ctx, id); revision != "" {
		return &source.Pin{Reference: blueprintReference(id), Revision: revision, Digest: digest}
	}
	return (*source.Pin)(rec.Pin)
}

// generationOf returns the pin with the metadata.generation that a refresh has found for a version of a blueprint;
// nil if there is none, as in a create. A plan cannot ask the cluster, because the run may still write the blueprint.
func generationOf(ref component.BlueprintRef, prior *record.Prior, rec *record.Record) *source.Pin {
	if prior == nil {
		return nil
	}

	pins := []*source.Pin{prior.Private.Pin}
	if rec != nil {
		// The component may keep a version that is no longer the current one.
		pins = append(pins, (*source.Pin)(rec.Pin))
	}

	// A pin only counts if it is for this very blueprint and version.
	for _, pin := range pins {
		if pin != nil && pin.Reference == blueprintReference(ref.Identity()) && pin.Digest == ref.Digest {
			return pin
		}
	}
	return nil
}

func blueprintReference(id component.Identity) string { return "blueprint " + id.String() }

// RefreshBlueprint returns the version of a component's blueprint that the next plan uses. It returns nil if the
// component has no blueprint, or names a digest instead of following the current version.
func (r *Reader) RefreshBlueprint(ctx context.Context, prior record.Prior, rec *record.Record) (*component.BlueprintRef, error) {
	use := rec.Blueprint
	if use == nil || !use.Follows {
		return nil, nil
	}

	ref := component.BlueprintRef{Namespace: use.Namespace, Name: use.Name, Digest: use.Digest}
	if isStillSticky(r.Access, prior.Sticky, rec) {
		return &ref, nil // With sticky, an unready component keeps its version.
	}

	// If the user may not read the blueprint, or it no longer exists, the component keeps its version.
	current, err := r.Blueprints.CurrentVersion(ctx, ref)
	if missing := new(fault.MissingInputError); errors.As(err, &missing) {
		return &ref, nil
	}
	if current != "" {
		ref.Digest = current
	}
	return &ref, err
}
