package wait

import (
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

const (
	web       = "Deployment.apps/shop/web"
	db        = "StatefulSet.apps/shop/db"
	migration = "Job.batch/shop/migrate"
	database  = "Db.example.org/shop/orders"

	// blocked is a StatefulSet whose only pod is unready, and has a superseded revision.
	blocked = "{spec: {updateStrategy: {type: RollingUpdate}}, status: {replicas: 1}}"
)

// offlineWaiter returns a waiter without a cluster, so a request panics.
func offlineWaiter() *Waiter {
	s := session.New(session.Options{})
	return &Waiter{Access: s, Budget: retry.Start(s, progress.Sink{}, time.Hour)}
}

// targetOf returns the target for a change whose live object was seen last.
func targetOf(change *decide.Change) *Target {
	return &Target{Change: change, last: change.Live, Deadline: time.Now().Add(time.Hour)}
}
