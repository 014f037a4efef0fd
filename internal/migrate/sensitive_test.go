package migrate_test

import (
	"regexp"
	"strings"
	"testing"
)

func TestSensitiveVariablesInPlainValues(t *testing.T) {
	const declarations = `
variable "license" { sensitive = true }
variable "token" { sensitive = true }
variable "colour" { sensitive = false }
variable "size" {}
locals {
  outer = { a = local.inner, b = local.outer }
  inner = var.license
}
`
	note := regexp.MustCompile(`helm_release\.web: var\.(\w+) is sensitive, but a component's plan can print it`)
	for name, test := range map[string]struct{ given, want string }{
		"values have it":            {`values = [yamlencode({ a = var.license })]`, "license"},
		"values render it":          {`values = [templatefile("a.tpl", { a = var.token })]`, "token"},
		"set has a part of it":      {`set = [{ name = "a", value = var.license.key }]`, "license"},
		"set_list has two":          {`set_list = [{ name = "a", value = [var.license, var.token] }]`, "license token"},
		"a block has it":            {"set {\nname = \"a\"\nvalue = var.token\n}", "token"},
		"a dynamic block has two":   {"dynamic \"set_list\" {\nfor_each = var.license\ncontent {\nname = \"a\"\nvalue = var.token\n}\n}", "license token"},
		"local values lead to it":   {`values = [yamlencode(local.outer)]`, "license"},
		"it is named once":          {`values = [var.license, local.inner]`, "license"},
		"the user has unmarked one": {`values = [nonsensitive(var.license), nonsensitive(var.token), var.token]`, "token"},
		"others are not sensitive":  {`values = [var.colour, var.size, var.undeclared]`, ""},
		"set_sensitive masks it":    {`set_sensitive = [{ name = "a", value = var.license }]`, ""},
		"so does its block":         {"set_sensitive {\nname = \"a\"\nvalue = var.license\n}", ""},
		"a password is not a value": {`repository_password = var.token`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			release := "resource \"helm_release\" \"web\" {\nname = \"web\"\nchart = \"./app\"\n" + test.given + "\n}\n"
			after, notes := convert(t, files{"main.tf": declarations + release})
			var named []string
			for _, match := range note.FindAllStringSubmatch(notes, -1) {
				named = append(named, match[1])
			}
			if strings.Contains(notes, "marks its whole document") != (test.want != "" && strings.HasPrefix(test.given, "values")) {
				t.Errorf("only a document in values hides other values, but the notes are:\n%s", notes)
			}
			if strings.Join(named, " ") != test.want || !strings.Contains(after["main.tf"], `resource "component"`) {
				t.Errorf("want a component, and notes for %q, got:\n%s%s", test.want, after["main.tf"], notes)
			}
		})
	}
}
