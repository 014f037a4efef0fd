package acceptance

import (
	"strings"
	"testing"
)

// The warning comes with a change of the values or the chart, and with no other plan. It names each key for one apply.
func TestAccComponentUnusedValues(t *testing.T) {
	s := newStory(t, "unused")
	s.files(minimalChart + `
-- chart/values.yaml --
{colour: red, size: 1}
-- chart/templates/a.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "{{ .Values.colour }} {{ .Values.size }}"}}
`)
	expectSilence := func(said string) {
		t.Helper()
		s.expectOmits(said, "no effect")
	}
	const secret = `sensitive_values = yamlencode({ hiddenKey = "hidden-value" })`
	s.chart(`values = { size = 2 }`, secret)
	expectSilence(s.apply())

	// No object changes.
	s.chart(`values = { size = 2, color = "a-value" }`, secret)
	said := warnings(s.apply())
	s.expectSays(said, "1 value of component NAMESPACE/web has no effect", "color   did you mean colour?", `resource "component" "web"`)
	if warning, _, _ := strings.Cut(said, "skip_checks"); strings.Contains(warning, "a-value") || strings.Contains(warning, "hidden") {
		t.Errorf("the warning prints a value or a secret key:\n%s", said)
	}
	expectSilence(s.terraform(nothingToDo, "plan", "-no-color", "-detailed-exitcode"))

	// Later changes only name new mistakes, and propose no key that is set.
	s.chart(`values = { size = 3, color = "a-value" }`, secret)
	expectSilence(s.apply())
	s.chart(`values = { size = 3, color = "a-value", sise = 4 }`, secret)
	again := warnings(s.plan())
	s.expectSays(again, "1 value of component NAMESPACE/web has no effect", "sise")
	s.expectOmits(again, "color", "did you mean")

	// An edit of the misspelt key is meant to have an effect.
	s.chart(`values = { size = 3, color = "blue" }`, secret)
	s.expectSays(warnings(s.plan()), "color   did you mean colour?")
	s.chart(`values = { size = 3, color = "a-value" }`, secret)

	// The next version of the chart moves a key.
	s.file("chart/values.yaml", "{colour: red, disk: {size: 1}}")
	s.replace("chart/templates/a.yaml", ".Values.size", ".Values.disk.size")
	s.expectSays(s.plan(), "1 value of component NAMESPACE/web has no effect", "size   did you mean disk.size?")

	check := strings.Fields(s.quoted(said, `\S+\s+to\s+skip_checks`))[0]
	s.option("skip_checks = [" + check + "]")
	expectSilence(s.plan())
}

func TestAccValuesWithoutTemplates(t *testing.T) {
	s := newStory(t, "untemplated")
	s.file("manifests/a.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: "${HOST}"}}`)
	s.component(`values = { HOST = "a-value" }`, `sensitive_values = yamlencode({ hiddenKey = "hidden-value" })`)
	said := warnings(s.plan())
	s.expectSays(said, "The values of component NAMESPACE/web have no effect", "HOST", "(secret values)", "use substitute")
	s.expectOmits(said, "a-value", "hidden")

	s.replace("manifests/a.yaml", "${HOST}", "{{ .HOST }}")
	s.expectOmits(s.plan(), "no effect")
}

func TestAccAFailedPlanNamesTheMisspeltKey(t *testing.T) {
	s := newStory(t, "misspelt")
	s.files(minimalChart + `
-- chart/values.yaml --
{colour: red}
-- chart/templates/a.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, immutable: true, data: {a: "{{ .Values.colour }}"}}
`)
	const secret = `sensitive_values = yamlencode({ hiddenKey = "hidden-value" })`
	s.chart(`values = { colour = "blue" }`, secret)
	s.apply()

	s.chart(`values = { color = "blue" }`, secret)
	said := s.refused()
	s.expectSays(said, "immutable", "color   did you mean colour?")
	s.expectOmits(said, "hiddenKey")

	// The failed plan has not counted the key as reported.
	s.chart(`values = { color = "blue", colour = "blue" }`, secret)
	s.expectSays(s.plan(), "1 value of component NAMESPACE/web has no effect")
}
