package engine_test

import (
	"context"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// operatorName is that of the operator's Deployment, which is in the namespace of the rig.
const operatorName = "operator"

func (l *ledgerStory) databases() schema.GroupVersionResource {
	return schema.GroupVersionResource{Group: l.group, Version: "v1", Resource: "databases"}
}

// operatorRuns reports whether the operator's Deployment exists. Without a drawn operator, that of the cluster always runs.
func (l *ledgerStory) operatorRuns(ctx context.Context) bool {
	if l.plot.operator == "" {
		return true
	}
	live, err := l.others.Dynamic().Resource(appsResource("deployments")).Namespace(l.namespace).Get(ctx, operatorName, metav1.GetOptions{})
	return err == nil && live.GetDeletionTimestamp() == nil
}

// operateDatabases gives each custom resource a PVC, as its operator would. A drawn operator also adds its finalizer.
func (l *ledgerStory) operateDatabases() {
	l.Helper()
	if !l.operatorRuns(l.Context()) {
		return
	}

	for _, namespace := range l.targets() {
		for _, database := range l.listed(l.databases(), namespace) {
			name := namespace + "/" + database.GetName()
			id := "Database." + l.group + "/" + name
			if l.plot.operator != "" && len(database.GetFinalizers()) == 0 {
				l.editAs("operator", id, addFinalizer)
			}
			if l.live("PersistentVolumeClaim/"+name) == nil {
				l.giveClaim(id, database.GetName()+", namespace: "+namespace)
			}
		}
	}
}

// finalizeDatabases lets the operator finish deletions in the background, because commands wait for that.
func (l *ledgerStory) finalizeDatabases() {
	ctx := l.Context()
	var running sync.WaitGroup
	l.Cleanup(running.Wait)

	running.Go(func() {
		for tick := time.Tick(300 * time.Millisecond); ctx.Err() == nil; <-tick {
			for _, namespace := range l.targets() {
				list, err := l.others.Dynamic().Resource(l.databases()).Namespace(namespace).List(ctx, metav1.ListOptions{})
				if err != nil {
					continue // The CRD comes and goes with the chart.
				}
				for _, database := range list.Items {
					l.finalize(ctx, &database)
				}
			}
		}
	})
}

// finalize deletes the PVC of a deleted database, and removes its finalizer. The next round repeats a failed request.
func (l *ledgerStory) finalize(ctx context.Context, database *unstructured.Unstructured) {
	if database.GetDeletionTimestamp() == nil || !l.operatorRuns(ctx) {
		return
	}

	client, namespace, name := l.others.Dynamic(), database.GetNamespace(), database.GetName()
	err := client.Resource(cluster.PVCType.Resource).Namespace(namespace).Delete(ctx, name, metav1.DeleteOptions{})
	if err == nil || cluster.IsGone(err) {
		_, _ = client.Resource(l.databases()).Namespace(namespace).
			Patch(ctx, name, types.MergePatchType, []byte(dropFinalizer), metav1.PatchOptions{FieldManager: "operator"})
	}
}
