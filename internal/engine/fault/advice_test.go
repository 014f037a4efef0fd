package fault

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestAdviceEndsWithACommand(t *testing.T) {
	widget := object.ID{Group: "a.example", Kind: "Widget", Namespace: "shop", Name: "w"}
	for want, advice := range map[string]string{
		"kubectl patch widget.a.example/w -n shop --type=merge":      TerminatingAdvice(widget, "example.com/hold"),
		"kubectl patch kind/name -n NAMESPACE --type=merge":          TerminatingAdvice(object.ID{Kind: "Namespace", Name: "shop"}, "example.com/hold"),
		"kubectl annotate node/v --overwrite p/delete-policy=orphan": UndeletableAdvice(object.ID{Kind: "Node", Name: "v"}, "p"),
	} {
		if !strings.Contains(advice, "\n  "+want) {
			t.Errorf("got %q, want the command %q", advice, want)
		}
	}
}

func TestANamespaceWithAMountedPVCGetsNoAdviceToRemoveFinalizers(t *testing.T) {
	advice := TerminatingAdvice(object.ID{Kind: "Namespace", Name: "shop"},
		"PersistentVolumeClaim/shop/data still has the finalizer kubernetes.io/pvc-protection")
	if strings.Contains(advice, "finalizers") || !strings.Contains(advice, SavePVCGuide) {
		t.Errorf("got %q", advice)
	}
}
