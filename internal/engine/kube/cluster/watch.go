package cluster

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Event is one message of a [Watch].
type Event struct {
	Type WatchEventType
	// ID names the object of the types [Changed] and [Deleted].
	ID object.ID
	// Object is set for the type [Changed].
	Object *unstructured.Unstructured
	// Err is set for the type [Refused].
	Err error
}

// WatchEventType says what an [Event] is about.
type WatchEventType int

const (
	// Changed reports an object that exists at the start, is new, or has changed.
	Changed WatchEventType = iota
	// Deleted reports an object that was deleted, or that is no longer selected.
	Deleted
	// Synced follows the objects that exist at the start. A watch sends it once.
	Synced
	// Refused means that the user has no permission to list the objects, or has lost the login.
	Refused
)

// Watch reports the selected objects and their changes until the context ends. After a timeout, it reads
// them once more. Then it closes the channel. Read the channel to its end.
//
// Watch only needs the GVK of each type. A type has no objects while the cluster does not serve it.
func Watch(ctx context.Context, c *Cluster, selections []Selection) <-chan Event {
	feeds := make([]feed, len(selections))
	for i, selected := range selections {
		feeds[i] = emptyIfUnserved{&discoveringFeed{
			catalog: c.Catalog,
			kind:    selected.Type.GVK,
			open: func(served object.Type) feed {
				return feedOf(c.resource(served, selected.Namespace), selected)
			},
		}}
	}
	return runInformers(ctx, feeds)
}

// runInformers runs an informer for each feed, and sends the reports of all of them to one channel. It closes the
// channel when all have ended.
func runInformers(ctx context.Context, feeds []feed) <-chan Event {
	events := make(chan Event)
	changed := func(obj metav1.Object, deleted bool) {
		// The feeds of a watch have only unstructured objects.
		if whole, ok := obj.(*unstructured.Unstructured); ok && deleted {
			events <- Event{Type: Deleted, ID: object.IDOf(whole)}
		} else if ok {
			events <- Event{Type: Changed, ID: object.IDOf(whole), Object: whole}
		}
	}

	var running sync.WaitGroup
	var synced atomic.Int64
	for _, objects := range feeds {
		isSynced := false
		i := &informer{
			feed:    objects,
			changed: changed,
			listed: func(err error) {
				// Other errors are not reported, because the informer lists again.
				switch {
				case apierrors.IsForbidden(err), IsLoggedOut(err):
					events <- Event{Type: Refused, Err: err}
				case err == nil && !isSynced:
					// This is the first list of this feed. The last feed to get here reports it for all.
					isSynced = true
					syncedFeeds := synced.Add(1)
					if syncedFeeds == int64(len(feeds)) {
						events <- Event{Type: Synced}
					}
				}
			},
		}
		running.Go(func() { i.run(ctx) })
	}

	go func() {
		running.Wait()
		close(events)
	}()
	return events
}

// discoveringFeed finds out before each list how the cluster serves a kind.
type discoveringFeed struct {
	catalog *Catalog
	kind    schema.GroupVersionKind
	// open returns the feed for the served type.
	open func(object.Type) feed
	// feed is that of the last list. The watch continues with it.
	feed
}

// list implements [feed]. If the type seems not to be served, it repeats the discovery once.
func (f *discoveringFeed) list(ctx context.Context) ([]metav1.Object, string, error) {
	all, version, err := f.listAsDiscovered(ctx)
	if err != nil && ReasonOf(err) == NotServed {
		// The type may be newer than the discovery, or may have another version by now.
		f.catalog.ForgetTypes(ctx)
		return f.listAsDiscovered(ctx)
	}
	return all, version, err
}

// listAsDiscovered lists the objects in a version that the cached discovery knows.
func (f *discoveringFeed) listAsDiscovered(ctx context.Context) ([]metav1.Object, string, error) {
	served, err := f.catalog.AnyTypeFor(ctx, f.kind)
	if err != nil {
		return nil, "", err
	}
	f.feed = f.open(served)
	return f.feed.list(ctx)
}

// emptyIfUnserved is a feed that has no objects while the cluster does not serve their type. Only a
// successful discovery proves that. A 404 may come from a proxy, and says nothing about the objects.
type emptyIfUnserved struct{ feed }

func (f emptyIfUnserved) list(ctx context.Context) ([]metav1.Object, string, error) {
	all, version, err := f.feed.list(ctx)
	if _, proven := errors.AsType[*NotServedError](err); proven {
		return nil, unserved, nil
	}
	return all, version, err
}

// watch fails without a request if the last list has found the type unserved. The informer then lists again after a
// pause, and so notices when the CRD appears.
func (f emptyIfUnserved) watch(ctx context.Context, version string) (watch.Interface, error) {
	if version == unserved {
		return nil, errors.New("the cluster does not serve the kind")
	}
	return f.feed.watch(ctx, version)
}

// unserved stands for the resource version of a type that the cluster does not serve.
const unserved = "unserved"
