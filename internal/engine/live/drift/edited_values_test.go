package drift

import (
	"cmp"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichValuesCountAsEdited(t *testing.T) {
	const id = "ConfigMap/shop/gate"
	for name, c := range map[string]struct {
		manager, subresource, key, live string
		ignored                         []string
		want                            bool
	}{
		"one that kubectl has changed":  {want: true},
		"none that it only shares":      {live: "data: {policy: open}"},
		"none that it has added":        {key: "more", live: "data: {policy: open, more: x}"},
		"no ignored one":                {ignored: []string{"/data/*"}},
		"none of a controller":          {manager: "operator"},
		"none written by a subresource": {subresource: "scale"},
	} {
		entry := testinput.Applied(cmp.Or(c.manager, "kubectl"), `{"f:data": {"f:`+cmp.Or(c.key, "policy")+`": {}}}`)
		entry.Subresource = c.subresource
		live := testinput.Object(id, cmp.Or(c.live, "data: {policy: closed}"))
		live.SetManagedFields([]metav1.ManagedFieldsEntry{entry})

		manifest := testinput.Object(id, "data: {policy: open}")
		if got := HasEditedValues(session.New(session.Options{}), manifest, live, c.ignored); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
