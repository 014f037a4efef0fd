package engine_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

const (
	previewClaim = "PersistentVolumeClaim/NAMESPACE-own/data-db-0"
	namesClaim   = "including PersistentVolumeClaim/data-db-0"
	onlyIfApp    = "only if this run first destroys component NAMESPACE-own/app"
)

// previewEnvironment is a component with a disposable Namespace, and an application with a database in it.
type previewEnvironment struct{ space, app *story }

// newPreviewEnvironment applies both. before runs when only the Namespace exists.
func newPreviewEnvironment(t *testing.T, before func(app *story)) previewEnvironment {
	r := newRig(t)
	space := r.story("space", deletedNamespace("NAMESPACE-own")+configMap("x"))
	space.mustApply()
	r.leaves(r.parse(ownNamespace)[0])

	inside := &rig{T: t, wire: &wire{}, others: r.others, kubeconfig: r.kubeconfig, namespace: r.place("NAMESPACE-own")}
	inside.engine = inside.newEngine(inside.options, nil)
	app := inside.story("app", setWithClaims("db"))
	if before != nil {
		before(app)
	}
	app.mustApply()
	inside.awaitBound("data-db-0")

	space.refresh()
	app.refresh()
	return previewEnvironment{space, app}
}

func TestADisposableNamespaceGoesWithTheDataOfItsComponents(t *testing.T) {
	t.Parallel()
	const untilNamespace = "lasts only as long as its namespace\n PersistentVolumeClaim/NAMESPACE/data-db-"

	for name, c := range map[string]struct{ pruned, appFirst bool }{
		"a destroy plans the application first": {appFirst: true},
		"a removed key plans it last":           {},
		"an update plans it first":              {pruned: true, appFirst: true},
		"an update plans it last":               {pruned: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newPreviewEnvironment(t, nil)
			space, app := env.space, env.app
			beginRun(space, app)

			var ofApp, ofSpace string
			if c.appFirst {
				ofApp = app.deletionWarnings()
			}
			var update *plan.Plan
			var deletion engine.Deletion
			if c.pruned {
				space.write(configMap("x"))
				update = space.mustPlan()
				ofSpace = text(update.Checked.Warnings)
			} else {
				ofSpace, deletion = space.deletionWarnings(), space.plannedDeletion()
			}
			if c.appFirst {
				space.wantOmits(ofSpace, "only if")
			} else {
				space.wantSays(ofSpace, onlyIfApp)
				ofApp = app.deletionWarnings()
			}
			space.wantSays(ofSpace, namesClaim)
			app.wantSays(ofApp, untilNamespace)
			space.wantOmits(ofSpace+ofApp, "in the way", "will stay")

			app.mustDestroy()
			space.mustLive(previewClaim)
			var err error
			if c.pruned {
				_, err = space.applyApproved(t.Context(), update)
			} else {
				_, err = space.runDeletion(t.Context(), deletion)
			}
			space.must(err)
			space.wantExisting(false, ownNamespaceID)
		})
	}
}

func TestWhatBlocksADisposableNamespace(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		before  func(app *story)
		then    func(previewEnvironment)
		blocked string
	}{
		"a component that lives on": {then: func(previewEnvironment) {}, blocked: "StatefulSet/db"},
		"the PVC of somebody else": {
			then: func(env previewEnvironment) {
				env.app.mustDestroy()
				env.app.create(claimNamed("theirs"))
			},
			blocked: "1 object in it: PersistentVolumeClaim/theirs",
		},
		"the PVC of an adopted StatefulSet": {
			before:  func(app *story) { app.create(setWithClaims("db")) },
			then:    func(env previewEnvironment) { env.app.mustDestroy() },
			blocked: "1 object in it: PersistentVolumeClaim/data-db-0",
		},
		"a PVC that the component's policy has kept": {
			before: func(app *story) {
				app.write(claimNamed("data-db-0"))
				app.component.Defaults.Delete = component.DeleteOrphan
			},
			then:    func(env previewEnvironment) { env.app.mustDestroy() },
			blocked: "1 object in it: PersistentVolumeClaim/data-db-0",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newPreviewEnvironment(t, c.before)
			c.then(env)

			space := env.space
			space.wantError(space.destroy(), c.blocked, "Nothing was deleted")
			space.write(configMap("x"))
			_, err := space.apply()
			space.wantError(err, c.blocked, "Nothing was deleted")
			space.compare(nil, space.field(previewClaim, "metadata.deletionTimestamp"))
		})
	}
}

func TestADisposableNamespaceKeepsAPVCThatIsNewerThanThePlan(t *testing.T) {
	t.Parallel()
	env := newPreviewEnvironment(t, nil)
	space := env.space
	deletion := space.plannedDeletion()
	space.write(configMap("x"))
	update := space.mustPlan()

	env.app.write(setWithClaims("db") + "\n---\n" + setWithClaims("new"))
	env.app.mustApply()
	env.app.awaitBound("data-new-0")
	env.app.mustDestroy()

	const newer = "1 object in it: PersistentVolumeClaim/data-new-0"
	_, err := space.runDeletion(t.Context(), deletion)
	space.wantError(err, newer, "which the plan has not named")
	_, err = space.applyApproved(t.Context(), update)
	space.wantError(err, newer, "Nothing was deleted")

	space.wantSays(space.planWarnings(), namesClaim, "including PersistentVolumeClaim/data-new-0")
	space.mustApply()
	space.wantExisting(false, ownNamespaceID)
}

// The Namespace cannot see an import, which writes nothing. So the destroy of the imported component has to mark its data.
func TestImportedDataBlocksADisposableNamespace(t *testing.T) {
	t.Parallel()
	for name, manifests := range map[string]string{
		"a PVC":                               claimNamed("data-db-0"),
		"a StatefulSet":                       setWithClaims("db"),
		"a StatefulSet that deletes its PVCs": dbWith(deletesWithSet),
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			env := newPreviewEnvironment(t, func(app *story) { app.write(manifests) })
			space, app := env.space, env.app
			app.importAgain()

			// A removed key plans the Namespace first, and deletes it last.
			beginRun(space, app)
			deletion := space.plannedDeletion()
			app.wantOmits(app.deletionWarnings(), "lasts only as long as its namespace")
			app.mustDestroy()

			_, err := space.runDeletion(t.Context(), deletion)
			space.wantError(err, "1 object in it: PersistentVolumeClaim/data-db-0", "Nothing was deleted")
			space.wantError(space.destroy(), "1 object in it: PersistentVolumeClaim/data-db-0", "Nothing was deleted")
			space.compare(nil, space.field(previewClaim, "metadata.deletionTimestamp"))
		})
	}
}
