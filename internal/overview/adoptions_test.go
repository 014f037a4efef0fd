package overview

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/diff"
)

func TestOverviewOfAdoptions(t *testing.T) {
	const caveat = "; only the plan's warnings show what the adoption overwrites"
	for name, test := range map[string]struct {
		key, before, entry string
		want               string
	}{
		"an adopted object proves that its namespace exists": {
			key:   web,
			entry: "adopted (1)",
			want:  "Adopted: Deployment web" + caveat,
		},
		"it says nothing about other namespaces": {
			key:   "ConfigMap/other/a",
			entry: "adopted (1)",
			want:  "Adopted: ConfigMap other/a" + caveat + "\nNamespace shop: created if missing",
		},
		"a custom resource may be cluster-scoped": {
			key:   "Zone.example.com/shop/a",
			entry: "adopted (1)",
			want:  "Adopted: Zone a" + caveat + "\nNamespace shop: created if missing",
		},
		"a takeover of a Helm release knows its differences": {
			key:    web,
			before: "{x: 1}",
			entry:  "updated (1): .x",
			want:   "Changed: Deployment web: x 1 -> 2",
		},
	} {
		c := Change{
			After:             texts{test.key: "{x: 2}"},
			Entries:           EntriesSince(nil, texts{test.key: test.entry}),
			CreatesNamespaces: true,
		}
		if test.before != "" {
			c.Before = texts{test.key: test.before}
		}

		got := strings.Join(Of(complete(t, c, diff.Privacy{}), nil)[1:], "\n")
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
