package overview

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestReadersAreNamedWithTheirReason(t *testing.T) {
	c := Change{Namespace: "shop", Readers: map[string]Reaction{
		"Deployment.apps/shop/web":    RestartsForSettings,
		"Deployment.apps/shop/summed": RestartsAnyway,
		"Deployment.apps/shop/api":    MayRestartForSettings,
		"Deployment.apps/shop/client": KeepsForOtherReader,
		"DaemonSet.apps/other/agent":  KeepsForKind,
		"StatefulSet.apps/shop/db":    KeepsForKind,
	}}
	want := []string{
		"May restart for changed settings: Deployment api",
		"Not restarted for changed settings:",
		"  DaemonSet other/agent, StatefulSet db: only Deployments restart by default",
		"  Deployment client: another reader cannot restart",
	}
	if diff := cmp.Diff(want, c.ReaderLines()); diff != "" {
		t.Error(diff)
	}
}
