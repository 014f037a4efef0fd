package cluster

import (
	"context"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Selection names objects of one type. An empty field selects all.
type Selection struct {
	Type                    object.Type
	Namespace, Name, Labels string
}

func (s Selection) narrow(options metav1.ListOptions) metav1.ListOptions {
	if options.LabelSelector = s.Labels; s.Name != "" {
		options.FieldSelector = fields.OneTermEqualSelector(metav1.ObjectNameField, s.Name).String()
	}
	return options
}

// watchable is a client for whole objects, or for their metadata.
type watchable[List runtime.Object] interface {
	List(context.Context, metav1.ListOptions) (List, error)
	Watch(context.Context, metav1.ListOptions) (watch.Interface, error)
}

// newInformer returns an informer for objects of the same Go type as example. It calls changed after each
// change, from another goroutine.
func newInformer[List runtime.Object](client watchable[List], selected Selection, example runtime.Object, changed func()) cache.SharedInformer {
	informer := cache.NewSharedInformer(&cache.ListWatch{
		ListWithContextFunc: func(ctx context.Context, options metav1.ListOptions) (runtime.Object, error) {
			return client.List(ctx, selected.narrow(options))
		},
		WatchFuncWithContext: func(ctx context.Context, options metav1.ListOptions) (watch.Interface, error) {
			return client.Watch(ctx, selected.narrow(options))
		},
	}, example, 0)
	// This only fails for an informer that has stopped.
	_, _ = informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc: func(any) { changed() }, UpdateFunc: func(_, _ any) { changed() }, DeleteFunc: func(any) { changed() },
	})
	return informer
}

// runInformer runs an informer until the context ends. It returns when the informer has read all objects.
func runInformer(ctx context.Context, informer cache.SharedInformer) error {
	go informer.RunWithContext(ctx)
	select {
	case <-informer.HasSyncedChecker().Done():
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}
