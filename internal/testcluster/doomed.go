package testcluster

import (
	"context"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const claimKind, volumeKind = "PersistentVolumeClaim", "PersistentVolume"

var (
	claims       = corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")
	volumes      = corev1.SchemeGroupVersion.WithResource("persistentvolumes")
	namespaces   = corev1.SchemeGroupVersion.WithResource("namespaces")
	pods         = corev1.SchemeGroupVersion.WithResource("pods")
	statefulSets = appsv1.SchemeGroupVersion.WithResource("statefulsets")
)

// datum is a claim or a volume at one moment.
type datum struct {
	uid types.UID
	// doom says why Kubernetes deletes the object without a further request; empty if it stays.
	doom string
	// partner is the key of the claim of a volume, or the name of the volume of a claim.
	partner string
	// owners are the names in the owner references.
	owners    []string
	ephemeral bool
	// unbound means that a claim has never had a volume, and so holds no data.
	unbound bool
	// stranded means that the cluster serves the kind of none of the owners. Kubernetes collects such a claim at
	// the latest when the kind returns.
	stranded bool
}

// reader reads a cluster as its administrator.
//
// Controllers delete data after the request that causes it. It predicts what they will do, so
// that no test has to wait for them. It shares no code with the provider, whose predictions it checks.
type reader struct {
	ctx context.Context
	connection
}

type connection struct {
	client    dynamic.Interface
	discovery discovery.DiscoveryInterface
}

// clients caches the connections by kubeconfig.
var clients sync.Map

func readerOf(tb testing.TB, kubeconfig string) reader {
	tb.Helper()
	client, ok := clients.Load(kubeconfig)
	if !ok {
		config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
		if err != nil {
			tb.Fatal(err)
		}
		config.QPS = -1
		config.WarningHandler = rest.NoWarnings{}
		opened := connection{dynamic.NewForConfigOrDie(config), discovery.NewDiscoveryClientForConfigOrDie(config)}
		client, _ = clients.LoadOrStore(kubeconfig, opened)
	}
	return reader{context.WithoutCancel(tb.Context()), client.(connection)}
}

// get returns nil for an object that does not exist.
func (r reader) get(resource schema.GroupVersionResource, namespace, name string) (*unstructured.Unstructured, error) {
	obj, err := r.client.Resource(resource).Namespace(namespace).Get(r.ctx, name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return nil, nil
	}
	return obj, err
}

func (r reader) uid(resource schema.GroupVersionResource, namespace, name string) (types.UID, error) {
	obj, err := r.get(resource, namespace, name)
	if obj == nil {
		return "", err
	}
	return obj.GetUID(), nil
}

// claimsIn returns the claims of a namespace by key. If names are given, it reads only those claims.
func (r reader) claimsIn(namespace string, names []string) (map[string]datum, error) {
	if names == nil {
		list, err := r.client.Resource(claims).Namespace(namespace).List(r.ctx, metav1.ListOptions{})
		if err != nil {
			return nil, err
		}
		for _, claim := range list.Items {
			names = append(names, claim.GetName())
		}
	}
	if len(names) == 0 {
		return nil, nil
	}
	// The order of the reads matters: a pod becomes the owner of its claims before it is deleted.
	condemned, err := r.condemned(namespace)
	if err != nil {
		return nil, err
	}
	home, err := r.get(namespaces, "", namespace)
	if err != nil {
		return nil, err
	}
	found := map[string]datum{}
	for _, name := range names {
		claim, doom, err := r.collected(claims, namespace, name, 0)
		if err != nil {
			return nil, err
		}
		if claim == nil {
			continue
		}
		d, err := r.describe(claim, doom)
		if err != nil {
			return nil, err
		}
		switch {
		case home == nil || home.GetDeletionTimestamp() != nil:
			d.doom = "its Namespace is being deleted"
		case d.doom == "" && condemned[name]:
			d.doom = "it is beyond the replicas of a StatefulSet with whenScaled: Delete"
		}
		found[claimKey(namespace, name)] = d
	}
	return found, nil
}

// describe returns what a claim and its owner references say.
func (r reader) describe(claim *unstructured.Unstructured, doom string) (datum, error) {
	d := datum{uid: claim.GetUID(), doom: doom, stranded: len(claim.GetOwnerReferences()) > 0}
	d.partner, _, _ = unstructured.NestedString(claim.Object, "spec", "volumeName")
	d.unbound = d.partner == ""
	for _, owner := range claim.GetOwnerReferences() {
		served, err := r.typeOf(owner)
		if err != nil {
			return d, err
		}
		d.owners = append(d.owners, owner.Name)
		d.stranded = d.stranded && served == nil
		namedAfterPod := owner.Kind == "Pod" && strings.HasPrefix(claim.GetName(), owner.Name+"-")
		d.ephemeral = d.ephemeral || namedAfterPod
	}
	return d, nil
}

func claimKey(namespace, name string) string { return claimKind + "/" + namespace + "/" + name }

// condemned returns the names of the claims that StatefulSets delete because they scale down. The
// controller only does that together with a pod, so the claims of an earlier scale-down stay.
func (r reader) condemned(namespace string) (map[string]bool, error) {
	sets, err := r.client.Resource(statefulSets).Namespace(namespace).List(r.ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	names := map[string]bool{}
	for _, item := range sets.Items {
		var set appsv1.StatefulSet
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &set); err != nil {
			return nil, err
		}
		policy := set.Spec.PersistentVolumeClaimRetentionPolicy
		deletesWhenScaled := policy != nil && policy.WhenScaled == appsv1.DeletePersistentVolumeClaimRetentionPolicyType
		if !deletesWhenScaled || set.DeletionTimestamp != nil {
			continue
		}
		first := 0
		if set.Spec.Ordinals != nil {
			first = int(set.Spec.Ordinals.Start)
		}
		running, err := r.client.Resource(pods).Namespace(namespace).List(r.ctx,
			metav1.ListOptions{LabelSelector: metav1.FormatLabelSelector(set.Spec.Selector)})
		if err != nil {
			return nil, err
		}
		for _, pod := range running.Items {
			ordinal, err := strconv.Atoi(strings.TrimPrefix(pod.GetName(), set.Name+"-"))
			if err != nil {
				continue
			}
			withinReplicas := ordinal >= first && ordinal < first+int(*set.Spec.Replicas)
			if withinReplicas {
				continue
			}
			for _, template := range set.Spec.VolumeClaimTemplates {
				names[template.Name+"-"+pod.GetName()] = true
			}
		}
	}
	return names, nil
}

// isClaimOf reports whether a claim has a name that a StatefulSet gives to its claims.
func isClaimOf(claim, set string) bool {
	stem := strings.TrimRight(claim, "0123456789")
	return stem != claim && strings.HasSuffix(stem, "-"+set+"-")
}

// longestChain ends the search for owners, which can form a cycle.
const longestChain = 8

// collected reads an object, and says why it is deleted or will be deleted as garbage. The reason is
// empty if the object stays.
func (r reader) collected(
	resource schema.GroupVersionResource, namespace, name string, depth int,
) (*unstructured.Unstructured, string, error) {
	obj, err := r.get(resource, namespace, name)
	for obj != nil {
		if obj.GetDeletionTimestamp() != nil {
			return obj, "it is being deleted", nil
		}
		owners := obj.GetOwnerReferences()
		if len(owners) == 0 || depth == longestChain {
			return obj, "", nil
		}
		for _, owner := range owners {
			if holds, err := r.holds(owner, namespace, depth+1); holds || err != nil {
				return obj, "", err
			}
		}
		// An owner that orphans its dependents removes their references before it disappears.
		obj, err = r.get(resource, namespace, name)
		if obj != nil && reflect.DeepEqual(owners, obj.GetOwnerReferences()) {
			return obj, "its owner " + owners[0].Kind + " " + owners[0].Name + " is deleted", nil
		}
	}
	return nil, "", err
}

// holds reports whether an owner reference keeps an object of a namespace from being collected.
func (r reader) holds(owner metav1.OwnerReference, namespace string, depth int) (bool, error) {
	served, err := r.typeOf(owner)
	if served == nil {
		// The garbage collector leaves an object alone if it does not know the type of its owner.
		return true, err
	}
	if !served.Namespaced {
		namespace = ""
	}
	resource := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupVersion().WithResource(served.Name)
	live, doom, err := r.collected(resource, namespace, owner.Name, depth)
	if live == nil || live.GetUID() != owner.UID {
		return false, err
	}
	return doom == "" || slices.Contains(live.GetFinalizers(), metav1.FinalizerOrphanDependents), err
}

// typeOf returns the type of an owner; nil if the cluster does not serve it. The plural of a custom kind
// cannot be guessed.
func (r reader) typeOf(owner metav1.OwnerReference) (*metav1.APIResource, error) {
	list, err := r.discovery.ServerResourcesForGroupVersion(owner.APIVersion)
	if apierrors.IsNotFound(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	for i, served := range list.APIResources {
		if served.Kind == owner.Kind && !strings.Contains(served.Name, "/") {
			return &list.APIResources[i], nil
		}
	}
	return nil, nil
}

// volume reads a volume. known are the claims that were read before it. ok is false if the volume does
// not exist.
func (r reader) volume(name string, known map[string]datum) (d datum, ok bool, err error) {
	live, doom, err := r.collected(volumes, "", name, 0)
	if live == nil {
		return d, false, err
	}
	var volume corev1.PersistentVolume
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &volume); err != nil {
		return d, false, err
	}
	d = datum{uid: volume.UID, doom: doom}
	ref := volume.Spec.ClaimRef
	if ref == nil || ref.UID == "" {
		return d, true, nil
	}
	d.partner = claimKey(ref.Namespace, ref.Name)
	if d.doom != "" || volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimDelete {
		return d, true, nil
	}
	claim := known[d.partner]
	if claim.uid != ref.UID {
		claim.doom = ""
		claim.uid, err = r.uid(claims, ref.Namespace, ref.Name)
	}
	if claim.uid != ref.UID || claim.doom != "" {
		d.doom = "its claim is deleted, and its reclaim policy is Delete"
	}
	return d, true, err
}
