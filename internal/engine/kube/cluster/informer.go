package cluster

import (
	"context"
	"errors"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const (
	// longestSilence is how long an informer trusts a watch that reports nothing.
	longestSilence = 20 * time.Second
	// shortestPause and longestPause limit the time between two lists while watches fail.
	shortestPause, longestPause = 250 * time.Millisecond, 2 * time.Second
	// lastReadLimit is how long the read after a timeout may take.
	lastReadLimit = 5 * time.Second
)

// Selection names objects of one type. An empty field selects all.
type Selection struct {
	Type                    object.Type
	Namespace, Name, Labels string
}

// narrow returns the options of a list or watch request with the selectors for the labels and the name.
func (s Selection) narrow(options metav1.ListOptions) metav1.ListOptions {
	options.LabelSelector = s.Labels
	if s.Name != "" {
		options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, s.Name).String()
	}
	return options
}

// A feed reads the objects of a selection.
type feed interface {
	// list returns the current objects, and the resource version at which a watch continues.
	list(context.Context) ([]metav1.Object, string, error)
	watch(ctx context.Context, version string) (watch.Interface, error)
}

// listPage is one answer to a list request.
type listPage interface {
	runtime.Object
	metav1.ListInterface
}

// watchable is a client for whole objects, or for their metadata. Page is the type of its lists.
type watchable[Page listPage] interface {
	List(context.Context, metav1.ListOptions) (Page, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// clientFeed lists and watches objects through one client.
type clientFeed[Page listPage] struct {
	client   watchable[Page]
	selected Selection
}

func feedOf[Page listPage](client watchable[Page], selected Selection) feed {
	return clientFeed[Page]{client, selected}
}

// list implements [feed]. It reads all pages, which have the same resource version.
func (f clientFeed[Page]) list(ctx context.Context) (all []metav1.Object, version string, err error) {
	readPage := func(ctx context.Context, options metav1.ListOptions) (Page, error) {
		return f.client.List(ctx, f.selected.narrow(options))
	}
	itemsOf := func(page Page) (items []metav1.Object) {
		version = page.GetResourceVersion()
		// This only fails for a type without items.
		_ = meta.EachListItem(page, func(item runtime.Object) error {
			if obj, ok := item.(metav1.Object); ok {
				items = append(items, obj)
			}
			return nil
		})
		return items
	}

	all, err = allPages(ctx, f.selected.Labels, readPage, itemsOf)
	return all, version, err
}

func (f clientFeed[Page]) watch(ctx context.Context, version string) (watch.Interface, error) {
	return f.client.Watch(ctx, f.selected.narrow(metav1.ListOptions{ResourceVersion: version}))
}

// An informer reports the changes of some objects. Every wait uses one.
//
// It does not trust its watch alone, because proxies refuse watches, hold them back, or drop their
// bookmarks. So it begins with a list, and lists again when the watch fails, ends or stays silent. The
// informers of client-go wait for a bookmark, never notice silence, and pause for up to a minute.
type informer struct {
	feed feed
	// changed gets each new version of an object, and the last one of a deleted object.
	changed func(obj metav1.Object, deleted bool)
	// listed gets the result of each list, after the changes that the list has found.
	listed func(error)

	// known has the last version of each object that exists.
	known map[types.NamespacedName]metav1.Object
	// listing means that known is incomplete, because the changes of a list are being reported.
	listing bool
}

// run calls the informer's functions, one at a time, until the context ends. If the cause is
// [context.DeadlineExceeded], it lists once more, so that nothing times out without a last read.
func (i *informer) run(ctx context.Context) {
	// The pause begins with the list. So after a watch that has worked for a while, the next list follows at once.
	for pause := shortestPause; ctx.Err() == nil; pause = min(2*pause, longestPause) {
		next := time.After(pause)
		version, ok := i.list(ctx)
		if ok && ctx.Err() == nil {
			i.watch(ctx, version)
		}
		select {
		case <-ctx.Done():
		case <-next:
		}
	}

	if errors.Is(context.Cause(ctx), context.DeadlineExceeded) {
		last, cancel := context.WithTimeout(context.WithoutCancel(ctx), lastReadLimit)
		defer cancel()
		i.list(last)
	}
}

// list reads all objects, and reports how they differ from the known ones. It returns the resource version at which a
// watch continues. ok is false if the list has failed.
func (i *informer) list(ctx context.Context) (version string, ok bool) {
	all, version, err := i.feed.list(ctx)
	if err != nil {
		// An error that comes from the end of the context says nothing about the cluster.
		if ctx.Err() == nil {
			i.listed(err)
		}
		return "", false
	}

	// Each listed object is removed from missing. What remains has been deleted since it was last seen.
	missing := i.known
	i.listing = true
	i.known = make(map[types.NamespacedName]metav1.Object, len(all))
	for _, obj := range all {
		key := keyOf(obj)
		i.known[key] = obj
		old := missing[key]
		// Some aggregated APIs have no resource versions, so their objects always count as changed.
		unversioned := obj.GetResourceVersion() == ""
		if old == nil || unversioned || old.GetResourceVersion() != obj.GetResourceVersion() {
			i.changed(obj, false)
		}
		delete(missing, key)
	}
	for _, obj := range missing {
		i.changed(obj, true)
	}

	i.listing = false
	i.listed(nil)
	return version, true
}

// watch reports changes until the watch fails, ends or stays silent. The reason does not matter,
// because the next list either replaces the watch or fails, too.
func (i *informer) watch(ctx context.Context, version string) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	silence := time.AfterFunc(longestSilence, cancel)
	defer silence.Stop()

	stream, err := i.feed.watch(ctx, version)
	if err != nil {
		return
	}
	defer stream.Stop()

	for {
		select {
		case <-ctx.Done():
			return
		case e := <-stream.ResultChan():
			obj, ok := e.Object.(metav1.Object)
			switch {
			case !ok || e.Type == watch.Error:
				// The channel is closed, or the server has sent an error instead of an object.
				return
			case e.Type == watch.Bookmark:
				// A bookmark is no change, and does not restart the timer for silence.
				continue
			case e.Type == watch.Deleted:
				delete(i.known, keyOf(obj))
			default:
				i.known[keyOf(obj)] = obj
			}
			i.changed(obj, e.Type == watch.Deleted)
			silence.Reset(longestSilence)
		}
	}
}

func keyOf(obj metav1.Object) types.NamespacedName {
	return types.NamespacedName{Namespace: obj.GetNamespace(), Name: obj.GetName()}
}
