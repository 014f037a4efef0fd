package examples_test

import (
	"context"
	"errors"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"
)

// argoCDStory replays the writes of Argo CD 3.4. They are no drift, and one destroy removes the root, its child and Argo CD.
func argoCDStory(e *example) []component {
	client := func(plural string) dynamic.ResourceInterface {
		return e.cluster.Dynamic.Resource(schema.GroupVersionResource{Group: "argoproj.io", Version: "v1alpha1", Resource: plural}).Namespace(e.namespace)
	}
	create := func(manager, kind, name string, finalizers ...string) {
		obj := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "argoproj.io/v1alpha1", "kind": kind, "spec": map[string]any{}}}
		obj.SetName(name)
		obj.SetFinalizers(finalizers)
		_, err := client(strings.ToLower(kind)+"s").Create(e.ctx, obj, metav1.CreateOptions{FieldManager: manager})
		must(e.t, err)
	}
	applications := client("applications")
	patch := func(name, content string) error {
		_, err := applications.Patch(e.ctx, name, types.MergePatchType, []byte(content), metav1.PatchOptions{FieldManager: "argocd-application-controller"})
		return err
	}
	create("argocd-server", "AppProject", "default")
	create("argocd-controller", "Application", "shop", "resources-finalizer.argocd.argoproj.io")
	must(e.t, patch("root", `{"status": {"sync": {"status": "Synced"}, "health": {"status": "Healthy"}}}`))
	e.expectEmptyPlan(withChange)

	finalized := make(chan error, 1)
	go func() {
		finalized <- wait.PollUntilContextCancel(e.ctx, 100*time.Millisecond, true, func(ctx context.Context) (bool, error) {
			root, err := applications.Get(ctx, "root", metav1.GetOptions{})
			if err != nil || root.GetDeletionTimestamp() == nil {
				return false, err
			}
			const done = `{"metadata": {"finalizers": null}}`
			return true, errors.Join(applications.Delete(ctx, "shop", metav1.DeleteOptions{}), patch("shop", done), patch("root", done))
		})
	}()
	components := e.components()
	e.terraform(0, e.withVariables("destroy", "-auto-approve", withChange)...)
	must(e.t, <-finalized)
	definitions := schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	if _, err := e.cluster.Dynamic.Resource(definitions).Get(e.ctx, "applications.argoproj.io", metav1.GetOptions{}); !apierrors.IsNotFound(err) {
		e.t.Errorf("the destroy has left the CRD of Applications: %v", err)
	}
	return components
}
