package source

import (
	"strings"
	"testing"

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
