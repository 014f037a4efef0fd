package safeguard

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

const (
	shop        = "Namespace/shop"
	databaseCRD = "CustomResourceDefinition.apiextensions.k8s.io/dbs.example.org"
	apiService  = "APIService.apiregistration.k8s.io/v1.example.org"
	database    = "Db.example.org/shop/orders"
	login       = "Secret/shop/login"
	operator    = "Deployment.apps/infra/operator"
)

// managedDatabases is the root for a kind in additional_managed_types.
var managedDatabases = cascadeRoot{id: object.ID{Group: "example.org", Kind: "Db"}, stays: true}

type (
	removalList = leave.Fates
	changeList  = []*decide.Change
)

func rootOf(id string) cascadeRoot { return cascadeRoot{id: testinput.ID(id)} }

func deletionOf(id string) *leave.Fate {
	return &leave.Fate{Item: record.Item{Key: id, ID: testinput.ID(id)}}
}

// orphaningOf returns the removal of an object that stays in the cluster.
func orphaningOf(id string, traits record.Traits) *leave.Fate {
	removal := deletionOf(id)
	removal.Keep(leave.Policy, "")
	removal.Item.Traits = traits
	return removal
}

// keptFor returns the removal of an object that stays for a reason.
func keptFor(reason leave.Reason, id string) *leave.Fate {
	removal := deletionOf(id)
	removal.Keep(reason, "")
	removal.Item.Adopted = reason == leave.Adopted
	return removal
}

func occupantNamed(id string) *occupant {
	parsed := testinput.ID(id)
	return &occupant{id: parsed, ObjectMeta: metav1.ObjectMeta{Namespace: parsed.Namespace, Name: parsed.Name}}
}

// scanOf returns the result for a root with one occupant.
func scanOf(root cascadeRoot, judged outcome, id string) scanResult {
	return scanResult{cascadeRoot: root, byOutcome: map[outcome][]*occupant{judged: {occupantNamed(id)}}}
}

// offlineSafeguard returns the safeguard of a prune that has no cluster.
func offlineSafeguard() Safeguard {
	return NewSafeguard(session.New(session.Options{}), &session.Peers{}, component.Owner{ID: "ours"}, component.Component{}, nil)
}
