package main

import (
	"context"
	"errors"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/dynamic"
)

// A jobWatch sees all Jobs of a namespace, also the hooks that are deleted when they have run.
type jobWatch struct {
	watch.Interface
	jobs dynamic.ResourceInterface
}

func (c *cluster) watchJobs(ctx context.Context, namespace string) (jobWatch, error) {
	jobs := c.objects.Resource(schema.GroupVersionResource{Group: "batch", Version: "v1", Resource: "jobs"}).Namespace(namespace)
	events, err := jobs.Watch(ctx, metav1.ListOptions{ResourceVersion: "0"})
	return jobWatch{events, jobs}, err
}

// lastJob never runs. When the watch shows it, no earlier event is still on its way.
const lastJob = `{"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "last"}, "spec": {"suspend": true,
  "template": {"spec": {"restartPolicy": "Never", "containers": [{"name": "last", "image": "registry.example/last:1"}]}}}}`

// created returns the names of the Jobs in the order of their creation.
func (w jobWatch) created(ctx context.Context) (names []string, err error) {
	last := &unstructured.Unstructured{}
	if err := last.UnmarshalJSON([]byte(lastJob)); err != nil {
		return nil, err
	}
	if _, err := w.jobs.Create(ctx, last, metav1.CreateOptions{}); err != nil {
		return nil, err
	}
	for event := range w.ResultChan() {
		job, ok := event.Object.(*unstructured.Unstructured)
		if !ok || event.Type != watch.Added {
			continue
		}
		if job.GetName() == last.GetName() {
			return names, nil
		}
		names = append(names, job.GetName())
	}
	return nil, errors.New("the watch on Jobs has ended early")
}
