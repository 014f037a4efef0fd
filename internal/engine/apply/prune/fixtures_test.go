package prune

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/safeguard"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

const (
	web         = "Deployment.apps/shop/web"
	db          = "StatefulSet.apps/shop/db"
	data        = "PersistentVolumeClaim/shop/data"
	login       = "Secret/shop/login"
	database    = "Db.example.org/shop/orders"
	databaseCRD = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"
)

// offlineRemover returns a remover without a cluster, so a request panics.
func offlineRemover() *Remover {
	s := session.New(session.Options{})
	return &Remover{
		Access: s,
		Guard:  safeguard.NewSafeguard(s, &session.Peers{}, component.Owner{}, component.Component{}, nil),
		onGone: func(*leave.Fate) {},
	}
}

// removalOf returns what a destroy does with an object.
func removalOf(id string, traits record.Traits) *leave.Fate {
	return leave.ByPolicy(record.Item{Key: id, ID: testinput.ID(id), Traits: traits}, true)
}

var (
	deleted  = record.Traits{}
	orphaned = record.Traits{DeletePolicy: component.DeleteOrphan}
	patched  = record.Traits{IsPatch: true, OwnedByOthers: true}
)
