package drift

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestALostSecretIsExpectedAsAValidValue(t *testing.T) {
	projected, item, live := sample{aSecret, spelled("data: {a: MASK}"), "{}", ""}.project(t)
	got, err := projected.expected(t.Context(), offlineAccess(), item, live)
	if diff := cmp.Diff(manifestOf(aSecret, "data: {a: ''}").Object, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestWhichPlannedFieldsTheServerHasDroppedAsUnknown(t *testing.T) {
	const planned, known = "spec: {replicas: 1, misspelt: 1}", "spec: {replicas: 1}"
	empty := manifestOf(aDeployment)
	withSchema, err := converterOf(t, empty).ObjectToTyped(empty)
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		live   string
		schema *typed.TypedValue
		want   string
	}{
		"the live object lacks it":    {known, withSchema, known},
		"the schema is out of date":   {"spec: {newer: 1}", withSchema, planned},
		"the schema is not published": {known, nil, planned},
	} {
		comparison := Comparison{Planned: manifestOf(aDeployment, planned).Object, Live: testinput.Object(aDeployment, c.live)}
		if diff := cmp.Diff(manifestOf(aDeployment, c.want).Object, comparison.withoutUnknownFields(c.schema)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
