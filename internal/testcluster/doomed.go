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

const pvcKind, volumeKind = "PersistentVolumeClaim", "PersistentVolume"

var (
	pvcResource    = corev1.SchemeGroupVersion.WithResource("persistentvolumeclaims")
	volumeResource = corev1.SchemeGroupVersion.WithResource("persistentvolumes")
	namespaces     = corev1.SchemeGroupVersion.WithResource("namespaces")
	pods           = corev1.SchemeGroupVersion.WithResource("pods")
	statefulSets   = appsv1.SchemeGroupVersion.WithResource("statefulsets")
)

// dataState is a PVC or a volume at one moment.
type dataState struct {
	uid types.UID
	// deletionReason says why Kubernetes deletes the object without a further request; empty if it stays.
	deletionReason string
	// boundTo is the key of the PVC of a volume, or the name of the volume of a PVC.
	boundTo string
	// owners are the names in the owner references.
	owners []string
	// ephemeral means that a PVC is a generic ephemeral volume of a pod, and so is meant to be deleted with it.
	ephemeral bool
	// unbound means that a PVC has never had a volume, and so holds no data.
	unbound bool
	// ownersUnserved means that the cluster serves the kind of none of the owners. Kubernetes collects such a PVC at
	// the latest when the kind returns.
	ownersUnserved bool
}

// reader reads a cluster as its administrator.
//
// Controllers delete data some time after the request that causes it. The reader predicts what they will do, so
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

// readerOf returns a reader for a cluster. It also works in a test's cleanup, when the test's context has ended.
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

// uid returns the UID of an object; empty if it does not exist.
func (r reader) uid(resource schema.GroupVersionResource, namespace, name string) (types.UID, error) {
	obj, err := r.get(resource, namespace, name)
	if obj == nil {
		return "", err
	}
	return obj.GetUID(), nil
}

// readPVCs returns the PVCs of a namespace by key. If names are given, it reads only those PVCs.
func (r reader) readPVCs(namespace string, names []string) (map[string]dataState, error) {
	if names == nil {
		list, err := r.client.Resource(pvcResource).Namespace(namespace).List(r.ctx, metav1.ListOptions{})
		if err != nil {
			return nil, err
		}
		for _, pvc := range list.Items {
			names = append(names, pvc.GetName())
		}
	}
	if len(names) == 0 {
		// Most tests have no PVCs, and need none of the requests below.
		return nil, nil
	}

	// The order of the reads matters: a pod becomes the owner of its PVCs before it is deleted.
	scaledAway, err := r.pvcsLostByScaleDown(namespace)
	if err != nil {
		return nil, err
	}
	liveNamespace, err := r.get(namespaces, "", namespace)
	if err != nil {
		return nil, err
	}

	found := map[string]dataState{}
	for _, name := range names {
		pvc, deletionReason, err := r.getWithDeletionReason(pvcResource, namespace, name, 0)
		if err != nil {
			return nil, err
		}
		if pvc == nil {
			continue
		}

		d, err := r.describePVC(pvc, deletionReason)
		if err != nil {
			return nil, err
		}

		// A Namespace takes all its PVCs along, so that reason replaces any other.
		switch {
		case liveNamespace == nil || liveNamespace.GetDeletionTimestamp() != nil:
			d.deletionReason = "its Namespace is being deleted"
		case d.deletionReason == "" && scaledAway[name]:
			d.deletionReason = "it is beyond the replicas of a StatefulSet with whenScaled: Delete"
		}
		found[pvcKey(namespace, name)] = d
	}
	return found, nil
}

// describePVC returns what a PVC and its owner references say.
func (r reader) describePVC(pvc *unstructured.Unstructured, deletionReason string) (dataState, error) {
	d := dataState{
		uid:            pvc.GetUID(),
		deletionReason: deletionReason,
		ownersUnserved: len(pvc.GetOwnerReferences()) > 0,
	}
	d.boundTo, _, _ = unstructured.NestedString(pvc.Object, "spec", "volumeName")
	d.unbound = d.boundTo == ""

	for _, owner := range pvc.GetOwnerReferences() {
		served, err := r.typeOf(owner)
		if err != nil {
			return d, err
		}
		d.owners = append(d.owners, owner.Name)
		d.ownersUnserved = d.ownersUnserved && served == nil
		// Kubernetes names the PVC of an ephemeral volume POD-VOLUME. A pod can also own the PVC of a StatefulSet.
		namedAfterPod := owner.Kind == "Pod" && strings.HasPrefix(pvc.GetName(), owner.Name+"-")
		d.ephemeral = d.ephemeral || namedAfterPod
	}
	return d, nil
}

func pvcKey(namespace, name string) string { return pvcKind + "/" + namespace + "/" + name }

// pvcsLostByScaleDown returns the names of the PVCs that StatefulSets delete because they scale down. The
// controller only does that together with a pod, so the PVCs of an earlier scale-down stay.
func (r reader) pvcsLostByScaleDown(namespace string) (map[string]bool, error) {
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
			// A StatefulSet that is being deleted no longer scales. Its owner references decide about its PVCs.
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
				// The selector also matches a pod of something else.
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

// isPVCOf reports whether a PVC has a name that a StatefulSet gives to its PVCs: TEMPLATE-SET-ORDINAL.
func isPVCOf(pvc, set string) bool {
	stem := strings.TrimRight(pvc, "0123456789")
	return stem != pvc && strings.HasSuffix(stem, "-"+set+"-")
}

// longestChain ends the search for owners, which can form a cycle.
const longestChain = 8

// getWithDeletionReason reads an object, and says why it is being deleted or will be collected as garbage. The reason
// is empty if the object stays, and the object is nil if it does not exist. depth counts the owners followed so far.
func (r reader) getWithDeletionReason(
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
			if keeps, err := r.keepsDependent(owner, namespace, depth+1); keeps || err != nil {
				return obj, "", err
			}
		}

		// No owner keeps the object. But an owner that orphans its dependents removes their references before it
		// disappears. So read the object again, and start over if its references have changed.
		obj, err = r.get(resource, namespace, name)
		if obj != nil && reflect.DeepEqual(owners, obj.GetOwnerReferences()) {
			return obj, "its owner " + owners[0].Kind + " " + owners[0].Name + " is deleted", nil
		}
	}
	return nil, "", err
}

// keepsDependent reports whether an owner keeps its dependent in a namespace from being collected as garbage.
func (r reader) keepsDependent(owner metav1.OwnerReference, namespace string, depth int) (bool, error) {
	served, err := r.typeOf(owner)
	if served == nil {
		// The garbage collector leaves an object alone if it does not know the type of its owner.
		return true, err
	}

	if !served.Namespaced {
		namespace = ""
	}
	resource := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).GroupVersion().WithResource(served.Name)
	live, deletionReason, err := r.getWithDeletionReason(resource, namespace, owner.Name, depth)
	if live == nil || live.GetUID() != owner.UID {
		// The owner is gone, even if a new object has its name.
		return false, err
	}

	// An owner that is deleted with the propagation policy Orphan leaves its dependents.
	return deletionReason == "" || slices.Contains(live.GetFinalizers(), metav1.FinalizerOrphanDependents), err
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

	// A subresource, such as "statefulsets/status", can have the same kind.
	for i, served := range list.APIResources {
		if served.Kind == owner.Kind && !strings.Contains(served.Name, "/") {
			return &list.APIResources[i], nil
		}
	}
	return nil, nil
}

// readVolume reads a PersistentVolume, and predicts whether it is deleted. knownPVCs are the PVCs that were read before
// it, by key. ok is false if the volume does not exist.
func (r reader) readVolume(name string, knownPVCs map[string]dataState) (d dataState, ok bool, err error) {
	live, deletionReason, err := r.getWithDeletionReason(volumeResource, "", name, 0)
	if live == nil {
		return d, false, err
	}
	var volume corev1.PersistentVolume
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(live.Object, &volume); err != nil {
		return d, false, err
	}

	d = dataState{uid: volume.UID, deletionReason: deletionReason}
	ref := volume.Spec.ClaimRef
	if ref == nil || ref.UID == "" {
		// The volume is not bound. A reference without a UID only reserves it for a PVC.
		return d, true, nil
	}
	d.boundTo = pvcKey(ref.Namespace, ref.Name)
	if d.deletionReason != "" || volume.Spec.PersistentVolumeReclaimPolicy != corev1.PersistentVolumeReclaimDelete {
		// The volume is deleted anyway, or it outlives its PVC.
		return d, true, nil
	}

	pvc := knownPVCs[d.boundTo]
	if pvc.uid != ref.UID {
		// The PVC is gone, outside of the test's scope, or newer than knownPVCs. Ask the cluster whether it exists.
		pvc.deletionReason = ""
		pvc.uid, err = r.uid(pvcResource, ref.Namespace, ref.Name)
	}
	if pvc.uid != ref.UID || pvc.deletionReason != "" {
		d.deletionReason = "its claim is deleted, and its reclaim policy is Delete"
	}
	return d, true, err
}
