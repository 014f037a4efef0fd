package migrate_test

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// An argumentCase has the arguments of a release, separated by semicolons. The result must contain want,
// and the notes must contain note. Without want, the release must stay.
type argumentCase struct{ given, want, note string }

// rest is what the result contains if the arguments of a case are dropped.
const rest = `name = "web" namespace = "shop" source = { helm_chart = { name = "app" } } }`

var argumentCases = []argumentCase{
	{`name = var.name`, `name = var.name`, ""},
	{`namespace = "${var.team}-shop"`, `namespace = "${var.team}-shop"`, ""},
	{`namespace = var.required`, `namespace = var.required }`, ""},
	{`namespace = var.certain`, `namespace = var.certain }`, ""},
	{`namespace = var.optional["a"]`, `namespace = var.optional["a"] }`, ""},
	{`namespace = each.value.namespace`, `namespace = each.value.namespace }`, ""},
	{`namespace = local.loop`, `namespace = local.loop }`, ""},
	{`namespace = try(var.a.b, "shop")`, `namespace = try(var.a.b, "shop") }`, ""},
	{`namespace = lookup(var.optional, "a", "shop")`, `namespace = lookup(var.optional, "a", "shop") }`, ""},
	{`namespace = coalesce(var.optional, "shop")`, `namespace = coalesce(var.optional, "shop") }`, ""},
	{`namespace = var.optional == null ? "shop" : var.optional`, `namespace = var.optional == null ? "shop" : var.optional }`, ""},
	{`namespace = var.optional`, `namespace = coalesce(var.optional, "default")`, ""},
	{`namespace = ("${var.optional}")`, `namespace = coalesce(("${var.optional}"), "default")`, ""},
	{`namespace = local.optional`, `namespace = coalesce(local.optional, "default")`, ""},
	{`namespace = try(var.a.b, null)`, `namespace = coalesce(try(var.a.b, null), "default")`, ""},
	{`namespace = lookup(var.a, "b", null)`, `namespace = coalesce(lookup(var.a, "b", null), "default")`, ""},
	{`namespace = var.a ? "shop" : null`, `namespace = coalesce(var.a ? "shop" : null, "default")`, ""},
	{`namespace = local.namespace`, `namespace = local.namespace`, ""},
	{`namespace = kubernetes_namespace.a.metadata[0].name`, `namespace = kubernetes_namespace.a.metadata[0].name`, ""},
	{`namespace = null`, `namespace = "default"`, ""},
	{`namespace = ""`, `namespace = "default"`, ""},
	{"namespace = <<-X\n  ${var.a}\nX", "namespace = <<-X ${var.a} X }", ""},

	{`chart = "./app"`, `helm_chart = { name = "./app" }`, ""},
	{`repository = var.url; version = "1.2.3-x"`, `name = "app" repository = var.url version = "1.2.3-x" }`, ""},
	{`repository = "OCI://example.com"`, `repository = "OCI://example.com"`, ""},
	{`repository = "s3://${var.bucket}/charts"`, `repository = "s3://${var.bucket}/charts"`, ""},
	{`repository = "s3://bucket"; repository_username = var.user`, `repository_username = var.user`, "To keep using your cloud login"},
	{`repository = "s3://bucket"; repository_username = null`, `repository = "s3://bucket"`, ""},
	{`chart = "gs://bucket/app.tgz"`, `name = "gs://bucket/app.tgz"`, ""},
	{`repository = "cm://${var.host}/charts"`, "", "cm:// needs a Helm plugin"},
	{`version = "~1.2"`, `version = "~1.2" }`, "version is a range"},
	{`version = "1.2"`, `version = "1.2" }`, "version is a range"},
	{`skip_crds = var.skip`, `} } skip_crds = var.skip`, ""},
	{`devel = false`, rest, ""},
	{`devel = true; version = "1.0.0-rc.1"`, `version = "1.0.0-rc.1" } } }`, ""},
	{`devel = true`, "", "devel can select a prerelease"},
	{`devel = var.devel; version = var.version`, `!coalesce(var.devel, false) error_message = "devel can select a prerelease`, ""},
	{`verify = false; keyring = "keys.gpg"`, rest, ""},
	{`verify = true; keyring = "keys.gpg"`, "", "stays: verify reads a binary keyring"},
	{`verify = var.verify`, `"app" } } lifecycle { precondition { condition = !coalesce(var.verify, false) error_message = "verify reads`, ""},
	{`verify = var.a`, `armored keys. This module no longer supports verify, so leave it unset." }`, ""},
	{`verify = var.a || var.b`, `condition = !coalesce(var.a || var.b, false)`, ""},
	{`verify = local.loop`, `condition = !coalesce(local.loop, false)`, ""},
	{`verify = tobool("true")`, "", "stays: verify reads a binary keyring"},
	{`verify = var.a; lifecycle {}`, `"app" } } lifecycle { precondition {`, ""},
	{`verify = var.a; lifecycle { prevent_destroy = true }`, `"app" } } lifecycle { prevent_destroy = true precondition {`, ""},
	{`lifecycle { ignore_changes = [keyring] }; verify = var.a`, `"app" } } lifecycle { precondition {`, ""},
	{`verify = var.a; lifecycle { ignore_changes = [version] }`, `ignore_changes = [source.helm_chart.version] precondition {`, ""},
	{`dependency_update = true`, `dependency_update = true`, ""},
	{`pass_credentials = true`, `pass_credentials = true`, ""},
	{`repository_username = "me"; repository_password = var.p`, `repository_username = "me" repository_password = var.p`, ""},
	{`repository_ca_file = "a"; repository_cert_file = "b"; repository_key_file = "c"`,
		`repository_ca_file = "a" repository_cert_file = "b" repository_key_file = "c"`, ""},

	{`values = [file("a"), ""]`, `values = [file("a"), ""]`, ""},
	{`set = var.a; set_list = var.b; set_sensitive = var.c`, `set = var.a set_list = var.b set_sensitive = var.c`, ""},
	{`set { name = "a" }; set { name = "a" }`, `set = [ { name = "a" }, { name = "a" }, ]`, ""},
	{`set {; name = "a[0]"; value = 1; }; set {; name = "a[1]"; value = 2; }`, `{ name = "a[1]" value = 2 }, ]`, ""},
	{`set {; name = "a"; value = 1; }; set {; name = "a"; value = 2; }`, "", "both set a"},
	{`set {; name = "a.b"; value = 1; }; set {; name = "a"; value = "null"; }`, "", "both set a"},
	{`set_list {; name = "a"; value = [1]; }; set_list {; name = "a"; value = [2]; }`, `value = [1] }, { name = "a" value = [2]`, ""},
	{`set { name = "a" }; set { name = var.b }`, `{ name = var.b }`, "the last one now wins"},
	{`set { name = "a.b" }; set { name = "a.${var.b}" }`, `{ name = "a.${var.b}" }`, "the last one now wins"},
	{`set { name = "a.b[${var.b}]" }; set { name = "a" }`, `{ name = "a" }`, "the last one now wins"},
	{`set { name = "a" }; set { name = "ab.${var.b}" }`, `{ name = "ab.${var.b}" }`, ""},
	{`set { name = "a" }; dynamic "set" {; for_each = var.a; content { name = "a" }; }`, `set = concat(`, "the plan changes no value"},
	{`set { name = "a" }; dynamic "set" {; for_each = var.a; content { name = "b" }; }`, `set = concat(`, ""},
	{`set = []; set { name = "a" }`, "", "both an argument and a block"},
	{`dynamic "set" { for_each = [] }`, "", "needs for_each and one content block"},
	{`dynamic "set" {; for_each = var.a; content { name = set["key"] }; }`, `set = [for set_key, set in var.a : { name = set_key }]`, ""},
	{`dynamic "set" {; for_each = var.a; content { name = lookup(set, "key") }; }`, `lookup(({ key = set_key, value = set }), "key")`, ""},
	{`dynamic "set" {; for_each = var.a; content { name = [for set in set.value : set.key][0] }; }`,
		`set = [for set in var.a : { name = [for set in set : set.key][0] }]`, ""},
	{`set_wo = [{ name = "a", value = var.a }]; set_wo_revision = 1`, "", "values_wo takes them as they are"},
	{`set_wo = []; set_wo_revision = 1`, rest, ""},
	{`reuse_values = false`, rest, ""},
	{`reuse_values = true; reset_values = true`, rest, ""},
	{`reuse_values = true`, "", "values that the configuration lacks"},
	{`reuse_values = try(; var.a.reuse, # 1. rare; false)`, `condition = !coalesce(try( var.a.reuse, # 1. rare false), false)`, ""},
	{`postrender = null`, rest, ""},
	{`postrender = { binary_path = var.a }`, "", "stays: postrender runs a program"},
	{`postrender = var.a`, `condition = var.a == null error_message = "postrender runs a program`, ""},
	{`postrender = var.a ? var.b : null`, `condition = (var.a ? var.b : null) == null`, ""},
	{`postrender = var.a ? { binary_path = "${path.module}/x" } : null`, "", "stays: postrender runs a program"},
	{`postrender { binary_path = "x" }`, "", "stays: postrender runs a program"},
	{`postrender { binary_path = "" }`, rest, ""},
	{`postrender {; binary_path = try(var.a.b, "") # 1. rare; args = ["c"]; }`, `condition = try(var.a.b, "") == ""`, ""},
	{`postrender { binary_path = local_file.a.filename }`, "", "stays: postrender runs a program"},
	{`dynamic "postrender" {; for_each = var.a; content {}; }`, `"app" } } lifecycle { precondition { condition = length(var.a) == 0`, ""},
	{`dynamic "postrender" {; for_each = [var.a]; content {}; }`, "", "postrender runs a program"},
	{`dynamic "postrender" {; for_each = var.a; content { binary_path = "x" }; }`, "", "stays: postrender runs a program"},

	{`wait = true`, `wait = "Ready"`, ""},
	{`wait = false`, `wait = "Applied"`, ""},
	{`wait = "false"`, `wait = "Applied"`, ""},
	{`wait = null`, `wait = "Ready"`, ""},
	{"wait = <<X\n${var.a}\nX", `wait = (<<X ${var.a} X ) ? "Ready" : "Applied"`, ""},
	{`wait = var.wait`, `wait = var.wait ? "Ready" : "Applied"`, ""},
	{`wait = var.a ? false : null`, `wait = coalesce(var.a ? false : null, true) ? "Ready" : "Applied"`, ""},
	{`wait = var.optional`, `wait = coalesce(var.optional, true) ? "Ready" : "Applied"`, ""},
	{`wait = var.a ? true : false`, `wait = (var.a ? true : false) ? "Ready" : "Applied"`, ""},
	{`wait = false; atomic = true`, `wait = "Ready" on_not_ready = "rollback"`, ""},
	{`wait = false; atomic = var.certain`, `wait = var.certain ? "Ready" : "Applied" on_not_ready = var.certain ? "rollback" : "error"`, ""},
	{`wait = !var.a; atomic = var.optional`, `wait = !var.a || coalesce(var.optional, false) ? "Ready" : "Applied"`, ""},
	{`atomic = false`, `on_not_ready = "error"`, ""},
	{`timeout = 600`, `ready_timeout = "10m"`, ""},
	{`timeout = "90"`, `ready_timeout = "90s"`, ""},
	{`timeout = 20 * 60`, `ready_timeout = "20m"`, ""},
	{`timeout = var.seconds`, `ready_timeout = "${var.seconds}s"`, ""},
	{`timeout = var.a ? 60 : 90`, `ready_timeout = "${var.a ? 60 : 90}s"`, ""},
	{`timeout = var.optional`, `ready_timeout = "${coalesce(var.optional, 300)}s"`, ""},
	{`timeout = var.minutes * 60`, `ready_timeout = "${var.minutes * 60}s"`, ""},
	{`timeout = 0`, rest, ""},
	{`timeout = 1.5`, "", "whole number"},
	{`timeouts = { create = "1h", "delete" : var.a }`, `timeouts { create = "1h" delete = var.a }`, ""},
	{`timeouts = { read = "1m" }`, rest, ""},
	{`timeouts = var.a`, `timeouts { create = try(var.a.create, null) update = try(var.a.update, null) delete`, ""},
	{`take_ownership = true`, `adoption_policy = "Always"`, ""},
	{`take_ownership = var.a`, `adoption_policy = var.a ? "Always" : "IfUnowned"`, ""},
	{`disable_webhooks = var.a`, `skip_hooks = var.a`, ""},

	{`cleanup_on_fail = true`, rest, ""},
	{`create_namespace = true`, rest, ""},
	{`description = "a"`, rest, ""},
	{`description = aws_s3_bucket.a.id`, rest, "add that to depends_on"},
	{`disable_crd_hooks = true`, rest, ""},
	{`disable_openapi_validation = true`, rest, ""},
	{`force_update = true`, rest, "force_update is dropped"},
	{`force_update = false`, rest, ""},
	{`lint = true`, rest, ""},
	{`max_history = 3`, rest, ""},
	{`recreate_pods = var.a`, rest, "recreate_pods is dropped"},
	{`render_subchart_notes = false`, rest, ""},
	{`replace = true`, rest, ""},
	{`upgrade_install = true`, rest, "add an import block"},
	{`upgrade_install = var.a`, rest, "upgrade_install is dropped"},
	{`upgrade_install = false`, rest, ""},
	{`wait_for_jobs = true`, rest, ""},
	{`colour = "red"`, "", "colour is not an argument"},
	{`set_string { name = "a" }`, "", "set_string is not a block"},

	{`provider = other`, "", "neither helm nor helm.ALIAS"},
	{`provider = helm.all[each.key]`, "", "neither helm nor helm.ALIAS"},
	{`lifecycle { ignore_changes = [namespace, "version", name] }`, `ignore_changes = [namespace, source.helm_chart.version, name]`, ""},
	{`lifecycle { ignore_changes = [metadata[0].values, version] }`, `ignore_changes = [source.helm_chart.version]`, ""},
	{`lifecycle { ignore_changes = [repository_password] }`, rest, "into a registry block"},
	{`lifecycle { ignore_changes = [keyring] }`, rest, ""},
	{`lifecycle { ignore_changes = [] }`, rest, ""},
	{`lifecycle {; ignore_changes = [; keyring, # 1. a path; ]; } # 2. the end`, `"app" } } # 1. a path # 2. the end }`, ""},
	{`lifecycle {; ignore_changes = [keyring]; prevent_destroy = true; }`, `lifecycle { prevent_destroy = true }`, ""},
	{`lifecycle { ignore_changes = all }`, "", `reconcile_policy = "Once"`},
	{`lifecycle { ignore_changes = [set] }`, "", "ignore_changes names set"},
	{`lifecycle { ignore_changes = [values[0]] }`, "", "ignore_changes names values[0]"},
	{`lifecycle { ignore_changes = [values] }`, `ignore_changes = [values]`, ""},
	{`lifecycle {; ignore_changes = ["values"]; postcondition { condition = self.values != [] }; }`, "", "would have placeholders"},
	{`lifecycle {; postcondition { condition = self.metadata[0].version != "" }; }`, `condition = self.artifact.revision != ""`, ""},
	{`provisioner "local-exec" { command = "echo ${self.id}" }`, `command = "echo ${self.name}"`, ""},
	{`provisioner "local-exec" { command = self.manifest }`, "", "uses manifest"},
}

const surroundings = `
variable "required" {}
variable "certain" { default = "1" }
variable "optional" { default = null }
locals {
  namespace = "shop"
  optional  = var.optional
  loop      = local.loop
}
provider "helm" {}
`

func releaseWith(given string) string {
	lines := strings.Split(given, "; ")
	for _, required := range []string{`chart = "app"`, `namespace = "shop"`, `name = "web"`} {
		if name, _, _ := strings.Cut(required, `"`); !strings.HasPrefix(given, name) {
			lines = slices.Insert(lines, 0, required)
		}
	}
	return "resource \"helm_release\" \"web\" {\n" + strings.Join(lines, "\n") + "\n}\n"
}

func TestArguments(t *testing.T) {
	for _, c := range argumentCases {
		t.Run(c.given, func(t *testing.T) { expect(t, surroundings+releaseWith(c.given), c.want, c.note) })
	}
}

// referenceCases have the value of an output. The release "many" has for_each.
var referenceCases = []argumentCase{
	{`helm_release.web.id`, `value = component.web.name }`, ""},
	{`"${helm_release.web.namespace}/${helm_release.web["name"]}"`, `"${component.web.namespace}/${component.web.name}"`, ""},
	{`[helm_release.web.chart, helm_release.web.repository]`,
		`[component.web.source.helm_chart.name, try(component.web.source.helm_chart.repository, null)]`, ""},
	{`helm_release.web.version`, `value = component.web.artifact.revision }`, ""},
	{`helm_release.web.values[0]`, `value = component.web.values[0] }`, ""},
	{`helm_release.web.status`, `(contains(["Ready", "Applied"], component.web.status) ? "deployed" : lower(component.web.status))`,
		""},
	{`helm_release.web.metadata.name`, `value = component.web.name }`, ""},
	{`helm_release.web.metadata[0].namespace`, `value = component.web.namespace }`, ""},
	{`helm_release.web.metadata.0.revision`, `value = component.web.revision }`, ""},
	{`helm_release.web.metadata["version"]`, `value = component.web.artifact.revision }`, ""},
	{`helm_release.web.metadata.app_version`, `component.web.app_version == null ? "" : component.web.app_version`, ""},
	{`helm_release.web.metadata.notes`, `nonsensitive(component.web.chart_notes == null ? "" : component.web.chart_notes)`, "notes can change"},
	{`helm_release.web.metadata.chart`,
		`trimsuffix(basename(component.web.source.helm_chart.name), "-${component.web.artifact.revision}.tgz")`,
		"not the one in Chart.yaml"},
	{`helm_release.many["a"].metadata.chart`, `value = component.many["a"].source.helm_chart.name }`, ""},
	{`helm_release.many.a.id`, `value = component.many.a.name }`, ""},
	{`helm_release.many[helm_release.web.id].id`, `value = component.many[component.web.name].name }`, ""},
	{`helm_release.many[helm_release.web.id].metadata.notes`, `nonsensitive(component.many[component.web.name].chart_notes ==`, "notes can change"},
	{`one(helm_release.web[*].metadata[0].revision)`, `one(component.web[*].revision)`, ""},
	{`helm_release.web.*.id[0]`, `value = component.web.*.name[0] }`, ""},
	{`helm_release.web[*].metadata.notes`, `[for release in component.web[*] : nonsensitive(release.chart_notes ==`, "notes can change"},
	{`length(helm_release.many)`, `length(component.many)`, ""},
	{`{ for k, r in helm_release.many : k => r.version if r.id != "" }`,
		`{ for k, r in component.many : k => r.artifact.revision if r.name != "" }`, ""},
	{`["helm_release.web.id", var.helm_release.web, helm_release.webs.id]`,
		`["helm_release.web.id", var.helm_release.web, helm_release.webs.id]`, ""},

	{`helm_release.web`, `value = component.web }`, "It lacks chart, repository, version, metadata"},
	{`[helm_release.many["a"], { all = helm_release.many }]`, `[component.many["a"], { all = component.many }]`, "its id and status differ"},
	{`try(helm_release.web, null)`, `try(component.web, null)`, "This output now gets the component"},
	{`one(helm_release.web[*]).name`, `one(component.web[*]).name`, ""},
	{`[for component in helm_release.many : component.id]`, `[for component in component.many : component.name]`, ""},
	{`helm_release.web.metadata[0]`, `value = { name = component.web.name namespace =`, "loses values, first_deployed and last_deployed"},
	{`one(helm_release.web[*].metadata[0]).name`, `one([for release in component.web[*] : { name = release.name`, "loses values"},
	{`try(helm_release.web.metadata[0], null).name`, `try({ name = component.web.name`, "loses values"},
	{`{ for k, r in helm_release.many : k => r.metadata.0 }`, `k => { name = r.name`, "loses values"},

	{`jsonencode([helm_release.web])`, "", "the whole resource"},
	{`try(one(helm_release.web[*]).version, "")`, "", "reads version"},
	{`[for component in var.a : try(helm_release.many[component].name, "")]`, "", "Rename that variable"},
	{`var.a ? helm_release.web : null`, "", "the whole resource"},
	{`helm_release.web[var.a]`, "", "the whole resource"},
	{`helm_release.web.metadata[var.a]`, "", "all of metadata"},
	{`lookup(helm_release.web.metadata[0], "values", "")`, "", "all of metadata"},
	{`try(one(helm_release.web[*].metadata[0]).values, "")`, "", "reads values"},
	{`values(helm_release.many)[*].name`, "", "the whole resource"},
	{`[for r in helm_release.many : r]`, "", "the whole resource"},
	{`helm_release.web.metadata`, `value = { name = component.web.name`, "If you use 2.x, put that object into a list"},
	{`helm_release.web.*.metadata[0].name`, `: release.chart_notes) }][0].name`, "loses values"},
	{`try(one(helm_release.web[*].metadata)[0].name, "")`, "", "all of metadata"},
	{`helm_release.web.metadata.values`, "", "the merged values"},
	{`helm_release.web.metadata.first_deployed`, "", "uses metadata.first_deployed"},
	{`helm_release.web.metadata.last_deployed`, "", "uses metadata.last_deployed"},
	{`helm_release.web.manifest`, "", "uses manifest"},
	{`helm_release.web.resources`, "", "uses resources"},
	{`helm_release.web.timeout`, "", "uses timeout"},
}

func TestReferences(t *testing.T) {
	many := strings.Replace(releaseWith(`for_each = var.a; repository = "https://example.com"`), `"web" {`, `"many" {`, 1)
	reference := regexp.MustCompile(`([^".])(helm_release\.(web|many)\b)`)
	for _, c := range referenceCases {
		t.Run(c.given, func(t *testing.T) {
			text := surroundings + "output \"a\" {\n  value = " + c.given + "\n}\n"
			if strings.Contains(c.given, "helm_release.web") {
				text += releaseWith("")
			}
			if strings.Contains(c.given, "helm_release.many") {
				text += many
			}
			expect(t, text, c.want, c.note)
			expect(t, reference.ReplaceAllString(text, "${1}resource.$2"), c.want, c.note)
		})
	}
}

func TestOnlyReleasesLoseThePrefixResource(t *testing.T) {
	text := surroundings + releaseWith("") + lines(`resource "a" "b" { depends_on = [resource.helm_release.web, resource.a.web] }`)
	expect(t, text, `depends_on = [component.web, resource.a.web]`, "")
}

func TestTheChartOfABucketKeepsItsName(t *testing.T) {
	for _, repository := range []string{"s3://team/charts", "gs://team/charts"} {
		text := surroundings + releaseWith(`repository = "`+repository+`"`) + "output \"a\" {\n  value = helm_release.web.metadata.chart\n}\n"
		expect(t, text, `value = component.web.source.helm_chart.name }`, "")
	}
}

func TestOptionsOfTheProvider(t *testing.T) {
	for _, c := range []argumentCase{
		{"debug = true\nqps = 5\nhelm_driver = \"secret\"\nexperiments {}", `provider "component" {}`, ""},
		{`registry_config_path = "a"`, `provider "component" {}`, "set the environment variable HELM_REGISTRY_CONFIG"},
		{`repository_config_path = "a"`, `provider "component" {}`, "set the environment variable HELM_REPOSITORY_CONFIG"},
		{"", `provider "component" {}`, ""},
		{`registries = var.a`, `dynamic "registry" { for_each = var.a content`, ""},
	} {
		t.Run(c.given, func(t *testing.T) { expect(t, releaseWith("")+"provider \"helm\" {\n"+c.given+"\n}\n", c.want, c.note) })
	}
}

func TestReasonsOutsideTheBlock(t *testing.T) {
	for beside, reason := range map[string]string{
		`resource "component" "web" {}`:                                                      "component.web already exists",
		`import { to = helm_release.web[each.key] }`:                                         "An import block names it",
		`import { to = resource.helm_release.web }`:                                          "An import block names it",
		`locals { a = helm_release.web.status }`:                                             "uses status, whose value could change",
		"resource \"a\" \"b\" {\nlifecycle { replace_triggered_by = [helm_release.web] }\n}": "the takeover could replace that resource",
		`provider "helm" { helm_driver = "configmap" }`:                                      "only finds releases in Secrets",
		`provider "helm" { helm_driver = var.driver }`:                                       "only finds releases in Secrets",
		`provider "helm" { tiller_image = "a" }`:                                             "sets tiller_image",
		"provider \"helm\" {}\nprovider \"helm\" {}":                                         "Several blocks configure its provider",
		"terraform {\nrequired_providers { component = { source = \"a/b\" } }\n}":            "a provider other than kubewave/component",
		releaseWith(""): "Several blocks define it",
	} {
		t.Run(reason, func(t *testing.T) { expect(t, releaseWith("")+beside+"\n", "", reason) })
	}
	expect(t, `resource "helm_release" "web" { name = "web" }`, "", "chart is missing")
}

// expect converts one file. Without want, the file must stay as it is. Without note, there must be none.
func expect(t *testing.T, text, want, note string) {
	t.Helper()
	after, notes := convert(t, files{"main.tf": text})
	got := strings.Join(strings.Fields(after["main.tf"]), " ")
	if want == "" && (after["main.tf"] != text || !strings.Contains(notes, " stays: ")) {
		t.Errorf("the release does not stay:\n%s\n%s", after["main.tf"], notes)
	}
	if want != "" && (!strings.Contains(got, want) || strings.Contains(notes, " stays: ")) {
		t.Errorf("the result lacks %s:\n%s\n%s", want, after["main.tf"], notes)
	}
	if !strings.Contains(notes, note) || note == "" && notes != "" {
		t.Errorf("want the note %q, got:\n%s", note, notes)
	}
}

func TestEachRowOfTheGuideHasACase(t *testing.T) {
	guide, err := os.ReadFile("../../templates/guides/from-helm-release.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(guide), "## All arguments")
	table, _, _ = strings.Cut(table, "\n## ")
	var listed []string
	for _, row := range regexp.MustCompile(`(?m)^\| ([^|]+) \|`).FindAllStringSubmatch(table, -1) {
		for _, name := range regexp.MustCompile("`(?:metadata)?\\.?(\\w+)`").FindAllStringSubmatch(row[1], -1) {
			listed = append(listed, name[1])
		}
	}
	if len(listed) < 40 {
		t.Fatalf("the table of the guide names only %v", listed)
	}
	for _, name := range listed {
		uses := regexp.MustCompile(`(^|; )` + name + ` [={]|\.` + name + `$`)
		if name != "helm_release" &&
			!slices.ContainsFunc(slices.Concat(argumentCases, referenceCases), func(c argumentCase) bool {
				return uses.MatchString(strings.NewReplacer(`["`, ".", `"]`, "").Replace(c.given))
			}) {
			t.Errorf("no case has %s", name)
		}
	}
}
