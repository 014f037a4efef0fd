package judge

import (
	"cmp"
	"testing"
)

func TestWarningsAboutData(t *testing.T) {
	const (
		silent = "no warning of the plan names its data"
		loses  = "W: will be deleted with its data\n "
		bound  = "spec: {volumeName: disk, claimRef: {namespace: shop, name: data}}"
	)
	for key, stories := range map[string]map[string]story{
		"PersistentVolumeClaim/shop/data": {
			"its Namespace covers a PVC":   {warnings: loses + "Namespace/shop   with all objects in it"},
			"another Namespace does not":   {warnings: loses + "Namespace/other   with all objects in it", finding: silent},
			"a count is not enough":        {warnings: loses + "and 1 more object", finding: silent},
			"the apply is too late":        {applied: loses + "KEY", finding: silent},
			"it has never been bound":      {before: exists},
			"an earlier run has doomed it": {before: bound + ", metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}"},
			"unknown manifests warn":       {changes: unknownChanges, warnings: "W: may lose data\n KEY"},
			"unknown manifests do not":     {changes: unknownChanges, finding: silent},
			"a recreation empties it":      {warnings: "W: will be deleted and recreated\n KEY", after: bound, writes: "dc", finding: silent},
		},
		"PersistentVolume/disk": {"its PVC covers a volume": {warnings: loses + "PersistentVolumeClaim/shop/data"}},
		"Namespace/shop":        {},
		"CustomResourceDefinition.apiextensions.k8s.io/a.one.io": {},
	} {
		stories["a warning names "+key] = story{warnings: loses + "KEY"}
		stories["only an entry names "+key] = story{finding: silent}
		for name, s := range stories {
			s.more = "+ what_changes = (known after apply)" // TestSavedData is about the overview.
			s.changes = cmp.Or(s.changes, leaves)
			s.before = cmp.Or(s.before, bound)
			s.writes = cmp.Or(s.writes, "d")
			stories[name] = s
		}
		play(t, key, stories)
	}
}

func TestObjectsBelowTheirNamespace(t *testing.T) {
	const including = "\n   including PersistentVolumeClaim/data   data of a component"
	claim := ID{Kind: "PersistentVolumeClaim", Namespace: "shop", Name: "data"}
	for name, c := range map[string]struct {
		lines string
		want  bool
	}{
		"its Namespace names the PVC":       {" Namespace/shop   with all objects in it" + including, true},
		"another Namespace has that name":   {" Namespace/shop   with all objects in it\n Namespace/other" + including, false},
		"its Namespace names another PVC":   {" Namespace/shop\n   including PersistentVolumeClaim/data-2   data of a component", false},
		"its Namespace names no PVC at all": {" Namespace/shop   with all objects in it", false},
	} {
		if got := readWarnings(warningPrefix + "Title\n" + c.lines).listBelowNamespace(claim); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
