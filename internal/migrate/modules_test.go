package migrate_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// lines returns code whose lines are separated by semicolons.
func lines(code string) string { return strings.ReplaceAll(code, "; ", "\n") + "\n" }

// expectVerdict converts files with one release, which must stay for a reason. Without one, it must be converted.
func expectVerdict(t *testing.T, given files, reason string) {
	t.Helper()
	after, notes := convert(t, given)
	if stays := cmp.Equal(given, after); stays != (reason != "") || !strings.Contains(notes, reason) {
		t.Errorf("the release stays: %t. Want the reason %q, got:\n%s", stays, reason, notes)
	}
}

func TestOptionThatIsOnKeepsTheRelease(t *testing.T) {
	const (
		byDefault = "is on by default"
		byCall    = "main.tf:1: helm_release.web stays: This call turns"
		plain     = `postrender { binary_path = var.a }`
		dynamic   = `dynamic "postrender" {; for_each = length(var.a) > 0 ? [var.a] : []; content { binary_path = postrender.value.path }; }`
	)
	for _, c := range []struct{ option, variable, passed, reason string }{
		{`reuse_values = var.a`, `default = true`, "", byDefault},
		{`reuse_values = var.a`, `default = "true"`, "", byDefault},
		{`reuse_values = var.a`, `default = null`, "", ""},
		{`verify = !local.a`, `default = false`, "", byDefault},
		{`verify = !local.a`, `default = true`, "", ""},
		{`verify = try(var.a.verify, true)`, "", "", byDefault},
		{`verify = lookup(var.a, "verify", true)`, "", "", byDefault},
		{`verify = coalesce(var.a, true)`, `default = null`, "", byDefault},
		{`verify = merge({ verify = true }, var.a).verify`, `default = {}`, "", byDefault},
		{`verify = var.a.verify`, `type = object({ verify = optional(bool, true) })`, "", byDefault},
		{`verify = var.a.verify`, `type = object({ verify = optional(bool, false) })`, "", ""},
		{`devel = var.a`, `default = false`, `a = true`, byCall},
		{`devel = var.a`, `default = false`, `a = var.on`, byCall},
		{`devel = var.a`, `default = false`, `a = data.b.c.d`, ""},
		{`verify = lookup(var.a, "verify", false)`, "", `a = { name = b.c.id, verify = true }`, byCall},
		{`verify = lookup(var.a, "verify", false)`, "", `a = { name = b.c.id }`, ""},
		{`postrender = var.a`, `default = null`, `a = { binary_path = "${path.module}/run" }`, byCall},
		{`postrender = var.a == null ? null : { binary_path = var.a }`, `default = null`, "", ""},
		{`set_wo = var.a`, `default = null`, "", ""},
		{`set_wo = var.a`, `default = null`, `a = [{ name = "a", value = file("a") }]`, byCall},
		{`dynamic "postrender" { for_each = try([var.a.postrender], []) }`, `default = {}`, "", ""},
		{plain, `default = ""`, "", ""},
		{plain, `default = ""`, `a = "${path.module}/run"`, byCall},
		{plain, `default = "run"`, "", "runs a program"},
		{plain, "", "", "runs a program"},
		{`postrender { binary_path = lookup(var.a, "filter", "") }`, `default = {}`, `a = { filter = "run" }`, byCall},
		{`postrender { binary_path = var.a ? "${path.module}/run" : "" }`, `default = false`, "", "runs a program"},
		{dynamic, `default = {}`, "", ""},
		{dynamic, `default = {}`, `a = { path = "run" }`, byCall},
	} {
		t.Run(c.option+" "+c.variable+" "+c.passed, func(t *testing.T) {
			expectVerdict(t, files{
				"main.tf":     lines(`module "app" {; source = "./app"; ` + c.passed + `; }; variable "on" { default = true }`),
				"app/main.tf": lines(`locals { a = var.a }; variable "a" { `+c.variable+` }`) + releaseWith(c.option),
			}, c.reason)
		})
	}
}

func TestCallersReadTheSameValues(t *testing.T) {
	const whole, metadata = "helm_release.web", "var.a ? helm_release.web.metadata : null"
	for _, c := range []struct{ output, call, read, reason string }{
		{whole, "", `module.app.out.name`, ""},
		{whole, "", `[module.app.other.id, module.other.out.id]`, ""},
		{whole, "", `module.app.out != null`, ""},
		{whole, "", `module.app.out.id`, "reads id"},
		{whole, "", `try(module.app.out.metadata.version, "none")`, "reads metadata"},
		{whole, "", `try(module.app.out, null).status`, "reads status"},
		{whole, "", `lookup(module.app.out, "chart", "")`, "the whole resource"},
		{whole, "", `module.app.out[var.a]`, "the whole resource"},
		{whole, "", `module.app.out`, "the whole resource"},
		{whole, "", `jsonencode(module.app)`, "the whole resource"},
		{whole, "", `length(module.app.out)`, "the whole resource"},
		{whole, "", `[for name, value in module.app.out : name]`, "the whole resource"},
		{whole, "", `local.app.out.namespace`, ""},
		{whole, "", `local.app["out"].version`, "reads version"},
		{whole, "", `module.app[*].out.version`, "reads version"},
		{whole, "count = 1", `one(module.app[*].out).name`, ""},
		{whole, "count = 1", `one(module.app[*].out).version`, "reads version"},
		{whole, "for_each = var.a", `module.app.name.out.id`, "reads id"},
		{whole, "for_each = var.a", `[keys(module.app), values(module.app)[*].out.name]`, ""},
		{whole, "for_each = var.a", `{ for k, m in module.app : k => m.out.name }`, ""},
		{whole, "for_each = var.a", `{ for k, m in module.app : k => m.out }[var.b].id`, "reads id"},
		{"{ name = [helm_release.web], id = 1 }", "", `[module.app.out.id, module.app.out.name[0].name]`, ""},
		{"{ name = [helm_release.web], id = 1 }", "", `module.app.out.name[0].id`, "reads id"},
		{metadata, "", `module.app.out[0].version`, ""},
		{metadata, "", `try(module.app.out[0].values, "")`, "reads values"},
		{metadata, "", `module.app.out[*].notes`, "reads notes"},
		{metadata, "", `jsonencode(module.app.out)`, "all of metadata"},
		{metadata, "", `try(module.app.out[0].namespace, "")`, ""},
		{"try(helm_release.web.metadata, null)", "", `module.app.other`, ""},
		{"try(helm_release.web.metadata, null)", "", `module.app.out[0].namespace`, "could replace resources"},
		{"helm_release.web[*].metadata", "", `module.app.out[0][0].revision`, ""},
	} {
		t.Run(c.output+" "+c.read, func(t *testing.T) {
			expectVerdict(t, files{
				"main.tf": lines(`module "app" {; source = "./app"; ` + c.call + `; }; locals { app = module.app }; ` +
					`resource "a" "b" {; depends_on = [module.app]; input = ` + c.read + `; }`),
				"app/main.tf": lines(`output "out" { value = `+c.output+` }`) + releaseWith(`set { name = "a" }`),
			}, c.reason)
		})
	}
}

func TestValueThatCanDifferReachesNoResourceThroughOutputs(t *testing.T) {
	const deploys = `resource "a" "b" { input = module.app[0].out }`
	for _, c := range []struct{ inner, outer, root, reason string }{
		{"metadata", ".notes", deploys, "reads notes"},
		{"metadata.notes", "", deploys, "could change"},
		{"metadata.version", "", deploys, ""},
		{"status", "", deploys, ""},
		{"metadata.notes", "", `output "a" { value = module.app[0].out }`, ""},
		{"metadata.notes", "", `resource "a" "b" {; input = module.app[0].other; depends_on = [module.app]; }`, ""},
	} {
		t.Run(c.inner+" "+c.root, func(t *testing.T) {
			expectVerdict(t, files{
				"main.tf":         lines(`module "app" {; source = "./app"; count = 1; }; ` + c.root),
				"app/main.tf":     lines(`module "web" { source = "./web" }; output "out" { value = module.web.out` + c.outer + ` }`),
				"app/web/main.tf": lines(`output "out" { value = helm_release.web.`+c.inner+` }`) + releaseWith(""),
			}, c.reason)
		})
	}
}

func TestCalledModulesReadTheSameValues(t *testing.T) {
	for _, c := range []struct{ passed, inside, reason string }{
		{`a = helm_release.web[0]`, `locals { b = var.a.namespace }`, ""},
		{`a = helm_release.web[0]`, `locals { b = try(var.a.metadata.version, "none") }`, "reads metadata"},
		{`a = helm_release.web`, `locals { b = var.a[0].name }`, ""},
		{`a = helm_release.web[*]`, `locals { b = var.a[0].id }`, "reads id"},
		{`a = [helm_release.web]`, `variable "a" { type = list(any) }; resource "b" "c" { depends_on = [var.a] }`, ""},
		{`a = helm_release.web`, `variable "a" { type = list(object({ name = string })) }`, ""},
		{`a = { b = helm_release.web[0] }`, `variable "a" { type = object({ b = optional(object({ chart = string })) }) }`, "reads chart"},
		{`a = helm_release.web`, `variable "a" { type = set(any) }`, "the whole resource"},
		{`a = helm_release.web[0]`, `output "back" { value = var.a }`, "reads status"},
		{`a = helm_release.web`, `module "b" {; source = "example/b/helm"; c = var.a; }`, "The module b is not in this directory"},
		{`a = helm_release.web`, `locals { b = [var.a, local.b] }`, "the whole resource"},
		{`json = helm_release.web`, "", "A JSON file refers to it"},
		{`a = one(helm_release.web)`, `locals { b = var.a.name }`, ""},
		{`a = one(helm_release.web)`, `locals { b = var.a.id }`, "reads id"},
		{`a = try(helm_release.web[0], null)`, `locals { b = var.a.name }`, "could replace resources"},
		{`a = helm_release.web[0].metadata[0]`, "", "all of metadata"},
		{`for_each = { a = helm_release.web }`, "", "the whole resource"},
	} {
		t.Run(c.passed+" "+c.inside, func(t *testing.T) {
			expectVerdict(t, files{
				"main.tf": releaseWith("count = 1") +
					lines(`module "app" {; source = "./app"; `+c.passed+`; }; locals { a = module.app.back.status }`),
				"app/main.tf":      lines(c.inside),
				"app/more.tf.json": `{"locals": {"c": "${var.json[0].id}"}}`,
			}, c.reason)
		})
	}
}

func TestAReleaseInALocalValue(t *testing.T) {
	const (
		one     = `one(helm_release.web)`
		tried   = `try(helm_release.web[0], null)`
		unknown = "could replace resources"
	)
	for _, c := range []struct{ value, reader, want, note string }{
		{one, `resource "a" "b" { input = local.a.name }`, `one(component.web)`, ""},
		{one, `resource "a" "b" { count = local.a == null ? 0 : 1 }`, `one(component.web)`, ""},
		{one, `resource "a" "b" { input = try(local.a.version, "") }`, "", "reads version"},
		{one, `resource "a" "b" { input = local.a }`, "", "the whole resource"},
		{tried, `module "b" { depends_on = [local.a] }`, `try(component.web[0], null)`, ""},
		{tried, `output "b" { value = local.a }`, `try(component.web[0], null)`, "main.tf:2: helm_release.web: This output now gets"},
		{tried, `output "b" { value = local.a.name }`, `try(component.web[0], null)`, "unknown in the plan of the takeover"},
		{tried, `resource "a" "b" { input = local.a.name }`, "", unknown},
		{tried, `resource "a" "b" { count = local.a == null ? 0 : 1 }`, "", unknown},
		{`try(helm_release.web, [])`, `resource "a" "b" { count = length(local.a) }`, "", unknown},
		{`try(helm_release.web, [])`, `resource "a" "b" { input = [for i, r in local.a : i] }`, "", unknown},
		{`try({ r = helm_release.web[0], b = 1 }, null)`, `resource "a" "b" { input = local.a.b }`, "", unknown},
		{`[{ helm_release = helm_release.web[0] }]`, `locals { b = [for resource in local.a : resource.helm_release.id] }`, "", "reads id"},
	} {
		t.Run(c.value+" "+c.reader, func(t *testing.T) {
			expect(t, lines(`locals { a = `+c.value+` }; `+c.reader)+surroundings+releaseWith("count = 1"), c.want, c.note)
		})
	}
}

func TestACallerInJSONKeepsAReleaseThatIsAnOutput(t *testing.T) {
	for output, reason := range map[string]string{"helm_release.web": "A JSON file calls its module", "helm_release.web.name": ""} {
		expectVerdict(t, files{
			"main.tf.json": `{"module": {"app": {"source": "./app"}}, "locals": {"a": "${try(module.app.out.metadata.version, 0)}"}}`,
			"app/main.tf":  releaseWith("") + lines(`output "out" { value = `+output+` }`),
		}, reason)
	}
}

func TestMetadataKeepsItsForm(t *testing.T) {
	const list, object, unclear, both = "value = tolist([{", "value = {", "No file shows the version", "This directory uses both"
	requires := func(entry string) string { return `terraform {; required_providers { helm = ` + entry + ` }; }` }
	for _, c := range []struct{ file, code, want string }{
		{"helm.tf", `provider "helm" {; kubernetes {}; }`, list},
		{"helm.tf", `provider "helm" { kubernetes = {} }`, object},
		{"helm.tf", `provider "helm" { kubernetes = {} }; ` + requires(`"2.17.0"`), both},
		{"helm.tf", requires(`"~> 2.9"`), list},
		{"app/helm.tf", requires(`{ version = ">= 2.9, < 3.0.0" }`), list},
		{"app/helm.tf", requires(`{ version = ">= 3.0" }`), object},
		{"app/helm.tf", requires(`{ version = ">= 2.9, < 3.1" }`), unclear},
		{".terraform.lock.hcl", `provider "registry.terraform.io/hashicorp/helm" { version = "2.17.0" }`, list},
	} {
		t.Run(c.code, func(t *testing.T) {
			after, notes := convert(t, files{
				c.file: lines(c.code), "main.tf": `module "app" { source = "./app" }`,
				"app/main.tf": releaseWith("") + `output "a" { value = helm_release.web.metadata }`,
			})
			if !strings.Contains(after["app/main.tf"]+notes, c.want) || c.want != unclear && strings.Contains(notes, unclear) {
				t.Errorf("the result lacks %s:\n%s\n%s", c.want, after["app/main.tf"], notes)
			}
		})
	}
}

func TestRemoteModulesAreNamed(t *testing.T) {
	installed := func(key, folder string) string {
		return `{"Modules": [{"Key": "", "Dir": "."}, {"Key": "` + key + `", "Dir": ".terraform/modules/` + folder + `"}]}`
	}
	for name, c := range map[string]struct{ list, want string }{
		"a remote module":             {installed("agent", "release"), "prod/main.tf:1: module.agent: This module has a helm_release"},
		"a part of a remote module":   {installed("agent.part", "release"), "prod/main.tf:1: module.agent.module.part: This module has"},
		"the call is in a local one":  {installed("own.dns", "release"), "own/main.tf:1: module.own.module.dns: This module has"},
		"a release in JSON":           {installed("agent", "json"), "module.agent: This module has"},
		"only its example has one":    {installed("agent", "plain"), ""},
		"the module is now a copy":    {installed("own", "release"), ""},
		"the call no longer exists":   {installed("former", "release"), ""},
		"the folder no longer exists": {installed("agent", "missing"), "module.agent: This module cannot be read"},
		"the list is damaged":         {"{", "modules.json:1: module: This file cannot be read"},
	} {
		t.Run(name, func(t *testing.T) {
			given := files{
				"prod/main.tf": lines(`module "agent" { source = "git::https://Hidden-42@example.com/a" }; module "own" { source = "../own" }`),
				"own/main.tf":  `module "dns" { source = "example/dns/helm" }`,

				"prod/.terraform/modules/modules.json":          c.list,
				"prod/.terraform/modules/release/main.tf":       releaseWith(""),
				"prod/.terraform/modules/json/main.tf.json":     `{"resource": {"helm_release": {"web": {}}}}`,
				"prod/.terraform/modules/plain/main.tf":         `# resource "helm_release" "web" {}`,
				"prod/.terraform/modules/plain/example/main.tf": releaseWith(""),
			}
			expectOnlyNote(t, given, c.want)
		})
	}
}

func TestOtherFilesWithTheProviderAreNamed(t *testing.T) {
	for _, c := range []struct{ file, code, want string }{
		{"tests/a.tftest.hcl", `; mock_provider "helm" {}`, "tests/a.tftest.hcl:2: provider: This file mocks"},
		{"a.tofutest.hcl", `provider  helm {}`, "a.tofutest.hcl:1: provider:"},
		{"a.tftest.json", `{; "mock_provider": {; "helm": {}}}`, "a.tftest.json:2: provider:"},
		{"live/root.hcl", `generate "a" {; contents = <<X; provider "helm" {}; X; }`, "live/root.hcl:3: provider:"},
		{"terragrunt.hcl", `contents = "provider \"helm\" {}"`, "terragrunt.hcl:1: provider:"},
		{"terragrunt.hcl", `helm = { source = "hashicorp/helm" }`, "needs kubewave/component"},
		{"terragrunt.hcl", `provider "helmfile" {}`, ""},
		{".terraform.lock.hcl", `provider "registry.terraform.io/hashicorp/helm" {}`, ""},
		{"prod.terraform.lock.hcl", `provider "registry.terraform.io/hashicorp/helm" {}`, ""},
		{".terragrunt-cache/a/terragrunt.hcl", `provider "helm" {}`, ""},
	} {
		t.Run(c.file, func(t *testing.T) { expectOnlyNote(t, files{"main.tf": "", c.file: lines(c.code)}, c.want) })
	}
}

// expectOnlyNote checks that no file changes, and that there is one note. Without want, there must be none.
func expectOnlyNote(t *testing.T, given files, want string) {
	t.Helper()
	after, notes := convert(t, given)
	if diff := cmp.Diff(given, after); diff != "" {
		t.Errorf("files have changed:\n%s", diff)
	}
	if !strings.Contains(notes, want) || strings.Count(notes, "\n") != min(len(want), 1) || strings.Contains(notes, "Hidden-42") {
		t.Errorf("want the note %q, got:\n%s", want, notes)
	}
}

func TestAModuleGetsOnlyTheAliasesThatItLacks(t *testing.T) {
	for declared, want := range map[string]string{
		"[component.us]":               "[component.eu, component.us]",
		"[component.us, component.eu]": "[component.us, component.eu]",
	} {
		after, notes := convert(t, files{
			"main.tf": lines(`provider "helm" { alias = "eu" }; module "app" {; source = "./app"; providers = { helm.eu = helm.eu }; }`),
			"app/main.tf": lines(`terraform {; required_providers {; `+
				`helm = { source = "hashicorp/helm", configuration_aliases = [helm.eu] }; `+
				`component = { source = "kubewave/component", configuration_aliases = `+declared+` }; }; }`) +
				releaseWith("provider = helm.eu"),
		})
		got := after["app/main.tf"]
		if !strings.Contains(got, `resource "component"`) || !strings.Contains(got, "configuration_aliases = "+want) {
			t.Errorf("want a component, and the aliases %s. Got:\n%s\n%s", want, got, notes)
		}
	}
}
