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

// Events writes events about the record of a component, as controllers do (rules-runs.md, "States"),
// one after the other and beside other work. Events are optional: errors, such as a missing
// permission, are ignored. Only one goroutine may emit events with a reason.
type Events struct {
	access *session.Access
	store  *Store
	// last is closed when the last event is written; nil if there is none.
	last chan struct{}
}

// NewEvents returns the writer of events about the record in a store.
func NewEvents(s *session.Access, store *Store) *Events { return &Events{access: s, store: store} }

// Write is a [progress.Subscriber]. It writes an event after those before it, and does not wait.
func (e *Events) Write(ctx context.Context, happened progress.Event) {
	if happened.Reason == "" {
		return
	}
	event, err := newEvent(e.access, e.store, happened)
	if err != nil {
		return
	}
	before := e.last
	done := make(chan struct{})
	e.last = done
	go func() {
		defer close(done)
		if before != nil {
			<-before
		}
		ctx, cancel := context.WithTimeout(ctx, eventTimeout)
		defer cancel()
		_, _ = e.access.ProviderCluster().Create(ctx, cluster.EventType, event, cluster.Persist)
	}()
}

// Wait returns when all events are written.
func (e *Events) Wait() {
	if e.last != nil {
		<-e.last
	}
}

func newEvent(s *session.Access, store *Store, happened progress.Event) (*unstructured.Unstructured, error) {
	kind := corev1.EventTypeNormal
	if happened.Warning {
		kind = corev1.EventTypeWarning
	}
	about := store.Reference()
	now := metav1.NewTime(s.Now())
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
		Source:              corev1.EventSource{Component: s.Options.FieldManager},
		ReportingController: s.Options.FieldManager,
	}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(event)
	return &unstructured.Unstructured{Object: content}, err
}

// eventTimeout limits the request for an event, so that it does not delay an apply.
const eventTimeout = 2 * time.Second
