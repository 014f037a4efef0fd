package render

import (
	"fmt"
	"maps"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// chartNeeding returns a Chart.yaml with some dependencies.
func chartNeeding(name, dependencies string) string {
	if dependencies != "" {
		dependencies = ", dependencies: [" + dependencies + "]"
	}
	return "{apiVersion: v2, name: " + name + ", version: 1.0.0" + dependencies + "}"
}

func TestASubchartThatLacksADependencyGetsANote(t *testing.T) {
	const (
		orders     = "{name: orders, version: 1.0.0}"
		twice      = "{name: orders, version: 1.0.0, alias: east}, {name: orders, version: 1.0.0, alias: west}"
		db         = "{name: db, version: 1.0.0}"
		aliased    = "{name: db, version: 1.0.0, alias: ledger}"
		optional   = "{name: db, version: 1.0.0, condition: db.enabled}"
		tagged     = "{name: db, version: 1.0.0, tags: [storage]}"
		ordersLack = "[orders lacks db]"
		none       = "[]"
	)
	present := map[string]string{"charts/orders/charts/db/Chart.yaml": chartNeeding("db", "")}
	deeper := map[string]string{"charts/orders/charts/db/Chart.yaml": chartNeeding("db", "{name: common, version: 1.0.0}")}
	offByDefault := map[string]string{"charts/orders/values.yaml": "db: {enabled: false}"}
	gap := regexp.MustCompile(`^Subchart (\w+) lacks its own dependency (\w+),.*`)

	for name, c := range map[string]struct {
		ofApp, ofOrders, values string
		more                    map[string]string
		want                    string
	}{
		"it is missing":                    {orders, db, "", nil, ordersLack},
		"it is present":                    {orders, db, "", present, none},
		"it is missing under an alias":     {orders, aliased, "", nil, ordersLack},
		"it is present under an alias":     {orders, aliased, "", present, none},
		"the gap is one level deeper":      {orders, aliased, "", deeper, "[db lacks common]"},
		"a condition turns it on":          {orders, optional, "orders: {db: {enabled: true}}", offByDefault, ordersLack},
		"a condition turns it off":         {orders, optional, "orders: {db: {enabled: false}}", nil, none},
		"it is off by default":             {orders, optional, "", offByDefault, none},
		"a tag turns it off":               {orders, tagged, "tags: {storage: false}", nil, none},
		"a condition turns off the parent": {"{name: orders, version: 1.0.0, condition: orders.enabled}", db, "orders: {enabled: false}", nil, none},
		"a tag turns off the parent":       {"{name: orders, version: 1.0.0, tags: [shop]}", db, "tags: {shop: false}", nil, none},
		"two aliases lack it":              {twice, db, "", nil, ordersLack},
		"two aliases have its alias":       {twice, aliased, "", present, none},
		"one of two aliases wants it":      {twice, optional, "west: {db: {enabled: true}}", offByDefault, ordersLack},
		"an unlisted parent lacks it":      {"", optional, "", nil, ordersLack},
		"an unlisted parent has its alias": {"", aliased, "", present, none},
		"an unlisted parent turns it off":  {"", optional, "", offByDefault, none},
		"a tag is false below such a one":  {"", tagged, "tags: {storage: false}", nil, none},
	} {
		for _, version := range []int{3, 4} {
			t.Run(fmt.Sprint(name, " with Helm ", version), func(t *testing.T) {
				contents := map[string]string{
					"Chart.yaml":               chartNeeding("app", c.ofApp),
					"values.yaml":              c.values,
					"templates/app.yaml":       configMap("app"),
					"charts/orders/Chart.yaml": chartNeeding("orders", c.ofOrders),
				}
				maps.Copy(contents, c.more)
				in := files(t, contents)
				in.Helm.Version = version

				var got []string
				for _, note := range mustRender(t, in).Notes {
					got = append(got, gap.ReplaceAllString(note, "$1 lacks $2"))
				}
				if diff := cmp.Diff(c.want, fmt.Sprint(got)); diff != "" {
					t.Error(diff)
				}
			})
		}
	}
}

func TestAMissingTemplateNamesTheLibraryThatASubchartLacks(t *testing.T) {
	for _, action := range []string{"include", "template"} {
		_, err := new(Renderer).Render(t.Context(), helmChart(t, map[string]string{
			"charts/orders/Chart.yaml":       chartNeeding("orders", "{name: common, version: 1.0.0}"),
			"charts/orders/templates/a.yaml": "{{ " + action + ` "common.labels" . }}`,
		}))
		wantProblems(t, err, "Subchart orders lacks its own dependency common")
	}
}
