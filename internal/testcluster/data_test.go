package testcluster

import (
	"context"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/tools/clientcmd"
	"sigs.k8s.io/yaml"
)

const lossWarning = "Warning: 1 object of component shop/db will be deleted with its data\n\n  with component.db,\n\n"

func TestNamed(t *testing.T) {
	const claim = "PersistentVolumeClaim/shop/data"
	for name, test := range map[string]struct {
		printed string
		want    []string
	}{
		"a line begins with the key": {
			lossWarning + " " + claim + "   of Namespace/other\n Namespace/shop\n", []string{"Namespace/shop", claim},
		},
		"the manifests are unknown":     {"Warning: Component shop/db may lose data\n PersistentVolume/v\n", []string{"PersistentVolume/v"}},
		"a claim is recreated":          {"Warning: 1 object will be deleted and recreated\n " + claim + "\n", []string{claim}},
		"an unbound claim is recreated": {"Warning: 1 object will be deleted and recreated\n " + claim + "   it holds no data\n", nil},
		"variables are unknown":         {"Warning: 1 object may be deleted with its data\n " + claim + "\n", []string{claim}},
		"colours and frames do not matter": {
			"\x1b[33m│\x1b[0m \x1b[0m\x1b[1m\x1b[33mWarning: \x1b[0m\x1b[1mComponent a/b may lose data\x1b[0m\n" +
				"\x1b[33m│\x1b[0m \x1b[0m " + claim + "\n",
			[]string{claim},
		},
		"what stays is not named":      {lossWarning + "Warning: 1 object will stay in the cluster\n " + claim + "\n", nil},
		"a StatefulSet names no claim": {lossWarning + " StatefulSet.apps/shop/db\n", nil},
		"an error names nothing":       {lossWarning + "Error: Component shop/db may lose data\n " + claim + "\n", nil},
		"the changes are no warning":   {"  - \"" + claim + "\" = \"deleted\"\n " + claim + "\n", nil},
	} {
		t.Run(name, func(t *testing.T) {
			if diff := cmp.Diff(test.want, slices.Sorted(maps.Keys(NamedLosses(test.printed).uids))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// actor sends requests under one user agent, in the namespace of a test.
type actor struct {
	*testing.T
	client    dynamic.Interface
	namespace string
}

func newActor(t *testing.T, agent, namespace string) actor {
	config, err := clientcmd.BuildConfigFromFlags("", Kubeconfig(t))
	if err != nil {
		t.Fatal(err)
	}
	config.UserAgent, config.QPS = agent, -1
	return actor{t, dynamic.NewForConfigOrDie(config), namespace}
}

func (a actor) must(err error) {
	a.Helper()
	if err != nil {
		a.Fatal(err)
	}
}

func (a actor) at(resource schema.GroupVersionResource) dynamic.ResourceInterface {
	if resource == volumeResource || resource == namespaces || resource == definitions {
		return a.client.Resource(resource)
	}
	return a.client.Resource(resource).Namespace(a.namespace)
}

func (a actor) create(manifest string) *unstructured.Unstructured {
	a.Helper()
	obj := &unstructured.Unstructured{}
	a.must(yaml.Unmarshal([]byte(manifest), &obj.Object))
	resource, _ := meta.UnsafeGuessKindToResource(obj.GroupVersionKind())
	created, err := a.at(resource).Create(a.Context(), obj, metav1.CreateOptions{})
	a.must(err)
	return created
}

func (a actor) patch(resource schema.GroupVersionResource, name, patch string) {
	a.Helper()
	_, err := a.at(resource).Patch(a.Context(), name, types.MergePatchType, []byte(patch), metav1.PatchOptions{})
	a.must(err)
}

func (a actor) delete(resource schema.GroupVersionResource, name string, policy metav1.DeletionPropagation) {
	a.Helper()
	a.must(a.at(resource).Delete(a.Context(), name, metav1.DeleteOptions{PropagationPolicy: &policy}))
}

// await waits until a field of an object has a value; "<nil>" if the field or the object does not exist.
func (a actor) await(resource schema.GroupVersionResource, name, field, want string) {
	a.Helper()
	a.must(wait.PollUntilContextTimeout(a.Context(), 20*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		var value any
		if obj, err := a.at(resource).Get(ctx, name, metav1.GetOptions{}); err == nil {
			value, _, _ = unstructured.NestedFieldNoCopy(obj.Object, strings.Split(field, ".")...)
		}
		return fmt.Sprint(value) == want, nil
	}))
}

const (
	claimSpec  = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
	background = metav1.DeletePropagationBackground
)

// claim creates the claim "data", and returns the name of its volume.
func (a actor) claim(metadata string) string {
	a.Helper()
	claim := a.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, " + metadata + "}, spec: " + claimSpec + "}")
	a.await(pvcResource, "data", "status.phase", "Bound")
	return "pvc-" + string(claim.GetUID())
}

func (a actor) dropClaim() {
	a.Helper()
	a.delete(pvcResource, "data", background)
	a.await(pvcResource, "data", "kind", "<nil>")
}

// set creates the StatefulSet "db" with two replicas and a retention policy.
func (a actor) set(policy string) {
	a.Helper()
	a.create(`{apiVersion: apps/v1, kind: StatefulSet, metadata: {name: db}, spec: {replicas: 2, selector: {matchLabels: {app: db}},
  persistentVolumeClaimRetentionPolicy: {` + policy + `}, volumeClaimTemplates: [{metadata: {name: data}, spec: ` + claimSpec + `}],
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}}}`)
	a.await(statefulSets, "db", "status.readyReplicas", "2")
}

func (a actor) scale(replicas int) {
	a.Helper()
	a.patch(statefulSets, "db", fmt.Sprintf(`{"spec": {"replicas": %d}}`, replicas))
}

// ephemeralPod creates the pod "p", which has the claim "p-scratch".
func (a actor) ephemeralPod() {
	a.Helper()
	a.await(schema.GroupVersionResource{Version: "v1", Resource: "serviceaccounts"}, "default", "kind", "ServiceAccount")
	a.create(`{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [{name: c, image: c}],
  volumes: [{name: scratch, ephemeral: {volumeClaimTemplate: {spec: ` + claimSpec + `}}}]}}`)
	a.await(pvcResource, "p-scratch", "status.phase", "Bound")
}

var definitions = schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}

// caches is a custom type whose plural does not follow from its kind.
func (a actor) caches() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: a.namespace + ".example", Version: "v1", Resource: "redis"}
}

// customOwner creates the custom resource "cache", which owns the claim "data".
func (a actor) customOwner() {
	a.Helper()
	group := a.caches().Group
	a.create(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: redis.` + group + `},
  spec: {group: ` + group + `, scope: Namespaced, names: {kind: Redis, plural: redis, singular: cache},
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`)
	a.Cleanup(func() { _ = a.at(definitions).Delete(context.Background(), "redis."+group, metav1.DeleteOptions{}) })
	owner := &unstructured.Unstructured{Object: map[string]any{
		"apiVersion": group + "/v1", "kind": "Redis", "metadata": map[string]any{"name": "cache"},
	}}
	a.must(wait.PollUntilContextTimeout(a.Context(), 20*time.Millisecond, 2*time.Minute, true, func(ctx context.Context) (bool, error) {
		// The check finds the type of an owner in discovery, which can lag behind the first create.
		served, err := readerOf(a.T, Kubeconfig(a.T)).typeOf(metav1.OwnerReference{APIVersion: group + "/v1", Kind: "Redis"})
		if served == nil {
			return false, err
		}
		created, err := a.at(a.caches()).Create(ctx, owner, metav1.CreateOptions{})
		if err == nil {
			owner = created
		}
		return err == nil, nil
	}))
	a.claim(fmt.Sprintf("ownerReferences: [{apiVersion: %s/v1, kind: Redis, name: cache, uid: %s}]", group, owner.GetUID()))
}

// scene is a test of the check. The actor "we" has the user agent of the provider.
type scene struct {
	we, others actor
	volume     string
	// approved is set by a scene whose plan is older than the apply.
	approved *Approval
}

func (s *scene) retainedVolume() {
	s.volume = s.others.claim("")
	s.others.patch(volumeResource, s.volume, `{"spec": {"persistentVolumeReclaimPolicy": "Retain"}}`)
	s.others.dropClaim()
}

func (s *scene) reclaim() {
	s.we.patch(volumeResource, s.volume, `{"spec": {"persistentVolumeReclaimPolicy": "Delete"}}`)
}

func TestDataWatch(t *testing.T) {
	const data, first, second = "PersistentVolumeClaim/NS/data", "PersistentVolumeClaim/NS/data-db-0", "PersistentVolumeClaim/NS/data-db-1"
	configMaps := schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
	nothing := func(*scene) {}
	claim := func(s *scene) { s.we.claim("") }
	set := func(policy string) func(*scene) { return func(s *scene) { s.we.set(policy) } }
	deleteClaim := func(s *scene) { s.we.delete(pvcResource, "data", background) }
	deleteNamespace := func(s *scene) { s.we.delete(namespaces, s.we.namespace, background) }
	customOwner := func(s *scene) { s.others.customOwner() }
	deleteOwner := func(s *scene) { s.we.delete(s.we.caches(), "cache", background) }
	ownedBy := func(names ...string) func(*scene) {
		return func(s *scene) {
			var owners []string
			for _, name := range names {
				owner := s.we.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: " + name + "}}")
				owners = append(owners, fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, name: %s, uid: %s}", name, owner.GetUID()))
			}
			s.we.claim("ownerReferences: [" + strings.Join(owners, ", ") + "]")
		}
	}
	for name, test := range map[string]struct {
		before, apply func(*scene)
		named         string
		unnamed       []string
	}{
		"a claim is deleted":            {claim, deleteClaim, "", []string{data}},
		"a claim covers its volume":     {claim, func(s *scene) { s.we.dropClaim() }, data, nil},
		"a longer name covers nothing":  {claim, deleteClaim, first, []string{data}},
		"a claim is recreated":          {claim, func(s *scene) { s.we.dropClaim(); claim(s) }, "", []string{data}},
		"a claim exists only meanwhile": {nothing, func(s *scene) { claim(s); s.we.dropClaim() }, "", []string{data}},
		"a Namespace is deleted":        {claim, deleteNamespace, "", []string{data}},
		"a Namespace covers its claims": {claim, deleteNamespace, "Namespace/NS", nil},
		"a claim is newer than the plan": {func(s *scene) {
			claim(s)
			approved := Approve(s.we.T, Kubeconfig(s.we.T), lossWarning+" "+pvcKey(s.we.namespace, "data"))
			s.approved = &approved
			s.others.dropClaim()
			s.others.claim("")
		}, deleteClaim, "", []string{data}},
		"the only owner is deleted":                 {ownedBy("a"), func(s *scene) { s.we.delete(configMaps, "a", background) }, "", []string{data}},
		"another owner stays":                       {ownedBy("a", "b"), func(s *scene) { s.we.delete(configMaps, "a", background) }, "", nil},
		"a custom resource takes its claim with it": {customOwner, deleteOwner, "", []string{data}},
		"the claim of a custom resource is named":   {customOwner, deleteOwner, data, nil},
		"a custom resource is deleted with its CRD": {customOwner, func(s *scene) {
			name := s.we.caches().GroupResource().String()
			s.we.delete(definitions, name, background)
			s.we.await(definitions, name, "kind", "<nil>")
		}, "", []string{data}},
		"a claim was never bound": {func(s *scene) {
			s.we.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {storageClassName: absent, " + claimSpec[1:] + "}")
		}, deleteClaim, "", nil},
		"a StatefulSet takes its claims with it": {
			set("whenDeleted: Delete"), func(s *scene) { s.we.delete(statefulSets, "db", background) }, first, []string{second},
		},
		"a StatefulSet orphans its claims": {
			set("whenDeleted: Delete"), func(s *scene) { s.we.delete(statefulSets, "db", metav1.DeletePropagationOrphan) }, "", nil,
		},
		"a StatefulSet scales down":        {set("whenScaled: Delete"), func(s *scene) { s.we.scale(1) }, "", []string{second}},
		"a StatefulSet retains its claims": {set("whenDeleted: Delete"), func(s *scene) { s.we.scale(0) }, "", nil},
		"a scale-up is undone": {set("whenScaled: Delete"), func(s *scene) {
			s.others.scale(3)
			s.we.await(statefulSets, "db", "status.readyReplicas", "3")
			s.we.scale(2)
			s.we.await(pvcResource, "data-db-2", "kind", "<nil>")
		}, "", []string{"PersistentVolumeClaim/NS/data-db-2"}},
		"a claim without a pod outlives a new policy": {func(s *scene) {
			s.we.set("")
			s.we.scale(1)
			s.we.await(pods, "db-1", "kind", "<nil>")
		}, func(s *scene) {
			s.we.patch(statefulSets, "db", `{"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}}`)
		}, "", nil},
		"a claim was doomed before": {
			func(s *scene) { s.we.set("whenScaled: Delete"); s.we.scale(1) },
			func(s *scene) { s.we.await(pvcResource, "data-db-1", "kind", "<nil>") }, "", nil,
		},
		"others delete a claim":        {claim, func(s *scene) { s.others.dropClaim() }, "", nil},
		"others scale down":            {set("whenScaled: Delete"), func(s *scene) { s.others.scale(0) }, "", nil},
		"a released volume is deleted": {(*scene).retainedVolume, (*scene).reclaim, "", []string{"PersistentVolume/VOLUME"}},
		"a released volume is named":   {(*scene).retainedVolume, (*scene).reclaim, "PersistentVolume/VOLUME", nil},
		"a pod takes its ephemeral claim with it": {
			func(s *scene) { s.we.ephemeralPod() }, func(s *scene) { s.we.delete(pods, "p", background) }, "", nil,
		},
		"an ephemeral claim exists only meanwhile": {nothing, func(s *scene) {
			s.we.ephemeralPod()
			s.we.delete(pods, "p", background)
			s.we.await(pvcResource, "p-scratch", "kind", "<nil>")
		}, "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			namespace := fmt.Sprintf("watch-%08x", rand.Uint32())
			s := &scene{we: newActor(t, providerAgent, namespace), others: newActor(t, "kubectl", namespace), volume: "none"}
			s.others.create("{apiVersion: v1, kind: Namespace, metadata: {name: " + namespace + "}}")
			t.Cleanup(func() { Vacate(t, s.others.client, namespace) })
			test.before(s)
			approved := NamedLosses(lossWarning + " " + strings.NewReplacer("NS", namespace, "VOLUME", s.volume).Replace(test.named))
			if s.approved != nil {
				approved = *s.approved
			}
			watch := WatchData(t, Scope{Kubeconfig: Kubeconfig(t), Namespace: namespace, Mentions: "PersistentVolume/" + s.volume})
			test.apply(s)
			var unnamed []string
			for _, loss := range watch.losses(t, approved) {
				if !loss.Named {
					unnamed = append(unnamed, strings.NewReplacer(namespace, "NS", s.volume, "VOLUME").Replace(loss.Key))
				}
			}
			if diff := cmp.Diff(test.unnamed, unnamed); diff != "" {
				t.Error(diff)
			}
		})
	}
}
