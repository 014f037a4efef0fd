package refresh

import (
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

// Objects that the rows of the tables are about.
const (
	web      = "Deployment.apps/shop/web"
	db       = "StatefulSet.apps/shop/db"
	job      = "Job.batch/shop/migrate"
	settings = "ConfigMap/shop/settings"
	login    = "Secret/shop/login"
	data     = "PersistentVolumeClaim/shop/data"
	widget   = "Widget.example.com/shop/w"
	widgets  = "CustomResourceDefinition.apiextensions.k8s.io/widgets.example.com"
	role     = "ClusterRole.rbac.authorization.k8s.io/reader"
)

// Parts of workloads.
const (
	mountsData  = "spec: {template: {spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]}}}"
	hasTemplate = "spec: {volumeClaimTemplates: [{metadata: {name: data}}]}"
)

var (
	shop      = component.NewOwner("cluster", "shop", "shop")
	ownLabel  = testinput.Label(object.AnnotationPrefix+"/owner-id", shop.Hash)
	lostLabel = testinput.Label(object.AnnotationPrefix+"/owner-id", "another")
)

// trait is one way in which an item differs from that of an ordinary, ready object.
type trait = func(*record.Item)

func itemOf(id string, traits ...trait) record.Item {
	item := record.Item{Key: id, ID: testinput.ID(id), Phase: record.ItemReady, Digest: "digest", Live: "applied"}
	item.APIVersion = testinput.Object(id).GetAPIVersion()
	item.Namespaced = item.ID.Namespace != ""
	planned()(&item)
	for _, change := range traits {
		change(&item)
	}
	return item
}

// planned gives an item the JSON of an object with the parts of [testinput.Object].
func planned(parts ...string) trait {
	return func(item *record.Item) {
		manifest := testinput.Object(item.Key, parts...)
		manifest.SetUID("")
		item.Planned = object.LeafText(manifest.Object)
	}
}

func inPhase(phase record.ItemPhase) trait { return func(item *record.Item) { item.Phase = phase } }

func asHook(item *record.Item)         { item.Hook = true }
func ofOthers(item *record.Item)       { item.OwnedByOthers = true }
func asPatch(item *record.Item)        { item.IsPatch = true }
func postponed(item *record.Item)      { item.Postponed = true }
func createdOnce(item *record.Item)    { item.Digest = record.CreateOnceDigest }
func withoutJSON(item *record.Item)    { item.Planned = "" }
func withPurgeOrder(item *record.Item) { item.PurgeOrder = new(0) }
func expiring(item *record.Item)       { item.Expires = true }

// refresherOf returns the refresher of the component shop/shop. It has no cluster, so a request panics.
func refresherOf(items ...record.Item) *refresher {
	r := &refresher{
		in: Input{
			Access:    session.New(session.Options{ReclaimedFieldManagers: []string{"kubectl"}}),
			Component: component.Identity{Namespace: "shop", Name: "shop"},
			Owner:     shop,
			Record: &record.Record{
				Namespace: "shop",
				Name:      "shop",
				OwnerID:   shop.ID,
				Key:       []byte("key"),
				Phase:     record.Ready,
				Inventory: items,
			},
		},
		lastSeen: map[string]record.LastSeen{},
		unlisted: observe.LiveObjects{},
		result: Result{
			StateJSON:  map[string]string{},
			Hashes:     map[string]string{},
			Changes:    map[string]string{},
			DataOwners: map[string]loss.Snapshot{},
			findings:   map[string]*record.PrivateItem{},
		},
	}
	for _, item := range items {
		r.result.findings[item.Key] = &record.PrivateItem{}
	}
	return r
}

// circumstance changes a refresher for one row.
type circumstance = func(*refresher)

func asUsual(*refresher)        {}
func takingOver(r *refresher)   { r.in.Record.Release = &record.Release{Namespace: "shop", Name: "shop"} }
func recordIsLost(r *refresher) { r.in.Lost = true }

func all(circumstances ...circumstance) circumstance {
	return func(r *refresher) {
		for _, change := range circumstances {
			change(r)
		}
	}
}

// liveOf returns the result of a LIST. It skips objects that are nil.
func liveOf(objects ...*unstructured.Unstructured) observe.LiveObjects {
	live := observe.LiveObjects{}
	for _, obj := range objects {
		if obj != nil {
			live[object.IDOf(obj)] = obj
		}
	}
	return live
}

// pvcsNamed returns the PVCs of the namespace shop. A name that ends with "!" is that of a terminating one.
func pvcsNamed(names string) (pvcs []metav1.PartialObjectMetadata) {
	for name := range strings.FieldsSeq(names) {
		name, isTerminating := strings.CutSuffix(name, "!")
		pvc := metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{Namespace: "shop", Name: name}}
		if isTerminating {
			pvc.DeletionTimestamp = &metav1.Time{}
		}
		pvcs = append(pvcs, pvc)
	}
	return pvcs
}

// textOf joins the titles and lines of warnings.
func textOf(warnings []fault.Warning) string {
	var lines []string
	for _, warning := range warnings {
		lines = append(append(lines, warning.Title), warning.Lines...)
	}
	return strings.Join(lines, "\n")
}

// wantWarning checks that some warnings contain a text. For the empty text, there must be none.
func wantWarning(t *testing.T, name string, warnings []fault.Warning, want string) {
	t.Helper()
	if got := textOf(warnings); !strings.Contains(got, want) || (want == "" && got != "") {
		t.Errorf("%s: got %q, want %q", name, got, want)
	}
}
