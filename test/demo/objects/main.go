// Command objects does for the demo what a user would do with kubectl, in one namespace:
//
//	objects KUBECONFIG NAMESPACE create-namespace|create-settings|scale-down|list|delete-namespace
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// fieldManager makes the writes count as those of a person, not of a controller.
const fieldManager = "kubectl"

var (
	namespaces  = schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}
	configMaps  = schema.GroupVersionResource{Version: "v1", Resource: "configmaps"}
	services    = schema.GroupVersionResource{Version: "v1", Resource: "services"}
	deployments = schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}
	jobs        = schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}
)

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "objects:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	if len(args) != 3 {
		return errors.New("usage: objects KUBECONFIG NAMESPACE STEP")
	}
	kubeconfig, namespace, step := args[0], args[1], args[2]
	cluster, err := live.Connect(kubeconfig)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Minute)
	defer cancel()
	client := cluster.Dynamic
	switch step {
	case "create-namespace":
		_, err = client.Resource(namespaces).Create(ctx, coreObject("Namespace", namespace), metav1.CreateOptions{})
	case "create-settings":
		settings := coreObject("ConfigMap", "settings")
		settings.Object["data"] = map[string]string{"LOG_LEVEL": "debug"}
		_, err = client.Resource(configMaps).Namespace(namespace).Create(ctx, settings, metav1.CreateOptions{FieldManager: fieldManager})
	case "scale-down":
		_, err = client.Resource(deployments).Namespace(namespace).Patch(ctx, "web", types.MergePatchType,
			[]byte(`{"spec": {"replicas": 1}}`), metav1.PatchOptions{FieldManager: fieldManager}, "scale")
	case "list":
		err = list(ctx, client, namespace)
	case "delete-namespace":
		err = client.Resource(namespaces).Delete(ctx, namespace, metav1.DeleteOptions{})
	default:
		err = fmt.Errorf("unknown step %q", step)
	}
	return err
}

func coreObject(kind, name string) *unstructured.Unstructured {
	var object unstructured.Unstructured
	object.SetAPIVersion("v1")
	object.SetKind(kind)
	object.SetName(name)
	return &object
}
