package inputs

import (
	"context"
	"errors"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/blueprint"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// pinBlueprint returns the component with a fixed version of its blueprint. That is the version
// that the component names. Otherwise, it is the one of the last refresh, then the one of an
// unfinished creation, and then the current one.
func (r *Reader) pinBlueprint(
	ctx context.Context, c component.Component, prior *record.Prior, rec *record.Record,
) (component.Component, error) {
	if c.Blueprint == nil || c.Blueprint.Digest != "" {
		return c, nil
	}
	pinned := *c.Blueprint
	c.Blueprint, c.FollowsBlueprint = &pinned, true
	if prior != nil && prior.Private.Blueprint != nil {
		seen := *prior.Private.Blueprint
		if seen.Namespace == pinned.Namespace && seen.Name == pinned.Name {
			pinned.Digest = seen.Digest
			return c, nil
		}
	}
	if c.Sticky && rec != nil && keepsRevision(r.Access, c.ReadyTimeout, rec) && rec.Blueprint != nil &&
		rec.Blueprint.Namespace == pinned.Namespace && rec.Blueprint.Name == pinned.Name {
		pinned.Digest = rec.Blueprint.Digest
		return c, nil
	}
	current, err := r.Blueprints.CurrentVersion(ctx, pinned)
	if err != nil {
		return c, err
	}
	if current == "" {
		return c, blueprint.Missing("Blueprint %s, referenced by %s, does not exist. "+
			"Create it, or refer to the component_blueprint resource that creates it.", pinned)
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
	return source.Blueprint{Name: ref.String(), Version: record.VersionName(ref.Name, ref.Digest), Digest: ref.Digest, Files: files}, nil
}

// RefreshBlueprint returns the version for the next plan, if the component follows its blueprint:
// the current one, or the one that the component keeps until it is ready.
func (r *Reader) RefreshBlueprint(ctx context.Context, prior record.Prior, rec *record.Record) (*component.BlueprintRef, error) {
	use := rec.Blueprint
	if use == nil || !use.Follows {
		return nil, nil
	}
	ref := component.BlueprintRef{Namespace: use.Namespace, Name: use.Name, Digest: use.Digest}
	if keepsRevision(r.Access, prior.Sticky, rec) {
		return &ref, nil
	}
	current, err := r.Blueprints.CurrentVersion(ctx, ref)
	if missing := new(fault.MissingInputError); errors.As(err, &missing) {
		return &ref, nil
	}
	if current != "" {
		ref.Digest = current
	}
	return &ref, err
}
