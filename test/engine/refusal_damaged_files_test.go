package engine_test

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// folderOfManifests has the manifests of each file, in YAML. The files that end in .json get them as JSON.
var folderOfManifests = map[string][]string{
	"volume.json":  {volumeClaim},
	"two.json":     {configMapX, "{apiVersion: v1, kind: ServiceAccount, metadata: {name: app}, imagePullSecrets: [{name: registry}]}"},
	"list.json":    {"{apiVersion: v1, kind: List, items: [{apiVersion: v1, kind: Secret, metadata: {name: listed}}]}"},
	"upper.YAML":   {"{apiVersion: v1, kind: ConfigMap, metadata: {name: upper}, data: {kind: Pod, name: other}}"},
	"regular.yaml": {"{apiVersion: v1, kind: ConfigMap, metadata: {name: first}}", "{apiVersion: v1, kind: Secret, metadata: {name: second}}"},
}

// TestADamagedFileDeletesNothing cuts off one file of a folder, or drops one of its characters or keys. Unless the file
// is still valid or empty, the plan fails and names it, or deletes nothing.
//
// COMPONENT_TEST_SEED repeats the damages of one seed.
func TestADamagedFileDeletesNothing(t *testing.T) {
	t.Parallel()
	names := slices.Sorted(maps.Keys(folderOfManifests))
	for _, seed := range testneed.Seeds(20, 1, 2) {
		t.Run(strconv.FormatUint(seed, 10), func(t *testing.T) {
			t.Parallel()
			random := rand.New(rand.NewPCG(seed, 0))
			s := newRig(t).story("c", "")
			whole := source.Files{}
			for _, name := range names {
				whole[name] = s.saved(name, s.documentsOf(name))
			}
			s.component.Source = whole
			s.mustApply()
			// Without waiting, the apply only postpones the deletion of a ConfigMap or a Secret.
			s.component.Wait = []component.WaitPolicy{component.WaitReady, component.WaitApplied}[seed%2]

			for range 30 {
				name := oneOf(random, names...)
				damaged := s.damage(random, name, whole[name])
				if isValidOrEmpty(name, damaged) {
					continue
				}

				files := maps.Clone(whole)
				files[name] = damaged
				s.component.Source = files
				planned, err := s.plan()
				switch {
				case err != nil && !strings.Contains(full(err), name):
					t.Errorf("the error does not name %s: %s\n%s", name, full(err), damaged)
				case err == nil && len(planned.Checked.Removals)+len(planned.Preview.Planned.Fates.With(leave.Postpone)) > 0:
					t.Errorf("the plan removes an object because of %s:\n%s", name, damaged)
				}
			}
		})
	}
}

func (r *rig) documentsOf(file string) (documents []map[string]any) {
	for _, manifest := range folderOfManifests[file] {
		var document map[string]any
		r.must(yaml.Unmarshal([]byte(manifest), &document))
		documents = append(documents, document)
	}
	return documents
}

// saved returns the text of a file.
func (r *rig) saved(file string, documents []map[string]any) (text string) {
	for _, document := range documents {
		encoded, err := json.MarshalIndent(document, "", " ")
		r.must(err)
		if !strings.HasSuffix(file, ".json") {
			encoded, err = yaml.JSONToYAML(encoded)
			r.must(err)
			text += "---\n"
		}
		text += string(encoded) + "\n"
	}
	return text
}

// damage returns the text of a file after a mishap.
func (r *rig) damage(random *rand.Rand, file, text string) string {
	at := random.IntN(len(text))
	switch random.IntN(4) {
	case 0:
		return text[:at]
	case 1:
		return text[:at%30] // This is before the kind.
	case 2:
		return text[:at] + text[at+1:]
	}

	documents := r.documentsOf(file)
	fields := oneOf(random, documents...)
	if items, isList := fields["items"].([]any); isList && random.IntN(2) == 0 {
		fields = items[0].(map[string]any)
	}
	if metadata, hasMetadata := fields["metadata"].(map[string]any); hasMetadata && random.IntN(4) == 0 {
		fields = metadata
	}
	delete(fields, oneOf(random, slices.Sorted(maps.Keys(fields))...))
	return r.saved(file, documents)
}

// isValidOrEmpty reports whether a file parses, and each of its objects has apiVersion, kind and name.
func isValidOrEmpty(file, text string) bool {
	var documents []any
	if strings.HasSuffix(file, ".json") {
		decoder := json.NewDecoder(strings.NewReader(text))
		for strings.TrimSpace(text[decoder.InputOffset():]) != "" {
			documents = append(documents, nil)
			if decoder.Decode(&documents[len(documents)-1]) != nil {
				return false
			}
		}
		return !slices.ContainsFunc(documents, lacksIdentity)
	}

	return !slices.ContainsFunc(strings.Split("\n"+text, "\n---"), func(part string) bool {
		var document any
		return yaml.UnmarshalStrict([]byte(part), &document) != nil || document != nil && lacksIdentity(document)
	})
}

func lacksIdentity(document any) bool {
	content, _ := document.(map[string]any)
	if items, isList := content["items"].([]any); isList && content["kind"] == "List" && content["apiVersion"] != nil {
		return slices.ContainsFunc(items, lacksIdentity)
	}
	metadata, _ := content["metadata"].(map[string]any)
	return content["apiVersion"] == nil || content["kind"] == nil || metadata["name"] == nil
}

func TestABrokenFileFailsThePlanUntilItIsIgnored(t *testing.T) {
	t.Parallel()
	inJSON := func(name string) string {
		return `{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "` + name + `"}}`
	}
	s := newRig(t).story("c", "")
	files := source.Files{
		"a.yaml":       settings,
		"package.json": `{"name": "extra"}`,
		"extra.json":   inJSON("extra"),
		"off.json":     inJSON("off"),
		"web.json":     inJSON("web"),
	}
	s.component.Source = maps.Clone(files)
	s.mustApply()

	delete(files, "extra.json")
	files["off.json.off"] = files["off.json"]
	delete(files, "off.json")
	s.component.Source = maps.Clone(files)
	s.mustApply()
	s.compare(true, s.live("ConfigMap/extra") == nil && s.live("ConfigMap/off") == nil)

	files["web.json"] = strings.Replace(inJSON("web"), ",", "", 1)
	s.component.Source = files
	_, err := s.plan()
	s.wantError(err, `files["web.json"]: the file is not valid JSON in line 1`)
	s.wantOmits(full(err), "package.json")

	s.setFile("web.json", inJSON("web"))
	s.setFile("tsconfig.json", "// for the editor\n{}")
	s.wantRefused(`files["tsconfig.json"]`, "If this file is not a manifest")
	s.setFile(".component-ignore", "tsconfig.json\r\n")
	s.mustApply()

	// A destroy needs no source.
	s.setFile("web.json", "{")
	s.mustDestroy()
	s.compare(true, s.live("ConfigMap/web") == nil)
}
