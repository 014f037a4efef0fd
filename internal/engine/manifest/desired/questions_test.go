package desired

import (
	"bytes"
	"compress/gzip"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

func TestQuestionsOfASource(t *testing.T) {
	const named = `{{ $.Capabilities.APIVersions.Has "a.example/v1" }}`
	var packed bytes.Buffer
	archive := gzip.NewWriter(&packed)
	if _, err := archive.Write([]byte(named)); errors.Join(err, archive.Close()) != nil {
		t.Fatal("the text cannot be packed")
	}
	for name, c := range map[string]struct {
		file, value, unserved string
		anyAPI                bool
	}{
		"a manifest asks nothing":        {file: "apiVersion: a.example/v1"},
		"a template names a version":     {file: named, unserved: "a.example/v1"},
		"a subchart is packed":           {file: packed.String(), unserved: "a.example/v1"},
		"a value is a template":          {value: named, unserved: "a.example/v1", anyAPI: true},
		"a name is piped":                {file: `{{ "a.example/v1/A" | .Capabilities.APIVersions.Has }}`, unserved: "a.example/v1/A", anyAPI: true},
		"nobody installs a built-in API": {file: `{{ .Capabilities.APIVersions.Has "policy/v1beta1" }}`},
		"the cluster serves the version": {file: `{{ .Capabilities.APIVersions.Has "b.example/v1" }}`},
	} {
		q := QuestionsOf(sandbox.Input{Input: spec.Input{
			Files:  spec.Files{FS: fstest.MapFS{"a/b": {Data: []byte(c.file)}}},
			Values: map[string]any{"v": c.value},
		}})
		if got := strings.Join(q.Unserved([]string{"b.example/v1"}), " "); got != c.unserved || q.AsksFor("c.example/v1") != c.anyAPI {
			t.Errorf("%s: got %q from %+v", name, got, q)
		}
	}
}
