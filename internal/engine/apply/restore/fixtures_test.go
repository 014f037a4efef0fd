package restore

import (
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/ledger"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

const (
	web         = "Deployment.apps/shop/web"
	db          = "StatefulSet.apps/shop/db"
	settings    = "ConfigMap/shop/settings"
	database    = "Db.example.org/shop/orders"
	databaseCRD = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"
)

// offlineRollback returns the rollback of a component that was Ready. It has no cluster, so a request panics.
func offlineRollback() *Rollback {
	s := session.New(session.Options{})
	budget := retry.Start(s, progress.Sink{}, time.Minute)
	return &Rollback{
		Access:          s,
		Backup:          &record.Backup{Record: &record.Record{Phase: record.Ready}},
		Ledger:          ledger.New(s, nil, &record.Record{}, component.Owner{}),
		Waiter:          &wait.Waiter{Access: s, Budget: budget},
		Budget:          budget,
		isWaitLimitOver: func() bool { return false },
	}
}

// restoredObject returns an object of the component that a rollback has written.
func restoredObject(id string, traits ...testchange.Trait) *formerObject {
	return &formerObject{
		original: record.Original{Key: id, Object: testinput.Object(id)},
		change:   testchange.Of("", id, traits...),
		wasOurs:  true,
		live:     testinput.Object(id),
		settled:  true,
	}
}
