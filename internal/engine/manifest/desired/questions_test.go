package desired

import (
	"bytes"
	"compress/gzip"
	"errors"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/sandbox"
)

func TestQuestionsOfASource(t *testing.T) {
	const named = `{{ has "a.example/v1" .Capabilities.APIVersions }}`
	var packed bytes.Buffer
	archive := gzip.NewWriter(&packed)
	if _, err := archive.Write([]byte(named)); errors.Join(err, archive.Close()) != nil {
		t.Fatal("the text cannot be packed")
	}
	for name, c := range map[string]struct {
		file, value, names, unserved string
		all                          bool
	}{
		"only a question that was asked counts": {file: named, names: "c.example/v1/C", unserved: "c.example/v1/C"},
		"a template searches the whole list":    {file: named, all: true, unserved: "a.example/v1"},
		"a subchart is packed":                  {file: packed.String(), all: true, unserved: "a.example/v1"},
		"a value is a template":                 {value: named, all: true, unserved: "a.example/v1"},
		"a manifest asks nothing":               {file: "apiVersion: a.example/v1", all: true},
		"nobody installs a built-in API":        {names: "policy/v1beta1 v1/Pod extensions/v1beta1 networking.k8s.io/v1beta1"},
		"the cluster serves the version":        {names: "b.example/v1"},
		"a text is no API version":              {names: "pass.word/42 a.example"},
		"a helper of Bitnami asks":              {file: `{{ include "apiVersions.has" "a.example/v1" }}`, all: true, unserved: "a.example/v1"},
		"a version is asked for twice":          {file: named, names: "a.example/v1 c.example/v1", all: true, unserved: "a.example/v1 c.example/v1"},
	} {
		q := QuestionsOf(sandbox.Input{Input: spec.Input{
			Files:  spec.Files{FS: fstest.MapFS{"a/b": {Data: []byte(c.file)}}},
			Values: map[string]any{"v": c.value},
		}})
		asked := component.AskedAPIs{Names: strings.Fields(c.names), All: c.all}
		if got := strings.Join(q.Unserved(asked, []string{"b.example/v1"}), " "); got != c.unserved {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhichQuestionsACRDCanAnswer(t *testing.T) {
	for name, c := range map[string]struct {
		asked component.AskedAPIs
		want  bool
	}{
		"a custom group":         {component.AskedAPIs{Names: []string{"v1", "a.example/v1"}}, true},
		"the whole list":         {component.AskedAPIs{All: true}, true},
		"a built-in group":       {component.AskedAPIs{Names: []string{"networking.k8s.io/v1"}}, false},
		"a kind of the core API": {component.AskedAPIs{Names: []string{"v1/Pod"}}, false},
		"a text without a slash": {component.AskedAPIs{Names: []string{"a.example"}}, false},
	} {
		if got := AsksForCustomAPIs(c.asked); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
