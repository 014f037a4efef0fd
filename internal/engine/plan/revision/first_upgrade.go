package revision

import (
	"context"
	"maps"

	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// needsFirstUpgrade reports whether new arguments begin an upgrade, although they leave the objects of the installation
// as they are. They may concern an object or a field that only upgrades have. Nothing tells whether they do, so every
// difference between installation and upgrade counts, except for the number of the revision.
func (pv Previewer) needsFirstUpgrade(ctx context.Context, installation, upgrade preview.Preview) (bool, error) {
	// Many pods differ in any upgrade. A new comment in a template must leave the plan empty, and not restart them.
	if !installation.HasNewArguments() || maps.Equal(regularDigests(installation), regularDigests(upgrade)) {
		return false, nil
	}

	differs, err := pv.differsBeyondRevision(ctx, installation, upgrade)
	if IsTemplateFailure(err) {
		// The chart refuses a revision that was only rendered for the comparison. The real upgrade is valid.
		return true, nil
	}
	return differs, err
}

// differsBeyondRevision reports whether the regular objects of an installation and its first upgrade differ in more
// than a printed revision.
func (pv Previewer) differsBeyondRevision(ctx context.Context, installation, upgrade preview.Preview) (bool, error) {
	installed := regularDigests(installation)

	// Most charts ask for IsInstall or IsUpgrade.
	sameRevision := installation
	sameRevision.Release.Installed = true
	sameRevision, err := pv.renderRevision(ctx, sameRevision)
	if err != nil {
		return false, err
	}
	if !maps.Equal(installed, regularDigests(sameRevision)) {
		return true, nil
	}

	// Others ask whether the revision is above 1. Unlike a printed revision, that changes an object only once.
	secondUpgrade, err := pv.renderRevision(ctx, nextRevision(upgrade))
	if err != nil {
		return false, err
	}
	later := regularDigests(secondUpgrade)
	for key, digest := range regularDigests(upgrade) {
		if digest != installed[key] && digest == later[key] {
			return true, nil
		}
	}
	return false, nil
}
