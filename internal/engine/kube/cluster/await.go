package cluster

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// AwaitMetadata watches the objects that [Cluster.ListMetadata] would return until a condition on
// all of them holds. It fails if the context ends first, or if the login is lost. After a timeout, it
// reads them once more.
func (c *Cluster) AwaitMetadata(
	ctx context.Context, t object.Type, namespace, selector string, holds func([]metav1.PartialObjectMetadata) bool,
) error {
	return await(ctx, metadataFeed(c, Selection{Type: t, Namespace: namespace, Labels: selector}), holds)
}

// AwaitGone watches one object until it is gone, or until another one with the same name has taken
// its place. It fails if the context ends first, or if the login is lost.
func (c *Cluster) AwaitGone(ctx context.Context, t object.Type, namespace, name string, uid types.UID) error {
	isGone := func(found []metav1.PartialObjectMetadata) bool {
		return !slices.ContainsFunc(found, func(obj metav1.PartialObjectMetadata) bool { return obj.UID == uid })
	}
	return await(ctx, metadataFeed(c, Selection{Type: t, Namespace: namespace, Name: name}), isGone)
}

// metadataFeed returns what lists and watches the metadata of the selected objects for an informer.
func metadataFeed(c *Cluster, selected Selection) feed {
	open := func(served object.Type) feed {
		return feedOf(c.metadata.Resource(served.Resource).Namespace(selected.Namespace), selected)
	}
	if object.IsBuiltin(selected.Type.Resource.Group) {
		return open(selected.Type) // Such a type does not disappear, and needs no discovery.
	}

	// The CRD of a custom type can be deleted during the wait, and takes its objects along. Then the feed is empty.
	return emptyIfUnserved{&discoveringFeed{catalog: c.Catalog, kind: selected.Type.GVK, open: open}}
}

// await watches objects until a condition on all of them holds. It fails if the context ends, or if the credentials
// are no longer accepted. After any other error, the informer lists the objects again.
func await(ctx context.Context, objects feed, holds func([]metav1.PartialObjectMetadata) bool) error {
	running, cancel := context.WithCancel(ctx)
	defer cancel()

	// The condition may send requests, so it can be slower than the changes. It only gets the newest state: publish
	// replaces one that the loop below has not taken yet.
	newest := make(chan []metav1.PartialObjectMetadata, 1)
	i := &informer{feed: objects}
	publish := func() {
		select {
		case <-newest:
		default:
		}
		newest <- metadataOf(i.known)
	}
	i.changed = func(metav1.Object, bool) {
		if !i.listing {
			// During a list, the known objects are incomplete. They are published at its end.
			publish()
		}
	}

	var loggedOut error
	i.listed = func(err error) {
		if err == nil {
			publish()
		} else if IsLoggedOut(err) {
			loggedOut = fmt.Errorf("waiting for objects: %w", err)
			cancel()
		}
	}

	// The loop ends when the informer does, after its last read.
	go func() {
		defer close(newest)
		i.run(running)
	}()
	for found := range newest {
		if holds(found) {
			return nil
		}
	}
	return cmp.Or(loggedOut, context.Cause(ctx))
}

// metadataOf copies the objects of an informer, whose feed must be a [metadataFeed].
func metadataOf(known map[types.NamespacedName]metav1.Object) []metav1.PartialObjectMetadata {
	all := make([]metav1.PartialObjectMetadata, 0, len(known))
	for _, item := range known {
		if obj, ok := item.(*metav1.PartialObjectMetadata); ok {
			all = append(all, *obj)
		}
	}
	return all
}
