package observe

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func TestWithoutNeverStored(t *testing.T) {
	type spec = map[string]any
	for name, c := range map[string]struct {
		field   string
		applied any
		live    spec
		drifts  bool
	}{
		"a zero that the server drops":          {"minReadySeconds", int64(0), spec{}, false},
		"such a zero that was edited":           {"minReadySeconds", int64(0), spec{"minReadySeconds": int64(5)}, true},
		"a removed value":                       {"minReadySeconds", int64(5), spec{}, true},
		"a removed zero that the server stores": {"revisionHistoryLimit", int64(0), spec{}, true},
	} {
		path := fieldpath.MakePathOrDie("spec", c.field)
		applied := spec{"apiVersion": "apps/v1", "kind": "Deployment", "spec": spec{c.field: c.applied}}
		if got := withoutNeverStored(fieldpath.NewSet(path), applied, spec{"spec": c.live}).Has(path); got != c.drifts {
			t.Errorf("%s: drift is %t, want %t", name, got, c.drifts)
		}
	}
}
