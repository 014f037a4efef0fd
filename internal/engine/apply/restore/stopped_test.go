package restore

import (
	"context"
	"errors"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhichStoppedWorkloadsARollbackDoesNotScale(t *testing.T) {
	for name, former := range map[string]formerObject{
		"one that was recreated with its replicas": {settled: true, recreated: true},
		"one whose content was refused":            {err: testinput.ErrDenied},
	} {
		before := testchange.Of(decide.Update, web, testchange.Manifest("spec: {replicas: 2}"))
		former.change = before
		o := former
		r := offlineRollback()
		r.outcome.former = []*formerObject{&o}
		r.StoppedByHooks = func(context.Context) ([]*decide.Change, error) { return []*decide.Change{before}, nil }

		if err := r.startStopped(t.Context()); err != nil || o.settled != former.settled || !errors.Is(o.err, former.err) {
			t.Errorf("%s: got %+v, %v", name, o, err)
		}
	}
}
