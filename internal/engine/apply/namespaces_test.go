package apply

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichManifestCreatesTheNamespaceOfTheRecord(t *testing.T) {
	for name, c := range map[string]struct {
		change *decide.Change
		want   bool
	}{
		"that of the new Namespace":     {testchange.Of(decide.Create, "Namespace/shop"), true},
		"none of an existing one":       {testchange.Of(decide.Adopt, "Namespace/shop"), false},
		"none of another Namespace":     {testchange.Of(decide.Create, "Namespace/jobs"), false},
		"no other object with its name": {testchange.Of(decide.Create, "Service/shop/shop"), false},
	} {
		if got := createsNamespace(c.change, "shop"); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichRecordsProveThatTheirNamespaceExists(t *testing.T) {
	for name, c := range map[string]struct {
		rec  *record.Record
		want bool
	}{
		"one that an apply has saved":      {&record.Record{}, true},
		"a new component has none":         {nil, false},
		"none of an imported Helm release": {&record.Record{Reason: record.StatusHelmRelease, Release: &record.Release{}}, false},
	} {
		if got := isStored(c.rec); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenANamespaceWithoutAManifestIsCreated(t *testing.T) {
	for name, c := range map[string]struct {
		live *unstructured.Unstructured
		err  error
		want bool
	}{
		"it does not exist":              {want: true},
		"it exists":                      {live: testinput.Object("Namespace/shop")},
		"the user may not read it":       {err: testinput.ErrForbidden, want: true},
		"the API server does not answer": {err: testinput.ErrUnreachable},
	} {
		if got := mayBeMissing(c.live, c.err); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
