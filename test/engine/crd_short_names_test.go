package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
)

func TestARefusedShortNameBlocksNoUpdate(t *testing.T) {
	t.Parallel()
	const id = "CustomResourceDefinition.apiextensions.k8s.io/boards.GROUP"
	boards := func(shortNames string) string {
		return strings.ReplaceAll(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: boards.GROUP},
  spec: {group: GROUP, scope: Namespaced, names: {kind: Board, singular: board, plural: boards, shortNames: [SHORT]},
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`, "SHORT", shortNames)
	}
	s := newRig(t).story("c", boards("brd"))
	s.mustApply()
	s.write(boards("brd, board"))
	s.mustApply()
	s.eventually("the short name is refused", func() bool {
		names, _ := status.Condition(s.mustLive(id), "NamesAccepted")
		return names.Reason == "ShortNamesConflict"
	})

	s.write(boards("brd, board") + "\n---\n{apiVersion: GROUP/v1, kind: Board, metadata: {name: top}}")
	s.mustApply()
	s.mustDestroy()
}
