package decide_test

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
)

const (
	web        = "Deployment.apps/shop/web"
	migration  = "Job.batch/shop/migrate"
	definition = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"
)

func TestWhoseObjectItIs(t *testing.T) {
	for name, c := range map[string]struct {
		change            *decide.Change
		ofOthers, awaited bool
	}{
		"an updated object":             {change: testchange.Of(decide.Update, web)},
		"a new object":                  {change: testchange.Of(decide.Create, web)},
		"a CRD of another component":    {change: testchange.Of(decide.Keep, definition, testchange.Shared), ofOthers: true},
		"an object that others provide": {testchange.Of(decide.Await, web), true, true},
		"a patch of an existing object": {change: testchange.Of(decide.Patch, web, testchange.Patched), ofOthers: true},
		"a patch of a missing object":   {testchange.Of(decide.Patch, web, testchange.Patched, testchange.Absent), true, true},
		"a patch of the default account of a new namespace": {
			change:   testchange.Of(decide.Patch, "ServiceAccount/shop/default", testchange.Patched, testchange.Absent),
			ofOthers: true,
		},
	} {
		if got := c.change.IsOwnedByOthers(); got != c.ofOthers {
			t.Errorf("%s: owned by others is %t", name, got)
		}
		if got := c.change.IsAwaited(); got != c.awaited {
			t.Errorf("%s: awaited is %t", name, got)
		}
	}
}

func TestWhatAnImmutableFieldRecreates(t *testing.T) {
	const pvc = "PersistentVolumeClaim/shop/data"
	ifImmutable := testchange.UpdatePolicy(component.UpdateRecreateIfImmutable)
	bound := testchange.Live("spec: {volumeName: disk}")
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"nothing by default":                 {testchange.Of(decide.Update, web), false},
		"an object whose policy asks for it": {testchange.Of(decide.Update, web, ifImmutable), true},
		"a PVC that was never bound":         {testchange.Of(decide.Update, pvc), true},
		"no PVC with data":                   {testchange.Of(decide.Update, pvc, ifImmutable, bound), false},
	} {
		if got := c.change.MayBeRecreated("provider"); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichHooksAreSkipped(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"an install hook in an upgrade": {testchange.Of(decide.Keep, migration, testchange.Hook), true},
		"an upgrade hook in an upgrade": {testchange.Of(decide.Recreate, migration, testchange.RunsAt("pre-upgrade")), false},
		"a regular Job":                 {testchange.Of(decide.Keep, migration), false},
	} {
		if got := c.change.IsSkippedHook(); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhoseReplicasTheComponentKeeps(t *testing.T) {
	for name, c := range map[string]struct {
		trait testchange.Trait
		want  bool
	}{
		"an ordinary Deployment":               {func(*decide.Change) {}, true},
		"its manifest has no replicas":         {testchange.Manifest(), false},
		"it is only patched":                   {testchange.Patched, false},
		"it is a hook":                         {testchange.Hook, false},
		"it has the reconcile policy once":     {testchange.Once, false},
		"its template omits it once it exists": {func(c *decide.Change) { c.UnlessExists = true }, false},
		"ignore_fields has its replicas":       {func(c *decide.Change) { c.Ignored = []string{"/spec/replicas"} }, false},
	} {
		change := testchange.Of(decide.Keep, web, testchange.Manifest("spec: {replicas: 2}"), c.trait)
		if replicas, fixed := change.FixedReplicas(); fixed != c.want || (replicas == 2) != c.want {
			t.Errorf("%s: got %d replicas, and fixed is %t", name, replicas, fixed)
		}
	}
}
