package main

import (
	"context"
	"fmt"
	"strings"
	"text/tabwriter"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/dynamic"
	"sigs.k8s.io/cli-utils/pkg/kstatus/status"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// owned returns the objects in a namespace that belong to a component, of the kinds that the demo's chart has.
func owned(ctx context.Context, client dynamic.Interface, namespace string) ([]unstructured.Unstructured, error) {
	selector := metav1.ListOptions{LabelSelector: "terraform-provider-component/owner-id"}
	var objects []unstructured.Unstructured
	for _, resource := range []schema.GroupVersionResource{configMaps, deployments, jobs, services} {
		found, err := client.Resource(resource).Namespace(namespace).List(ctx, selector)
		if err != nil {
			return nil, err
		}
		objects = append(objects, found.Items...)
	}
	return objects, nil
}

// list prints a line for each object of the component.
func list(ctx context.Context, client dynamic.Interface, namespace string) error {
	objects, err := owned(ctx, client, namespace)
	if err != nil {
		return err
	}
	var table strings.Builder
	w := tabwriter.NewWriter(&table, 0, 0, 3, ' ', 0)
	for _, object := range objects {
		state := "Unknown"
		if result, err := status.Compute(&object); err == nil {
			state = result.Status.String()
		}
		_, _ = fmt.Fprintf(w, "  %s\t%s\t%s\n", live.ID(&object), state, detail(&object))
	}
	if err := w.Flush(); err != nil {
		return err
	}
	for line := range strings.Lines(table.String()) {
		fmt.Println(strings.TrimRight(line, " \n"))
	}
	return nil
}

// detail returns what is most telling of an object that runs pods: how many, and of which image.
func detail(object *unstructured.Unstructured) string {
	containers, found, err := unstructured.NestedSlice(object.Object, "spec", "template", "spec", "containers")
	if !found || err != nil {
		return ""
	}
	var parts []string
	if replicas, found, err := unstructured.NestedInt64(object.Object, "spec", "replicas"); found && err == nil {
		available, _, _ := unstructured.NestedInt64(object.Object, "status", "availableReplicas")
		parts = append(parts, fmt.Sprintf("%d of %d available", available, replicas))
	}
	for _, container := range containers {
		if fields, ok := container.(map[string]any); ok {
			parts = append(parts, fmt.Sprint(fields["image"]))
		}
	}
	return strings.Join(parts, ", ")
}
