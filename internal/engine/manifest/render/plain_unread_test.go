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

// protectors returns the problems of the files that would keep a plan from removing an object.
func protectors(out *spec.Output, removed object.Manifest) (problems []string) {
	for _, file := range out.Unread {
		if file.MayContain(removed.ID(), removed.Object.Object) {
			problems = append(problems, file.Problem)
		}
	}
	return problems
}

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
			if len(before.Unread) > 0 || len(before.Manifests) < 2 {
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
						for _, removed := range gone {
							said += strings.Join(protectors(out, removed), " ")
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

func TestWhichFilesProtectARemovedObject(t *testing.T) {
	web := configMapInJSON("web")
	withoutComma := func(text string) string { return strings.Replace(text, `"v1",`, `"v1"`, 1) }
	wide := inUTF16(unicode.LittleEndian, web)

	for name, test := range map[string]struct {
		file, text string
		protects   bool
	}{
		"a comma is missing":                {"x.json", withoutComma(web), true},
		"the name is a variable":            {"x.json", withoutComma(configMapInJSON("${NAME}")), true},
		"the kind is missing":               {"x.json", `{"apiVersion": "v1", "metadata": {"name": "web"}}`, true},
		"the version is missing":            {"x.json", `{"kind": "ConfigMap", "metadata": {"name": "web"}}`, true},
		"the name is missing":               {"x.json", `{"apiVersion": "v1", "kind": "ConfigMap", "data": {"name": "x"}}`, true},
		"a List has lost its items":         {"x.json", `{"apiVersion": "v1", "kind": "List"}`, true},
		"a List has lost its kind":          {"x.json", `{"apiVersion": "v1", "items": [` + web + `]}`, true},
		"the object is in an array":         {"x.json", "[" + web + "]", true},
		"only a brace is left":              {"x.json", "{", true},
		"UTF-16 ends in a character":        {"x.json", wide[:len(wide)-9], true},
		"UTF-16 lacks its mark":             {"x.json", wide[2:], true},
		"a crash has left zeros":            {"x.json", "\x00\x00\x00", true},
		"the end of the file is not read":   {"x.json", configMapInJSON("b") + `{"api`, true},
		"its neighbour repeats an object":   {"x.json", configMapInJSON("a") + web, true},
		"its neighbour in YAML has no name": {"x.YAML", configMap("web") + "---\napiVersion: v1\nkind: Pod\n", true},

		"the file is empty":                    {"x.json", " \n", false},
		"it has only a byte order mark":        {"x.json", "\ufeff", false},
		"it has an empty object":               {"x.json", "{}", false},
		"it has an empty List":                 {"x.json", `{"apiVersion": "v1", "kind": "List", "items": []}`, false},
		"it is turned off":                     {"x.json.off", web, false},
		"it repeats another object":            {"x.json", configMapInJSON("a"), false},
		"another ConfigMap has a typo":         {"x.json", withoutComma(configMapInJSON("web-old")), false},
		"another ConfigMap in YAML has a typo": {"x.YAML", configMap("other") + "data: [\n", false},
		"another kind of that name has a typo": {"x.json", withoutComma(podInJSON), false},
		"another kind is cut off":              {"x.json", podInJSON[:30], false},
		"a valid neighbour has a comma more":   {"x.json", strings.TrimSuffix(configMapInJSON("b"), "}") + `, "data": {"a": "\"web"},}`, false},
		"a cloud has the fields of a manifest": {"x.json", `{"apiVersion": "2019-04-01", "kind": "StorageV2", "name": "web"}`, false},
		"that file has a typo":                 {"x.json", `{"apiVersion": "2019-04-01", "kind": "StorageV2" "name": "web"}`, false},
		"Grafana has a version":                {"x.YAML", "apiVersion: 1\ndatasources: []\n", false},
		"a package has that name":              {"package.json", `{"name": "web", "keywords": ["ConfigMap"]}`, false},
		"the package has a typo":               {"package.json", `{"name": "web" "keywords": ["ConfigMap"]}`, false},
		"the package is cut off":               {"package.json", `{"name": "web", "vers`, false},
		"settings have a comment":              {"x.json", "// comment\n{}", false},
		"a file is no JSON":                    {"x.json", "{not json", false},
	} {
		t.Run(name, func(t *testing.T) {
			removed := manifest(t, mustRender(t, files(t, map[string]string{"web.json": web})), "ConfigMap/web")
			in := files(t, map[string]string{"a.yaml": configMap("a"), test.file: test.text})
			in.Files.Inline = true

			got := protectors(mustRender(t, in), removed)
			if (len(got) > 0) != test.protects || test.protects && !strings.Contains(got[0], test.file) {
				t.Errorf("got %q", got)
			}
		})
	}
}

func TestAJSONManifestThatIsPassedOverGetsANote(t *testing.T) {
	for text, hasNote := range map[string]bool{
		`{"apiVersion": "v1", "metadata": {"name": "b"}}`: true,
		`{"apiVersion": "v1", "ki`:                        true,
		`{"name": "shop", "vers`:                          false,
		`{"kind": "dashboard", "panels": []}`:             false,
	} {
		notes := mustRender(t, files(t, map[string]string{"a.yaml": configMap("a"), "b.json": text})).Unused
		if strings.HasPrefix(strings.Join(notes, ""), "b.json") != hasNote {
			t.Errorf("%s: got %q", text, notes)
		}
	}
}
