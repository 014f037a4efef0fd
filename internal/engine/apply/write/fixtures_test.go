package write

import (
	"errors"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply/ledger"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply/retry"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

const (
	web         = "Deployment.apps/shop/web"
	db          = "StatefulSet.apps/shop/db"
	database    = "Db.example.org/shop/orders"
	databaseCRD = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"
)

var (
	owner    = component.NewOwner("cluster", "shop", "web")
	ourLabel = testinput.Label(object.AnnotationPrefix+"/owner-id", owner.Hash)
)

// offlineWriter returns a writer without a cluster, so a request panics.
func offlineWriter() *Writer {
	s := session.New(session.Options{})
	return &Writer{
		Access:      s,
		Peers:       &session.Peers{},
		Author:      send.Author{Owner: owner},
		Budget:      retry.Start(s, progress.Sink{}, time.Hour),
		Recreations: ledger.New(s, nil, &record.Record{}, owner),
		Mislabelled: &Mislabelled{},
		Situation: func(change *decide.Change, ownership component.Ownership) decide.Situation {
			return decide.Situation{Ownership: ownership, Policies: change.Policies, Digest: change.Digest}
		},
	}
}

// titleOf returns the title of an error about an object; empty for no error.
func titleOf(err error) string {
	if problem, ok := errors.AsType[*fault.ObjectError](err); ok {
		return problem.Title
	}
	if err != nil {
		return err.Error()
	}
	return ""
}
