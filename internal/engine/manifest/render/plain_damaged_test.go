package render

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
)

// In these manifests, other fields are called kind and name, too, and come before the real ones.
const (
	bindingInJSON = `{"roleRef": {"kind": "Role", "name": "reader"}, "apiVersion": "rbac.authorization.k8s.io/v1", ` +
		`"metadata": {"labels": {"name": "other"}, "name": "team"}, "kind": "RoleBinding"}`
	podInJSON = `{"kind": "Pod", "metadata": {"name": "web", "namespace": "n"}, "spec": {"containers": [{"name": "app"}]}, "apiVersion": "v1"}`
)

// isValidByKubectl reports whether each document of a text parses, and has objects with apiVersion, kind and name.
func isValidByKubectl(file, text string) bool {
	var documents []any
	if strings.HasSuffix(file, ".json") {
		for decoder := json.NewDecoder(strings.NewReader(text)); strings.TrimSpace(text[decoder.InputOffset():]) != ""; {
			var document any
			if decoder.Decode(&document) != nil {
				return false
			}
			documents = append(documents, document)
		}
		return !slices.ContainsFunc(documents, lacksIdentity)
	}

	return !slices.ContainsFunc(strings.Split("\n"+text, "\n---"), func(part string) bool {
		var document any
		return yaml.Unmarshal([]byte(part), &document) != nil || document != nil && lacksIdentity(document)
	})
}

func lacksIdentity(document any) bool {
	content, _ := document.(map[string]any)
	if _, isList := content["items"]; isList && content["kind"] == "List" {
		items, _ := content["items"].([]any)
		return slices.ContainsFunc(items, lacksIdentity)
	}
	metadata, _ := content["metadata"].(map[string]any)
	return content["apiVersion"] == nil || content["kind"] == nil || metadata["name"] == nil
}

func TestNoCutAndNoLostCharacterRemovesAnObjectUnnoticed(t *testing.T) {
	inYAML := func(text string) string {
		converted, _ := yaml.JSONToYAML([]byte(text))
		return string(converted)
	}
	list := `{"apiVersion": "v1", "items": [` + podInJSON + ", " + bindingInJSON + `], "kind": "List"}`

	for file, whole := range map[string]string{
		"one.json":    bindingInJSON,
		"lines.json":  strings.ReplaceAll(podInJSON, ", ", ",\n  ") + "\n",
		"stream.json": podInJSON + "\n" + bindingInJSON + "\n" + configMapInJSON("last"),
		"list.json":   list,
		"first.json":  `{"kind": "List", "apiVersion": "v1", "items": [` + podInJSON + `]}`,
		"two.YAML":    "---\n# the pod\n" + inYAML(podInJSON) + "---\n" + inYAML(bindingInJSON),
		"late.YAML":   "metadata:\n  name: web\nkind: Pod\napiVersion: v1\n",
		"list.YAML":   inYAML(list),
		"flow.YAML":   "{apiVersion: v1, kind: Pod, metadata: {name: web}}\n",
		"json.YAML":   podInJSON,
		"two.yaml":    inYAML(podInJSON) + "---\n" + inYAML(bindingInJSON),
		"stream.yaml": podInJSON + "\n" + bindingInJSON + "\n" + configMapInJSON("last"),
	} {
		t.Run(file, func(t *testing.T) {
			source := func(text string) spec.Input { return files(t, map[string]string{"a.yaml": configMap("a"), file: text}) }
			before := mustRender(t, source(whole))
			if len(before.Manifests) < 2 {
				t.Fatalf("the whole file has %v, and the notes %q", ids(before.Manifests), before.Unused)
			}

			for at := range whole {
				for _, damaged := range []string{whole[:at], whole[:at] + whole[at+1:]} {
					out, err := new(Renderer).Render(t.Context(), source(damaged))
					said := fmt.Sprint(err)
					if err == nil {
						has := out.IDs()
						gone := slices.DeleteFunc(slices.Clone(before.Manifests), func(m object.Manifest) bool { return has[m.ID()] })
						if len(gone) == 0 || isValidByKubectl(file, damaged) || isValidByKubectl(".json", damaged) {
							continue
						}
					}
					if !strings.Contains(said, file) {
						t.Errorf("this removes an object, or fails without the name of the file (%v):\n%s", err, damaged)
					}
				}
			}
		})
	}
}

func TestWhichFilesFailTheRendering(t *testing.T) {
	const invalid, binary = "x.json: the file is not valid JSON in line", "x.json: the file is not valid JSON, but binary"
	web := configMapInJSON("web")
	withData := func(data string) string { return strings.TrimSuffix(web, "}") + `, "data": {` + data + `}}` }
	wide := inUTF16(unicode.LittleEndian, web)

	for name, test := range map[string]struct{ file, text, problem string }{
		"a comma is missing":                {"x.json", strings.Replace(web, `"v1",`, `"v1"`, 1), invalid + " 2."},
		"a comma is too many":               {"x.json", withData(`"password": "s3cr3t",`), invalid + " 3."},
		"a password lacks its quotes":       {"x.json", withData(`"password": s3cr3t`), invalid + " 3."},
		"the name is in upper case":         {"x.JSON", "{", "x.JSON: the file is not valid JSON"},
		"only a brace is left":              {"x.json", "{\r\n", invalid + " 1."},
		"the second object is cut off":      {"x.json", web + "\n" + `{"api`, invalid + " 4."},
		"a pointer of Git LFS":              {"x.json", "version https://git-lfs.github.com/spec/v1\n", invalid},
		"a package has a typo":              {"x.json", `{"name": "web" "keywords": []}`, invalid},
		"settings have a comment":           {"x.json", "// comment\n{}", invalid},
		"git-crypt has locked it":           {"x.json", "\x00GITCRYPT\x00\x9f", binary},
		"a crash has left zeros":            {"x.json", "\x00\x00\x00", binary},
		"UTF-16 ends in a character":        {"x.json", wide[:len(wide)-9], binary},
		"UTF-16 lacks its mark":             {"x.json", wide[2:], binary},
		"a manifest is in Latin-1":          {"x.json", withData("\"a\": \"caf\xe9\""), "UTF-8"},
		"a key occurs twice":                {"x.json", withData(`"a": "1", "a": "2"`), `"a"`},
		"the kind is missing":               {"x.json", `{"apiVersion": "v1", "metadata": {"name": "web"}}`, "kind is missing"},
		"the version is missing":            {"x.json", `{"kind": "ConfigMap", "metadata": {"name": "web"}}`, "apiVersion is missing"},
		"the name is missing":               {"x.json", `{"apiVersion": "v1", "kind": "ConfigMap"}`, "metadata is missing"},
		"a List has lost its items":         {"x.json", `{"apiVersion": "v1", "kind": "List"}`, "metadata is missing"},
		"a List has lost its kind":          {"x.json", `{"apiVersion": "v1", "items": [` + web + `]}`, "kind is missing"},
		"the object is in an array":         {"x.json", "[" + web + "]", "not a map"},
		"the name is a template":            {"x.json", configMapInJSON("{{ name }}"), "must not contain {{"},
		"it repeats an object":              {"x.json", `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "immutable": true}` + web, "also defined in"},
		"its neighbour in YAML has no name": {"x.YAML", configMap("web") + "---\napiVersion: v1\nkind: Pod\n", "metadata is missing"},
		"YAML has a typo":                   {"x.YAML", configMap("web") + "data: [\n", "x.YAML"},

		"the file is empty":             {"x.json", " \n", ""},
		"it has only a byte order mark": {"x.json", "\ufeff", ""},
		"it has an empty object":        {"x.json", "{}", ""},
		"it has an empty List":          {"x.json", `{"apiVersion": "v1", "kind": "List", "items": []}`, ""},
		"it is turned off":              {"x.json.off", "{", ""},
		"a package":                     {"package.json", `{"name": "web", "keywords": ["ConfigMap"]}`, ""},
		"a dashboard":                   {"x.json", `{"kind": "dashboard", "panels": [{"kind": "graph", "metadata": {}}]}`, ""},
		"a dashboard in Latin-1":        {"x.json", "{\"title\": \"caf\xe9\"}", ""},
		"a bill of materials":           {"x.json", `{"bomFormat": "CycloneDX", "metadata": {}}`, ""},
		"a JSON patch":                  {"x.json", `[{"op": "add", "path": "/items/-", "value": ` + web + `}]`, ""},
	} {
		t.Run(name, func(t *testing.T) {
			out, err := new(Renderer).Render(t.Context(), files(t, map[string]string{"a.yaml": configMap("a"), test.file: test.text}))
			if test.problem == "" {
				if err != nil || len(out.Manifests) != 1 || len(out.Unused) > 0 {
					t.Errorf("got %v, %v", out, err)
				}
				return
			}

			wantProblems(t, err, test.problem)
			if said := err.Error(); !strings.Contains(said, test.file) || strings.Contains(said, "s3cr3t") {
				t.Errorf("want the name of the file without its text, got: %s", said)
			}
		})
	}
}
