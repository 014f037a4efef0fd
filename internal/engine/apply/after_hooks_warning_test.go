package apply

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/restore"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichDownWorkloadsTheUserHasToBringBack(t *testing.T) {
	type changes = []*decide.Change
	fixed := changes{testchange.Of(decide.Keep, web, testchange.Manifest(twoReplicas))}
	for name, c := range map[string]struct {
		stopped, deleted changes
		failure          error
		rolledBack, want bool
	}{
		"one whose manifest has no replicas": {
			stopped: changes{testchange.Of(decide.Keep, web)}, failure: testinput.ErrDenied, want: true,
		},
		"none that the next apply starts":     {stopped: fixed, failure: testinput.ErrDenied},
		"one that is stopped after a success": {stopped: fixed, want: true},
		"or after a rollback":                 {stopped: fixed, failure: testinput.ErrDenied, rolledBack: true, want: true},
		"none whose manifest asks for a stop": {
			stopped: changes{testchange.Of(decide.Update, web, testchange.Manifest("spec: {replicas: 0}"))},
		},
		"an unchanged one that stays deleted": {deleted: fixed, want: true},
		"not while the update is unfinished":  {deleted: fixed, failure: testinput.ErrDenied},
		"no deleted one that has changed":     {deleted: changes{testchange.Of(decide.Update, web)}},
	} {
		var r runner
		if c.rolledBack {
			r.rolledBack = &restore.Outcome{}
		}
		if got := downWorkloadLines(c.stopped, c.deleted, r.isUpdateOver(c.failure)); (len(got) > 0) != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}
