package record

import (
	"context"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Events writes Kubernetes events about the record of a component, as controllers do.
// It writes them in the background, one after the other. Events are optional: errors, such as a missing
// permission, are ignored. Only one goroutine may emit events with a reason.
type Events struct {
	access *session.Access
	store  *Store
	// lastWritten is closed when the latest event is written; nil before the first one.
	lastWritten chan struct{}
}

// NewEvents returns the writer of events about the record in a store.
func NewEvents(access *session.Access, store *Store) *Events {
	return &Events{access: access, store: store}
}

// Write is a [progress.Subscriber]. It writes an event after those before it, and does not wait.
func (e *Events) Write(ctx context.Context, happened progress.Event) {
	if happened.Reason == "" {
		// Progress without a reason is not meant to become a Kubernetes event.
		return
	}
	event, err := newEvent(e.access, e.store, happened)
	if err != nil {
		return
	}

	// Each goroutine waits for that of the previous event, so the events keep their order.
	previous := e.lastWritten
	done := make(chan struct{})
	e.lastWritten = done
	go func() {
		defer close(done)
		if previous != nil {
			<-previous
		}

		ctx, cancel := context.WithTimeout(ctx, eventTimeout)
		defer cancel()
		_, _ = e.access.ProviderCluster().Create(ctx, cluster.EventType, event, cluster.Persist)
	}()
}

// Wait returns when all events are written.
func (e *Events) Wait() {
	if e.lastWritten != nil {
		<-e.lastWritten
	}
}

// newEvent returns a Kubernetes event whose involved object is the Secret of the record.
func newEvent(access *session.Access, store *Store, happened progress.Event) (*unstructured.Unstructured, error) {
	kind := corev1.EventTypeNormal
	if happened.Warning {
		kind = corev1.EventTypeWarning
	}

	about := store.Reference()
	now := metav1.NewTime(access.Now())
	event := &corev1.Event{
		TypeMeta:            metav1.TypeMeta{APIVersion: "v1", Kind: "Event"},
		ObjectMeta:          metav1.ObjectMeta{Namespace: about.Namespace, GenerateName: about.Name + "."},
		InvolvedObject:      about,
		Type:                kind,
		Reason:              happened.Reason,
		Message:             happened.Note,
		FirstTimestamp:      now,
		LastTimestamp:       now,
		Count:               1,
		Source:              corev1.EventSource{Component: access.Options.FieldManager},
		ReportingController: access.Options.FieldManager,
	}

	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(event)
	return &unstructured.Unstructured{Object: content}, err
}

// eventTimeout limits the request for an event, so that it does not delay an apply. It also limits the deletion
// of a Lease.
const eventTimeout = 2 * time.Second
