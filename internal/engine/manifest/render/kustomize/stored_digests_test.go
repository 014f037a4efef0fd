package kustomize

import (
	"net/url"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// The folder of a base is part of the digest of its source.
func TestStoredDigests(t *testing.T) {
	base, _ := gitBase(entryList{kind: manifestEntry}, "github.com/org/repo//a?ref="+url.QueryEscape(testinput.UnusualText))

	got := []string{
		base.Folder,
	}
	want := []string{
		".component-bases/390923597606b419",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
