package drift

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

func TestWithoutRespelled(t *testing.T) {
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
		if got := withoutRespelled(fieldpath.NewSet(path), applied, spec{"spec": c.live}).Has(path); got != c.drifts {
			t.Errorf("%s: drift is %t, want %t", name, got, c.drifts)
		}
	}
}

func TestOnlyAnotherSpellingOfAQuantityIsNoDrift(t *testing.T) {
	quota := func(cpu string) map[string]any {
		return map[string]any{"apiVersion": "v1", "kind": "ResourceQuota", "spec": jsonvalue.Object(`{"hard": {"cpu": "` + cpu + `"}}`)}
	}
	path := fieldpath.MakePathOrDie("spec", "hard", "cpu")
	for live, want := range map[string]bool{"500m": false, "600m": true} {
		if got := withoutRespelled(fieldpath.NewSet(path), quota("0.5"), quota(live)).Has(path); got != want {
			t.Errorf("%s: drift is %t, want %t", live, got, want)
		}
	}
}

func TestOnlyTheDefaultsOfAPVCTemplateAreNoDrift(t *testing.T) {
	set := func(size, status string) map[string]any {
		template := `{"metadata": {"name": "data"}, "spec": {"resources": {"requests": {"storage": "` + size + `"}}}` + status + `}`
		spec := jsonvalue.Object(`{"volumeClaimTemplates": [` + template + `]}`)
		return map[string]any{"apiVersion": "apps/v1", "kind": "StatefulSet", "spec": spec}
	}
	path := fieldpath.MakePathOrDie("spec", "volumeClaimTemplates")
	for live, want := range map[string]bool{"1Gi": true, "2Gi": false} {
		if got := mayOnlyHaveDefaults(path, set("1024Mi", ""), set(live, `, "status": {"phase": "Pending"}`)); got != want {
			t.Errorf("%s: got %t, want %t", live, got, want)
		}
	}
}

func TestOnlyGainedFields(t *testing.T) {
	for name, c := range map[string]struct {
		applied, live string
		want          bool
	}{
		"a default in a fieldRef":   {`{"fieldPath": "a"}`, `{"apiVersion": "v1", "fieldPath": "a"}`, true},
		"a default in a list":       {`{"ports": [{"port": 80}]}`, `{"ports": [{"port": 80, "protocol": "TCP"}]}`, true},
		"an edit beside a default":  {`{"fieldPath": "a"}`, `{"apiVersion": "v1", "fieldPath": "b"}`, false},
		"another number":            {`{"ports": [{"port": 80}]}`, `{"ports": [{"port": 81}]}`, false},
		"a removed field":           {`{"key": "a", "optional": true}`, `{"key": "a"}`, false},
		"a removed map":             {`{"fieldRef": {}}`, `{}`, false},
		"a policy that is opened":   {`{"from": [{"podSelector": {}}]}`, `{"from": [{"podSelector": {}, "namespaceSelector": {}}]}`, false},
		"a rule with another list":  {`{"verbs": ["get"]}`, `{"verbs": ["get"], "resourceNames": ["a"]}`, false},
		"another item":              {`{"verbs": ["get"]}`, `{"verbs": ["get", "delete"]}`, false},
		"another label to look for": {`{"podSelector": {"matchLabels": {"a": "b"}}}`, `{"podSelector": {"matchLabels": {"a": "b", "c": "d"}}}`, false},
	} {
		if got := onlyGainedFields("spec", jsonvalue.Object(c.applied), jsonvalue.Object(c.live)); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
