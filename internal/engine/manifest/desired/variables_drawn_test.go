package desired

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// variableField is a field of an object that can have a variable. TEXT stands for its content.
type variableField struct {
	kind, content, pointer string
	// isEncoded and isStoredEncoded say whether the manifest and the object have the text in base64.
	isEncoded, isStoredEncoded bool
}

var variableFields = []variableField{
	{kind: "v1, kind: ConfigMap", content: "data: {a: TEXT}", pointer: "/data/a"},
	{kind: "v1, kind: Secret", content: "stringData: {a: TEXT}", pointer: "/data/a", isStoredEncoded: true},
	{kind: "v1, kind: Secret", content: "data: {a: TEXT}", pointer: "/data/a", isEncoded: true, isStoredEncoded: true},
	{kind: "v1, kind: Pod", content: "spec: {containers: [{name: c, args: [TEXT]}]}", pointer: "/spec/containers/0/args/0"},
	{kind: "example.com/v1, kind: Widget", content: "spec: {a: TEXT}", pointer: "/spec/a"},
}

// variableExpressions say what a shell makes of the value of V. EMPTY is defined, and empty.
var variableExpressions = []struct {
	text   string
	result func(value string) string
}{
	{"${V}", func(v string) string { return v }},
	{"${V:-other}", func(v string) string { return v }},
	{"${V:=other}", func(v string) string { return v }},
	{"${EMPTY:-${V}}", func(v string) string { return v }},
	{"${V:0:4}", func(v string) string { return v[:4] }},
	{"${V^^}", strings.ToUpper},
	{"${V%.example}", func(v string) string { return strings.TrimSuffix(v, ".example") }},
	{"${V//o/u}", func(v string) string { return strings.ReplaceAll(v, "o", "u") }},
	{"n=${#V}", func(v string) string { return fmt.Sprint("n=", len(v)) }},
	{"$${V}", func(string) string { return "${V}" }},
}

func TestAnExpressionGivesTheSameTextEverywhere(t *testing.T) {
	for _, seed := range testneed.Seeds(100, 1, 2, 3, 4) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			for range 100 {
				checkDrawnExpression(t, random)
			}
		})
	}
}

func checkDrawnExpression(t *testing.T, random *rand.Rand) {
	oneOf := func(texts ...string) string { return texts[random.IntN(len(texts))] }
	field := variableFields[random.IntN(len(variableFields))]
	expression := variableExpressions[random.IntN(len(variableExpressions))]
	value := oneOf("host.example", "Shop #2", "pa$$word", "-----BEGIN-----\nYWJj\n-----END-----", "host\nport: 80", "first\n    second")
	before, after := oneOf("", "https://app:", "a\nb="), oneOf("", "@db/shop", "\nend")
	ending := oneOf("", "\n", "\r\n")
	origin := oneOf("a variable", "a variable", "an export", "nowhere")

	text := before + expression.text + after
	c := field.componentWith(text)
	switch origin {
	case "a variable":
		c.PostBuild.Substitute["V"] = value + ending
	case "an export":
		c.Export = map[string]component.Export{"V": {Object: "ConfigMap/app/origin", Field: "/data/a"}}
		c.Exported = map[string]string{"V": value + ending}
	}
	got, err := field.deployed(t, c)

	want := before + expression.result(value) + after
	isRight := got == want && err == nil
	isRefused := err != nil && (strings.Contains(err.Error(), "V (in ") || strings.Contains(err.Error(), "{V} (in "))
	switch origin {
	case "an export":
		changesValue := expression.result("host.example") != "host.example"
		isRight = isRight || (isRefused && changesValue)
	case "nowhere":
		hasDefault := strings.HasSuffix(expression.text, "other}")
		isRight = isRefused || (hasDefault && got == before+"other"+after) || (expression.text == "$${V}" && isRight)
	}
	if !isRight {
		t.Errorf("%q in %s, with %q from %s: got %q and %v", text, field.content, value+ending, origin, got, err)
	}
}

// componentWith returns a component that has a text in the field, in the wave after the object of an export.
func (f variableField) componentWith(text string) component.Component {
	if f.isEncoded {
		text = base64.StdEncoding.EncodeToString([]byte(text))
	}
	quoted, _ := json.Marshal(text)
	files := source.Files{
		"a.yaml": "{apiVersion: " + f.kind + ", metadata: {name: reader, annotations: {terraform-provider-component/apply-order: '1'}}, " +
			strings.Replace(f.content, "TEXT", string(quoted), 1) + "}",
		"b.yaml": "{apiVersion: v1, kind: ConfigMap, metadata: {name: origin}}",
	}
	c := component.Component{Namespace: "app", Name: "web", Content: component.Content{Source: files, Defaults: componentDefaults()}}
	c.PostBuild = &component.PostBuild{Substitute: map[string]string{"EMPTY": ""}}
	return c
}

// deployed renders a component, and returns the text of the field.
func (f variableField) deployed(t *testing.T, c component.Component) (string, error) {
	renderer := offline()
	in, err := renderer.Inputs.Read(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	rendered, err := renderer.Render(t.Context(), c, in, ReleaseState{Revision: 1}, nil)
	if err != nil {
		return "", err
	}

	value, _ := jsonvalue.ValueAt(rendered.Wants[0].Object.Object, f.pointer)
	text := fmt.Sprint(value)
	if f.isStoredEncoded {
		decoded, err := base64.StdEncoding.DecodeString(text)
		return string(decoded), err
	}
	return text, nil
}
