package overview

import (
	"maps"
	"slices"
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

// adoptionOf returns a create that adopts objects.
func adoptionOf(keys ...string) Change {
	c := Change{After: texts{}}
	entries := texts{}
	for _, key := range keys {
		c.After[key] = "{x: 1}"
		entries[key] = "adopted (1)"
	}
	c.Entries = EntriesSince(nil, entries)
	return c
}

func TestNoClassOfAdoptedObjectsHidesAnother(t *testing.T) {
	const caveat = "; " + adoptionCaveat
	long := strings.Repeat("x", 70)
	for name, test := range map[string]struct{ adopted, want []string }{
		"a few share a line": {
			[]string{"ConfigMap/shop/a", web, "PersistentVolumeClaim/shop/a", "Secret/shop/a"},
			[]string{"Adopted: PersistentVolumeClaim a, Secret a, Deployment web, ConfigMap a" + caveat},
		},
		"ConfigMaps hide neither a PVC nor a workload": {
			[]string{"ConfigMap/shop/a" + long, "ConfigMap/shop/b" + long, web, "PersistentVolumeClaim/shop/a"},
			[]string{"Adopted: PersistentVolumeClaim a", "Adopted: Deployment web", "Adopted: ConfigMap a" + long + " and 1 more" + caveat},
		},
		"other kinds hide no Secret": {
			[]string{"Queue.a.io/shop/a" + long, "Queue.a.io/shop/b" + long, "Secret/shop/key"},
			[]string{"Adopted: Secret key", "Adopted: Queue a" + long + " and 1 more" + caveat},
		},
	} {
		got := slices.DeleteFunc(Of(complete(t, adoptionOf(test.adopted...), diff.Privacy{}), nil), func(line string) bool {
			return !strings.HasPrefix(line, "Adopted: ")
		})
		if diff := cmp.Diff(test.want, got); diff != "" {
			t.Errorf("%s:\n%s", name, diff)
		}
	}
}

func TestAdoptedObjectsShareALineInAFullOverview(t *testing.T) {
	c := installation()
	for _, kind := range []string{"PersistentVolumeClaim", "Secret", "StatefulSet.apps", "Deployment.apps", "Service", "ConfigMap"} {
		name := strings.Repeat("x", 30)
		c.Deleted = append(c.Deleted, kind+"/shop/old"+name)
		adoption := adoptionOf(kind + "/shop/" + name)
		maps.Copy(c.After, adoption.After)
		maps.Copy(c.Entries, adoption.Entries)
	}
	c.LostData = c.Deleted[:1]
	c.Staying = []string{"ConfigMap/shop/orphan"}
	c.After["Service/shop/public"] = "{spec: {type: LoadBalancer, ports: [{port: 80}]}}"
	c.After["Job.batch/shop/root"] = "{spec: {template: {spec: {hostNetwork: true}}}}"
	c.Unknown = map[string]bool{"Secret/own/a": true}

	lines := Of(complete(t, c, diff.Privacy{}), Order{"wave 1 of 2: Job root", "wave 2 of 2: Deployment web"})
	got := strings.Join(lines, "\n")
	if len(lines) > maxLines || strings.Count(got, "Adopted: ") != 1 || strings.Count(got, adoptionCaveat) != 1 {
		t.Errorf("want at most %d lines, and one about adoptions:\n%s", maxLines, got)
	}
	if !strings.Contains(got, "Adopted: PersistentVolumeClaim ") {
		t.Errorf("the line does not begin with the data:\n%s", got)
	}
}
