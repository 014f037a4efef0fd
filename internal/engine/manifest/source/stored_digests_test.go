package source

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// The state and the versions of blueprints have these digests.
func TestStoredDigests(t *testing.T) {

	got := []string{
		digestOfFiles(map[string][]byte{testinput.UnusualText: []byte(testinput.UnusualText)}),
		Blueprint{Files: map[string]string{"a.yaml": testinput.UnusualText}}.operatorDigest(),
	}
	want := []string{
		"sha256:da10f9ed64e8b1ec8aacabcda27fb5e74a6558fa30cba36666359ce8e9bf880c",
		"21356a4496eba356e5c8de91138848096d486b7cdaee0184df5fe29ab39fc725",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("digests (-want +got):\n%s", diff)
	}
}
