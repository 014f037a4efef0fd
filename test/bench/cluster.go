package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/metadata"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

const (
	pollInterval = 100 * time.Millisecond
	patience     = 5 * time.Minute
)

// A cluster creates the objects of others, and removes what a destroy leaves behind.
type cluster struct {
	namespaces, crds metadata.ResourceInterface
	pods             metadata.Getter
	discovery        discovery.ServerVersionInterface
	objects          dynamic.Interface
	// prefix distinguishes the namespaces of this run from those of earlier ones.
	prefix string
	// used are the namespaces of this run.
	used []string
	// teamGroups are the API groups of [cluster.fill].
	teamGroups []string
}

func newCluster(kubeconfig string) (*cluster, error) {
	config, err := live.Config(kubeconfig)
	if err != nil {
		return nil, err
	}
	client, err := metadata.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	versions, err := discovery.NewDiscoveryClientForConfig(config)
	if err != nil {
		return nil, err
	}
	objects, err := dynamic.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	crds := schema.GroupVersionResource{Group: "apiextensions.k8s.io", Version: "v1", Resource: "customresourcedefinitions"}
	return &cluster{
		discovery:  versions,
		objects:    objects,
		prefix:     fmt.Sprintf("bench-%x", time.Now().Unix()),
		pods:       client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "pods"}),
		namespaces: client.Resource(schema.GroupVersionResource{Version: "v1", Resource: "namespaces"}),
		crds:       client.Resource(crds),
	}, nil
}

// definitions returns the names of the CustomResourceDefinitions of API groups.
func (c *cluster) definitions(ctx context.Context, groups []string) ([]string, error) {
	list, err := c.crds.List(ctx, metav1.ListOptions{})
	if err != nil {
		return nil, err
	}
	var names []string
	for _, crd := range list.Items {
		if _, own, _ := strings.Cut(crd.Name, "."); slices.Contains(groups, own) {
			names = append(names, crd.Name)
		}
	}
	return names, nil
}

// deleteDefinitions deletes the definitions of API groups, and waits until they no longer exist.
func (c *cluster) deleteDefinitions(ctx context.Context, groups []string) error {
	return wait.PollUntilContextTimeout(ctx, pollInterval, patience, true, func(ctx context.Context) (bool, error) {
		names, err := c.definitions(ctx, groups)
		for _, name := range names {
			if err := c.crds.Delete(ctx, name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
				return false, err
			}
		}
		return len(names) == 0, err
	})
}

// awaitNoPods waits until the cluster has deleted the pods of a namespace, so that the next run does not pay for that.
func (c *cluster) awaitNoPods(ctx context.Context, namespace string) error {
	err := wait.PollUntilContextTimeout(ctx, pollInterval, patience, true, func(ctx context.Context) (bool, error) {
		list, err := c.pods.Namespace(namespace).List(ctx, metav1.ListOptions{Limit: 1})
		return err == nil && len(list.Items) == 0, err
	})
	if err != nil {
		return fmt.Errorf("wait for the deletion of the pods in %s: %w", namespace, err)
	}
	return nil
}

// newNamespace returns the name of a namespace that does not exist yet.
func (c *cluster) newNamespace() string {
	name := fmt.Sprintf("%s-%03d", c.prefix, len(c.used))
	c.used = append(c.used, name)
	return name
}

// clean deletes the namespaces of this run, and the CRDs of others. That keeps the cluster busy, so
// it comes after all measurements.
func (c *cluster) clean(ctx context.Context) error {
	if err := c.deleteDefinitions(ctx, c.teamGroups); err != nil {
		return err
	}
	for _, name := range c.used {
		if err := c.namespaces.Delete(ctx, name, metav1.DeleteOptions{}); err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}
