package judge

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// printedPlan has drift in front of it, a text that differs from that of the last apply, and other resources.
const printedPlan = `
Note: Objects have changed outside of Terraform

  # component.web has changed
  ~ resource "component" "web" {
      ~ object_list = [
          - "ConfigMap/shop/drifted",
        ]
    }

OpenTofu will perform the following actions:

  # module.shop.component.web["a b"] is tainted, so must be replaced
  # (moved from helm_release.web)
-/+ resource "component" "web" {
      ~ changes      = (sensitive value)
      ~ details      = <<-EOT
          - ConfigMap/shop/a: .data.a: 0 -> 1
          + ConfigMap/shop/a: .data.a: 1 -> 2
            pre-upgrade hook: Job.batch/shop/migrate
        EOT
      ~ id           = "eu:shop/web" -> "eu:shop/api"
      - what_changes = <<-EOT
            Overview: 1 to delete
        EOT -> null
    }

  # terraform_data.tag will be created
  + resource "terraform_data" "tag" {
      + id = (known after apply)
    }

Plan: 2 to add, 0 to change, 1 to destroy.
╷
│ ` + "\x1b[1m\x1b[33m" + `Warning: ` + "\x1b[0m" + `Title
│ 
│   with component.web,
│  a line
╵
component.web: Creating...
`

func TestReadPlan(t *testing.T) {
	saved := entryOfKey("ConfigMap/shop/new", "", "created (2)").
		and("ConfigMap/shop/same", "created (1)", "created (1)").
		and("Deployment.apps/shop/web", `updated (2): .a["x"]`, unknownValue).
		and("Secret/shop/old", "created (1)", "").
		saved()
	got := readPlan(Output{Plan: printedPlan, Saved: strings.Replace(saved, "component.web", `module.shop.component.web[\"a b\"]`, 1)})

	entries := []entry{
		{id: ID{Kind: "ConfigMap", Namespace: "shop", Name: "new"}, after: "created (2)"},
		{id: ID{Kind: "ConfigMap", Namespace: "shop", Name: "same"}, before: "created (1)", after: "created (1)"},
		{id: ID{Kind: "Deployment", Group: "apps", Namespace: "shop", Name: "web"}, before: `updated (2): .a["x"]`, after: unknownValue},
		{id: ID{Kind: "Secret", Namespace: "shop", Name: "old"}, before: "created (1)"},
	}
	warned := warnings{{title: "Title", address: "component.web", lines: []string{"", " a line"}}}
	want := &plan{warnings: warned, applied: warned, components: []*component{{
		address: `module.shop.component.web["a b"]`, names: []string{"shop/web", "shop/api"}, action: replace,
		allEntries: entries, entries: []entry{entries[0], entries[2], entries[3]},
		details: details{
			fields: []field{{
				id: ID{Kind: "ConfigMap", Namespace: "shop", Name: "a"}, path: ".data.a",
				before: side{value: json.Number("1")}, after: side{value: json.Number("2")},
			}},
			hooks: []ID{{Kind: "Job", Group: "batch", Namespace: "shop", Name: "migrate"}},
		},
	}}}
	if diff := cmp.Diff(want, got, cmp.AllowUnexported(plan{}, warning{}, component{}, entry{}, details{}, field{}, side{})); diff != "" {
		t.Error(diff)
	}
}

func TestReadOverview(t *testing.T) {
	got := readOverview(strings.Split(` Text.

   Overview: 9 to delete
   Deleted: ConfigMap a, other/b and 6 more
   Deleted: CRD c.example.com
   Hooks: pre-upgrade: Job d, with 1 other object; post-upgrade: Pod e
 Deleted: Secret f`, "\n"))
	want := [][]ID{
		{{Kind: "ConfigMap", Name: "a"}, {Kind: "ConfigMap", Namespace: "other", Name: "b"}, {Kind: "CustomResourceDefinition", Name: "c.example.com"}},
		{{Kind: "Job", Name: "d"}, {Kind: "Pod", Name: "e"}},
	}
	if diff := cmp.Diff(want, [][]ID{got.deleted, got.hooks}); diff != "" || !got.countsDeleted {
		t.Errorf("further objects are deleted: %t\n%s", got.countsDeleted, diff)
	}
}

func TestOverlap(t *testing.T) {
	for name, c := range map[string]struct {
		shown, named string
		want         bool
	}{
		"the same field":            {".a.b", ".a.b", true},
		"a field inside":            {".a", ".a.b", true},
		"a longer name":             {".a.b", ".a.bc", false},
		"an item by name":           {".env[A].value", `.env[name="A"]`, true},
		"another item":              {".env[A].value", `.env[name="B"].value`, false},
		"an item by other keys":     {".ports[http].port", `.ports[port=80,protocol="TCP"].port`, true},
		"another field of the item": {".ports[http].port", `.ports[port=80,protocol="TCP"].nodePort`, false},
	} {
		if got := overlap(c.shown, c.named); got != c.want {
			t.Errorf("%s: %t, want %t", name, got, c.want)
		}
	}
}
