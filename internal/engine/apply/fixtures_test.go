package apply

import (
	"time"

	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/ledger"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/restore"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/schedule"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/wait"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

const (
	web         = "Deployment.apps/shop/web"
	db          = "StatefulSet.apps/shop/db"
	migration   = "Job.batch/shop/migrate"
	settings    = "ConfigMap/shop/settings"
	database    = "Db.example.org/shop/orders"
	databaseCRD = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"

	twoReplicas = "spec: {replicas: 2}"
)

// updateOf returns the plan that updates an installed component, whose record has the objects of the changes.
func updateOf(changes ...*decide.Change) *plan.Plan {
	rec := &record.Record{Phase: record.Ready, Installed: true}
	for _, change := range changes {
		rec.Inventory = append(rec.Inventory, record.ItemOf(change.Want))
	}

	p := &plan.Plan{}
	p.Preview.Component.ReadyTimeout = time.Hour
	p.Preview.Baseline = record.NewBaseline(record.Found{Record: rec, Store: record.NewStore(nil, "shop", "web")}, &record.Prior{})
	p.Preview.Desired.Rendered = &desired.Rendered{}
	p.Checked.Changes = changes
	return p
}

// offlineRunner returns the runner of a plan. It has no cluster, so a request panics.
func offlineRunner(p *plan.Plan) *runner {
	s := session.New(session.Options{})
	r := &runner{
		access:       s,
		planner:      plan.Planner{Checker: check.Checker{Access: s, Peers: &session.Peers{}}},
		ledger:       ledger.OfStandIn(s, new(*p.Preview.Baseline.Record), component.Owner{}),
		budget:       retry.Start(s, progress.Sink{}, p.Preview.Component.ReadyTimeout),
		exports:      map[string]string{},
		scaleTargets: sets.New[object.ID](),
	}
	r.backup = restore.NewBackup(s, p, r.ledger, r.budget)
	r.usePlan(p)
	return r
}

// unreadyTarget returns the target for the live object of a change, with a state.
func unreadyTarget(change *decide.Change, state status.State) *wait.Target {
	return &wait.Target{Change: change, Result: status.Result{State: state}}
}

func stepOf(kind schedule.Kind, changes ...*decide.Change) schedule.Step {
	return schedule.Step{Kind: kind, Changes: changes}
}
