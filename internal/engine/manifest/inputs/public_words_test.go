package inputs

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"errors"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/spec"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

func TestPublicWordsOfASource(t *testing.T) {
	t.Parallel()
	var packed bytes.Buffer
	zipped := gzip.NewWriter(&packed)
	archive := tar.NewWriter(zipped)
	headerErr := archive.WriteHeader(&tar.Header{Name: "db/values.yaml", Size: int64(len("packed"))})
	_, writeErr := archive.Write([]byte("packed"))
	if err := errors.Join(headerErr, writeErr, archive.Close(), zipped.Close()); err != nil {
		t.Fatal(err)
	}
	files := memfs.New(map[string][]byte{
		"app.yaml": []byte("written"), "charts/db.tgz": packed.Bytes(), "logo.png": []byte("\x00binary"),
		"values.yaml": []byte("password: changeme\nlevel: info\n"),
	})

	for name, test := range map[string]struct {
		in     Set
		inline bool
		want   map[string]bool
	}{
		"a folder":           {want: map[string]bool{"written": true, "packed": true, "logo": true, "binary": false}},
		"a default password": {want: map[string]bool{"password": true, "changeme": false, "info": true}},
		"inline files":       {Set{Source: source.Files{"app.yaml": "written"}}, true, map[string]bool{"written": false, "packed": true}},
		"secret values":      {Set{hiddenValues: []any{map[string]any{"region": "north"}}}, false, map[string]bool{"region": true, "north": false}},
		"a ConfigMap":        {Set{publicReads: []any{map[string]any{"region": "north"}}}, false, map[string]bool{"region": true, "north": true}},
	} {
		words := redact.Vocabulary{}
		test.in.AddPublicWords(words, spec.Files{FS: files, Inline: test.inline})
		for word, want := range test.want {
			if words[word] != want {
				t.Errorf("%s: %q is public: %v", name, word, words[word])
			}
		}
	}
}
