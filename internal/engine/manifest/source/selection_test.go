package source

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestWhichFilesASelectionShowsAndCounts(t *testing.T) {
	artifact, err := Files{"a.yaml": "a", "large.yaml": "b", "sub/c.yaml": "c"}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	one, two := []string{"a.yaml"}, []string{"a.yaml", "large.yaml"}
	digests := map[string]string{}
	for name, c := range map[string]struct {
		needs component.SourceNeeds
		shows string
	}{
		"a file":                    {component.SourceNeeds{Files: one}, "a.yaml"},
		"a values file":             {component.SourceNeeds{Files: one, ValuesFiles: two[1:]}, "a.yaml"},
		"one that the chart sees":   {component.SourceNeeds{Files: two, ValuesFiles: two[1:]}, "a.yaml large.yaml"},
		"a folder with a used file": {component.SourceNeeds{Files: []string{"sub/c.yaml"}, Folders: []string{"sub"}}, "sub/c.yaml"},
		"one without a used file":   {component.SourceNeeds{Files: one, Folders: []string{"a"}}, "a.yaml a/.empty"},
	} {
		selection, err := Select(t.Context(), artifact, c.needs, nil)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(filesIn(t, selection.FS), " "); got != c.shows {
			t.Errorf("%s: got %q", name, got)
		}
		digests[name] = selection.Digest
	}
	if digests["a values file"] != digests["one that the chart sees"] || digests["a values file"] == digests["a file"] {
		t.Errorf("a values file does not count for the digest: %v", digests)
	}
}

func TestAnAttachedFileOnlyCountsIfItIsUsed(t *testing.T) {
	artifact, err := Files{"a.yaml": "a", "attached": "b"}.Load(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	artifact.Attached = []string{"attached"}
	for used, counts := range map[string]bool{"a.yaml": false, "attached": true} {
		selection, err := Select(t.Context(), artifact, component.SourceNeeds{Files: []string{used}}, nil)
		if err != nil || (selection.WholeDigest() == artifact.Digest) != counts {
			t.Errorf("with %s, want it to count: %t (%v)", used, counts, err)
		}
	}
}

func TestABaseCountsWithItsFilesAndFolders(t *testing.T) {
	selectionOf := func(folders ...string) *Selection {
		from := &Artifact{FS: newTree(map[string][]byte{"a.yaml": nil})}
		selection, err := Select(t.Context(), from, component.SourceNeeds{Files: []string{"a.yaml"}, Folders: folders}, nil)
		if err != nil {
			t.Fatal(err)
		}
		return selection
	}
	selection := selectionOf()
	wantOutcome(t, selection.Add("base", selectionOf("sub")), "")
	if diff := cmp.Diff([]string{"a.yaml", "base/a.yaml", "base/sub/.empty"}, filesIn(t, selection.FS)); diff != "" || selection.Digest == selectionOf().Digest {
		t.Errorf("the digest is %s\n%s", selection.Digest, diff)
	}

	large := &Selection{own: map[string][]byte{"a": make([]byte, maxBytes), "b": {0}}}
	wantOutcome(t, selectionOf().Add("base", large), "more than 64 MiB")
	many := &Selection{own: map[string][]byte{}}
	for i := range maxFiles {
		many.own[fmt.Sprint(i)] = nil
	}
	wantOutcome(t, selectionOf().Add("base", many), "more than 20000 files")
}

func TestWhichPathsAreTaken(t *testing.T) {
	for name, want := range map[string]bool{"a/b": true, "a": true, ".": true, "a/b/c": false, "a/": false, "ab": false} {
		if got := hasFolder(map[string][]byte{"a/b": nil, "abc": nil}, name); got != want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
