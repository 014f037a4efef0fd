package notice

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestTheReasonToStayNamesTheMarkOfAnotherTool(t *testing.T) {
	for metadata, want := range map[string]string{
		`"annotations":{"helm.sh/resource-policy":"keep"}`:                "it has the annotation helm.sh/resource-policy: keep",
		`"annotations":{"kustomize.toolkit.fluxcd.io/prune":"disabled"}`:  "it has the annotation kustomize.toolkit.fluxcd.io/prune: disabled",
		`"labels":{"kustomize.toolkit.fluxcd.io/prune":"disabled"}`:       "it has the label kustomize.toolkit.fluxcd.io/prune: disabled",
		`"annotations":{"argocd.argoproj.io/sync-options":"Prune=false"}`: "it has the annotation argocd.argoproj.io/sync-options: Prune=false",
		`"annotations":{"example.com/delete-policy":"orphan"}`:            "its delete policy is Orphan",
	} {
		item := record.Item{Traits: record.Traits{DeletePolicy: component.DeleteOrphan, DeleteExplicit: true}}
		if got := whyItStays(leave.InPrune(item), `{"metadata":{`+metadata+`}}`); got != want {
			t.Errorf("%s: got %q, want %q", metadata, got, want)
		}
	}
}
