package source

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestWhichFilesAreThoseOfABlueprint(t *testing.T) {
	digest, err := BlueprintDigest(t.Context(), map[string]string{"a.yaml": "a"})
	if err != nil {
		t.Fatal(err)
	}
	for name, c := range map[string]struct {
		files map[string]string
		want  string
	}{
		"they are as stored": {map[string]string{"a.yaml": "a"}, ""},
		"one is edited":      {map[string]string{"a.yaml": "b"}, "modified outside Terraform"},
		"one leads outside":  {map[string]string{"../a.yaml": "a"}, "cannot be outside the source"},
	} {
		t.Run(name, func(t *testing.T) { wantOutcome(t, loadAll(t, Blueprint{Files: c.files, Digest: digest}), c.want) })
	}
}

func TestWhichFilesFitIntoABlueprint(t *testing.T) {
	for name, c := range map[string]struct{ content, want string }{
		"the most bytes": {strings.Repeat("a", MaxBlueprintBytes), ""},
		"one byte more":  {strings.Repeat("a", MaxBlueprintBytes+1), "at most 10 MiB"},
		"binary data":    {"\xff", "is not UTF-8"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := BlueprintDigest(t.Context(), map[string]string{"a": c.content})
			wantOutcome(t, err, c.want)
		})
	}
}

func TestWhichFilesOfAFolderABlueprintGets(t *testing.T) {
	files := map[string]string{".DS_Store": "\xff", "desktop.ini": "text", "logo.png": "\xffe\u0301"}
	got, err := Directory{write(t, files)}.Texts(t.Context())
	delete(files, ".DS_Store")
	if diff := cmp.Diff(files, got); diff != "" || err != nil {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestOnlyABlueprintOfTheOperatorHasItsDigest(t *testing.T) {
	files := map[string]string{"a.yaml": "a"}
	digest, err := BlueprintDigest(t.Context(), files)
	if err != nil {
		t.Fatal(err)
	}
	for _, revision := range []string{"", "generation:2"} {
		got, err := Blueprint{Files: files, Digest: digest, OperatorRevision: revision}.Load(t.Context())
		if err != nil || (got.ArchiveDigest == "") != (revision == "") {
			t.Errorf("with the revision %q, got %+v, %v", revision, got, err)
		}
	}
}
