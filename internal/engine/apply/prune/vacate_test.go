package prune

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhosePodsMustLeaveTheirVolume(t *testing.T) {
	const mounts = "spec: {template: {spec: {containers: [{volumeMounts: [{name: v, mountPath: /v}]}], " +
		"volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}}"
	for name, c := range map[string]struct {
		occasion Occasion
		id       string
		want     bool
	}{
		"a database in a prune":               {InUpdate, db, true},
		"one in a replacement":                {InReplacement, db, true},
		"no new pod follows a destroy":        {InDestroy, db, false},
		"a rolling Deployment shares its PVC": {InUpdate, web, false},
	} {
		r := Remover{Occasion: c.occasion}
		if got := r.mountsToVacate(testinput.Object(c.id, mounts)); (len(got) > 0) != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
