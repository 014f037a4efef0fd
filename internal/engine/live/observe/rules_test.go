package observe

import (
	"maps"
	"slices"
	"strconv"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

func parse(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	obj := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(text), &obj.Object); err != nil {
		t.Fatal(err)
	}
	return obj
}

func TestOwnershipByOwnerLabels(t *testing.T) {
	s, us := session.New(session.Options{}), component.NewOwner("id", "shop", "web")
	for name, c := range map[string]struct {
		labelledBy component.Owner
		controlled bool
		want       component.Ownership
	}{
		"our marks":                          {us, false, component.Ours},
		"our marks, and a controller":        {us, true, component.Ours},
		"only our label":                     {component.Owner{Hash: us.Hash}, false, component.Ours},
		"a controller has copied our label":  {component.Owner{Hash: us.Hash}, true, component.Foreign},
		"no marks":                           {component.Owner{}, false, component.Unowned},
		"only a controller":                  {component.Owner{}, true, component.Foreign},
		"another tool":                       {component.Owner{ID: "tool/a", Hash: "h"}, false, component.Foreign},
		"this component in a former cluster": {component.NewOwner("former", "shop", "web"), false, component.Unowned},
	} {
		t.Run(name, func(t *testing.T) {
			live := parse(t, "kind: Pod")
			if c.controlled {
				live = parse(t, "metadata: {ownerReferences: [{kind: Job, name: j, controller: true}]}")
			}
			got, err := OwnershipOf(t.Context(), s, s.OwnerLabels().Put(&component.Want{Object: live}, c.labelledBy), nil, us, component.Component{
				Namespace: "shop", Name: "web",
			})
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestTheStrictestDeletePolicyWins(t *testing.T) {
	for name, c := range map[string]struct {
		recorded   component.DeletePolicy
		annotation string
		want       component.DeletePolicy
	}{
		"the live object asks to stay": {component.DeleteDelete, "orphan", component.DeleteOrphan},
		"the record asks to keep it":   {component.DeleteOrphan, "delete", component.DeleteOrphan},
		"neither does":                 {component.DeleteDelete, "delete", component.DeleteDelete},
	} {
		t.Run(name, func(t *testing.T) {
			item := record.Item{Traits: record.Traits{DeletePolicy: c.recorded}}
			ReadOwnership(session.New(session.Options{}), &item,
				parse(t, "metadata: {annotations: {terraform-provider-component/delete-policy: "+c.annotation+"}}"), false)
			if diff := cmp.Diff(c.want, item.DeletePolicy); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhichLiveKeepMarksCount(t *testing.T) {
	const (
		ofFlux = "annotations: {kustomize.toolkit.fluxcd.io/prune: disabled}"
		ofHelm = "annotations: {helm.sh/resource-policy: keep}"
		byHand = ", managedFields: [{manager: kubectl-annotate, operation: Update, fieldsType: FieldsV1, " +
			"fieldsV1: {'f:metadata': {'f:annotations': {'f:kustomize.toolkit.fluxcd.io/prune': {}}}}}]"
	)
	for name, c := range map[string]struct {
		traits   record.Traits
		metadata string
		stays    bool
	}{
		"an annotation":                   {record.Traits{}, ofFlux, true},
		"a label":                         {record.Traits{}, "labels: {kustomize.toolkit.fluxcd.io/prune: disabled}", true},
		"no mark":                         {record.Traits{}, "labels: {app: shop}", false},
		"the manifest says delete":        {record.Traits{DeleteExplicit: true}, ofFlux, false},
		"the live object says delete":     {record.Traits{}, "annotations: {helm.sh/resource-policy: keep, p/delete-policy: delete}", false},
		"another annotation is invalid":   {record.Traits{}, "annotations: {helm.sh/resource-policy: keep, p/apply-order: x}", true},
		"a hook has the mark of Flux":     {record.Traits{Hook: true}, ofFlux, false},
		"a hook has the mark of Helm":     {record.Traits{Hook: true}, ofHelm, true},
		"somebody has annotated a hook":   {record.Traits{Hook: true}, ofFlux + byHand, true},
		"Helm keeps a patched object":     {record.Traits{IsPatch: true}, ofHelm, false},
		"somebody keeps a patched object": {record.Traits{IsPatch: true}, ofFlux + byHand, false},
	} {
		item := record.Item{Traits: c.traits}
		item.DeletePolicy = component.DeleteDelete
		ReadOwnership(session.New(session.Options{AnnotationPrefix: "p"}), &item, parse(t, "metadata: {"+c.metadata+"}"), true)
		if stays := item.DeletePolicy == component.DeleteOrphan; stays != c.stays {
			t.Errorf("%s: got the policy %s", name, item.DeletePolicy)
		}
	}
}

func TestALiveAnnotationOnlyPreventsDeletions(t *testing.T) {
	policies := map[string]component.DeletePolicy{
		"delete": component.DeleteDelete, "orphan": component.DeleteOrphan,
		"orphan-on-apply": component.DeleteOrphanOnApply, "orphan-on-delete": component.DeleteOrphanOnDelete,
	}
	for annotation, live := range policies {
		pvc := parse(t, "metadata: {annotations: {terraform-provider-component/delete-policy: "+annotation+"}}")
		for _, recorded := range policies {
			for _, adopted := range []bool{false, true} {
				before := record.Item{ID: object.ID{Kind: "PersistentVolumeClaim"}}
				before.DeletePolicy, before.Adopted = recorded, adopted
				after := before
				ReadOwnership(session.New(session.Options{}), &after, pvc, false)
				for _, destroy := range []bool{false, true} {
					want := leave.ByPolicy(before, destroy).Stays() || live.Orphans(destroy)
					if stays := leave.ByPolicy(after, destroy).Stays(); stays != want {
						t.Errorf("recorded %s, live %s, adopted %t, destroy %t: it stays: %t", recorded, live, adopted, destroy, stays)
					}
				}
			}
		}
	}
}

func TestListsAreFew(t *testing.T) {
	for name, c := range map[string]struct {
		namespaces, want int
	}{
		"one list for each namespace":  {ManyNamespaces, ManyNamespaces},
		"one list for many namespaces": {ManyNamespaces + 1, 1},
	} {
		t.Run(name, func(t *testing.T) {
			var items []record.Item
			for i := range 30 {
				items = append(items, record.Item{ID: object.ID{Kind: "Pod", Namespace: strconv.Itoa(i % c.namespaces), Name: strconv.Itoa(i)}})
			}
			if diff := cmp.Diff(c.want, len(listTargets(items))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestUnreadConfig(t *testing.T) {
	for name, c := range map[string]struct {
		status string
		want   []string
	}{
		"all pods are new": {"replicas: 1, updatedReplicas: 1", []string{"ConfigMap/a/former", "ConfigMap/b/used", "Secret/a/used"}},
		"former pods may read anything in their namespace": {"replicas: 2, updatedReplicas: 1", []string{"ConfigMap/b/used"}},
	} {
		t.Run(name, func(t *testing.T) {
			var items []record.Item
			for _, key := range []string{"ConfigMap/a/used", "ConfigMap/a/former", "ConfigMap/b/used", "Secret/a/used", "Service/a/s"} {
				id, err := object.ParseID(key)
				if err != nil {
					t.Fatal(err)
				}
				items = append(items, record.Item{Key: key, ID: id})
			}
			live := parse(t,
				`{apiVersion: apps/v1, kind: Deployment, metadata: {namespace: a, name: d, generation: 2}, `+
					`spec: {template: {spec: {volumes: [{configMap: {name: used}}]}}}, status: {observedGeneration: 2, `+c.status+"}}")
			if diff := cmp.Diff(c.want, slices.Sorted(maps.Keys(UnusedConfig(items, LiveObjects{object.IDOf(live): live})))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// What the plan could not know is filled in when the cluster answers.
func TestResolvedObjects(t *testing.T) {
	gadget := schema.GroupVersionKind{Group: "example.net", Version: "v1", Kind: "Gadget"}
	for name, c := range map[string]struct {
		manifest   string
		namespaced bool
		want       string
	}{
		"a namespaced kind gets the namespace of the component": {`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: g}}`, true,
			"Gadget.example.net/app/g"},
		"a namespaced kind keeps the namespace that is written": {`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: g, namespace: b}}`,
			true, "Gadget.example.net/b/g"},
		"a cluster-scoped kind loses its namespace": {`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: g, namespace: b}}`,
			false, "Gadget.example.net/g"},
		"a cluster-scoped kind without one stays without": {`{apiVersion: example.net/v1, kind: Gadget, metadata: {name: g}}`, false,
			"Gadget.example.net/g"},
	} {
		t.Run(name, func(t *testing.T) {
			obj := parse(t, c.manifest)
			key := object.IDOf(obj).String()
			got := WithType(&component.Want{Key: key, ID: object.IDOf(obj), Object: obj},
				object.Type{GVK: gadget, Resource: gadget.GroupVersion().WithResource("gadgets"), Namespaced: c.namespaced}, "app")
			if diff := cmp.Diff([]string{c.want, c.want, key}, []string{got.ID.String(), gotID(got), got.Key}); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// gotID is the identity of the object as it is sent.
func gotID(want *component.Want) string {
	id := want.ID
	id.Namespace = want.Object.GetNamespace()
	return id.String()
}
