package prune

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAnAdoptedSecretIsMarkedOnlyIfItStaysForVolumes(t *testing.T) {
	for _, keepsData := range []bool{true, false} {
		removal := &record.Removal{Orphan: true, KeepsData: keepsData}
		removal.Item.ID = object.ID{Kind: "Secret", Namespace: "shop", Name: "login"}
		removal.Item.Adopted = true
		if got := offlineRemover().partingOf(removal).ForSuccessor; got != keepsData {
			t.Errorf("it stays for volumes: %t, and is marked: %t", keepsData, got)
		}
	}
}
