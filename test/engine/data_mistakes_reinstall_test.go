package engine_test

import (
	"encoding/base64"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// reinstall installs the chart after its destroy, with other values. These must take effect. Data that has stayed must be
// used again, with its password.
func (l *ledgerStory) reinstall() {
	l.Helper()
	chart := l.plot.chart
	encoded := func(text string) string { return base64.StdEncoding.EncodeToString([]byte(text)) }
	values := map[string]any{"host": "next.example"}

	// A user of Helm starts again like this, and does not think of the Secret.
	startsAnew := l.plot.reinstall == withoutClaims && len(l.listed(l.databases(), l.home())) == 0
	if startsAnew {
		l.runCommand("kubectl delete pvc --all -n " + l.home())
		values["password"] = "configured"
	}
	l.awaitDeletedClaims()
	if claim := l.look()["PersistentVolumeClaim/"+l.home()+"/"+l.first.Claim]; claim == nil {
		l.first = storage{}
	}

	l.setValues(values)
	l.settled = l.look()
	l.runUntilDone(ledgerRun{name: "the user installs again, " + string(l.plot.reinstall), chart: chart})

	l.compare(encoded("next.example"), l.field("Secret/"+l.home()+"/"+l.component.Name+chart.login, "data.host"))
	switch {
	case startsAnew:
		l.compare(encoded("configured"), l.storageInUse(chart).Password)
	case l.first.UID != "":
		l.wantFirstStorageInUse(chart)
	}
}

// awaitDeletedClaims waits for the PVCs that are being deleted, or whose owners are gone.
func (l *ledgerStory) awaitDeletedClaims() {
	l.Helper()
	l.eventuallyIn(commandLimit, "the deleted PVCs are gone", func() bool {
		for _, namespace := range l.targets() {
			for _, claim := range l.listedWithDeleted(cluster.PVCType.Resource, namespace) {
				if claim.GetDeletionTimestamp() != nil || len(claim.GetOwnerReferences()) > 0 && l.look().ownerOf(&claim) == nil {
					return false
				}
			}
		}
		return true
	})
}
