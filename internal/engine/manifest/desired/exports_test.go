package desired

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichTextsAnExportFills(t *testing.T) {
	encoded := func(text string) string { return "data: {a: " + base64.StdEncoding.EncodeToString([]byte(text)) + "}" }
	for name, c := range map[string]struct{ id, manifest, want, reads string }{
		"a known value":                 {aConfigMap, "data: {a: 'at ${IP}', b: 1}", "data: {a: 'at 10.0.0.1', b: 1}", "IP"},
		"one that is not known yet":     {aConfigMap, "data: {a: '${PORT}'}", "data: {a: '${PORT}'}", "PORT"},
		"a value is not searched again": {aConfigMap, "data: {a: '${URL}'}", "data: {a: '//${IP}'}", "URL"},
		"a similar variable":            {aConfigMap, "data: {a: '${IP6} $IP'}", "data: {a: '${IP6} $IP'}", ""},
		"the data of a Secret":          {aSecret, encoded("${IP}"), encoded("10.0.0.1"), "IP"},
		"base64 in a ConfigMap":         {aConfigMap, encoded("${IP}"), encoded("${IP}"), ""},
		"a Secret with broken data":     {aSecret, "data: {a: '%'}", "data: {a: '%'}", ""},
	} {
		content := component.Content{
			Export:   map[string]component.Export{"IP": {}, "PORT": {}, "URL": {}},
			Exported: map[string]string{"IP": "10.0.0.1", "URL": "//${IP}"},
		}
		obj := testinput.Object(c.id, c.manifest)
		reads := fillExports(component.Component{Content: content}, obj)
		if diff := cmp.Diff(testinput.Object(c.id, c.want), obj); diff != "" || strings.Join(reads, " ") != c.reads {
			t.Errorf("%s: it reads %q\n%s", name, reads, diff)
		}
	}
}

func TestWhichExportsAreRefused(t *testing.T) {
	reader := func(name, order, text string) string {
		return "\n---\n{apiVersion: v1, kind: ConfigMap, data: {a: '" + text + "'}, metadata: {name: '" + name +
			"', annotations: {terraform-provider-component/apply-order: '" + order + "'}}}"
	}
	asIs := func(*component.Content) {}
	for name, c := range map[string]struct {
		reader string
		change func(*component.Content)
		want   string
	}{
		"a later wave reads it":   {reader("b", "1", "${IP}"), asIs, ""},
		"its own wave does not":   {reader("b", "0", "plain"), asIs, ""},
		"its own wave reads it":   {reader("b", "0", "${IP}"), asIs, "only known after the wave"},
		"a name has it":           {reader("b-${IP}", "1", "plain"), asIs, "contains the exported value IP"},
		"its object is missing":   {"", func(c *component.Content) { c.Export["IP"] = component.Export{Object: aPVC, Field: "/data/a"} }, "has no object"},
		"its name is invalid":     {"", func(c *component.Content) { c.Export["no name"] = c.Export["IP"] }, "no name"},
		"another variable is set": {"", func(c *component.Content) { c.PostBuild = &component.PostBuild{Substitute: map[string]string{"A": ""}} }, ""},
		"a variable has its name": {"", func(c *component.Content) {
			c.PostBuild = &component.PostBuild{Substitute: map[string]string{"IP": ""}}
		}, "same name"},
	} {
		comp := chartWith(reader("settings", "0", "plain") + c.reader)
		comp.Export = map[string]component.Export{"IP": {Object: aConfigMap, Field: "/data/a"}}
		c.change(&comp.Content)
		set, err := offline().Build(t.Context(), Request{Component: comp, Inputs: &inputs.Set{Source: comp.Source}})
		if (err == nil) != (c.want == "") || !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: got %v", name, err)
		}
		if reads := strings.Contains(c.reader, "${IP}"); err == nil && (len(set.Unresolved()) == 1) != reads {
			t.Errorf("%s: %q are unknown", name, set.Unresolved())
		}
	}
}
