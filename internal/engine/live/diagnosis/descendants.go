package diagnosis

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Descendants knows which object of a namespace owns which others, from the pods up, and the
// warnings about them. It finds the pods behind an object whatever kinds are in between: those of a
// Deployment, of a CronJob, or of a custom resource whose operator creates Deployments.
type Descendants struct {
	pods []*corev1.Pod
	// parents are the UIDs in the owner references of each object.
	parents map[types.UID][]types.UID
	// warnings are the events of that type, the latest first.
	warnings []corev1.Event
	// owners are the UIDs of the objects that own others.
	owners map[object.ID]types.UID
	// revisions are those of the ReplicaSets that belong to Deployments.
	revisions map[types.UID]int
	// knowsPods means that pods has all those of the namespace.
	knowsPods bool
	// Unreadable are the kinds that the user has no permission to list.
	Unreadable []string
}

// ReadDescendants reads the pods and events of a namespace, and every kind that owns one of its pods, directly or not.
// It never fails, because it only serves an explanation. What it cannot read is missing in the result.
func ReadDescendants(ctx context.Context, s *session.Access, namespace string) *Descendants {
	f := &Descendants{parents: map[types.UID][]types.UID{}}
	var err error
	f.pods, err = ListPods(ctx, s, namespace, "")
	f.knowsPods = err == nil
	f.noteIfForbidden("pods", err)

	var owners []metav1.OwnerReference
	for _, pod := range f.pods {
		owners = append(owners, f.addOwners(pod)...)
	}
	_ = f.readOwners(ctx, s.ProviderCluster(), namespace, owners)

	f.readWarnings(ctx, s, namespace)
	return f
}

// DescendantsOf returns the relations between some objects, without a request and without events.
func DescendantsOf(objects []*unstructured.Unstructured) *Descendants {
	f := &Descendants{parents: map[types.UID][]types.UID{}}
	for _, obj := range objects {
		f.addOwners(obj)
		if object.IDOf(obj).GroupKind() != object.PodKind {
			continue
		}
		pod := new(corev1.Pod)
		err := runtime.DefaultUnstructuredConverter.FromUnstructured(obj.Object, pod)
		if err == nil {
			f.pods = append(f.pods, pod)
		}
	}

	slices.SortFunc(f.pods, func(a, b *corev1.Pod) int { return strings.Compare(a.Name, b.Name) })
	return f
}

// noteIfForbidden notes the kinds that the user has no permission to list, so that the explanation can say so.
func (f *Descendants) noteIfForbidden(kinds string, err error) {
	if err != nil && cluster.ReasonOf(err) == cluster.Forbidden {
		f.Unreadable = append(f.Unreadable, kinds)
	}
}

// addOwners notes the owner references of an object, and returns them.
func (f *Descendants) addOwners(obj metav1.Object) []metav1.OwnerReference {
	owners := obj.GetOwnerReferences()
	if f.owners == nil {
		f.owners = map[object.ID]types.UID{}
		f.revisions = map[types.UID]int{}
	}

	// A Deployment has this annotation, too. But only its ReplicaSets count, which have an owner.
	revision, err := strconv.Atoi(obj.GetAnnotations()[RevisionAnnotation])
	if err == nil && len(owners) > 0 {
		f.revisions[obj.GetUID()] = revision
	}

	for _, owner := range owners {
		group := schema.FromAPIVersionAndKind(owner.APIVersion, owner.Kind).Group
		f.owners[object.ID{Group: group, Kind: owner.Kind, Namespace: obj.GetNamespace(), Name: owner.Name}] = owner.UID
		f.parents[obj.GetUID()] = append(f.parents[obj.GetUID()], owner.UID)
	}
	return owners
}

// readOwners reads the owners of the owners, up to the top, with one LIST for each kind. The chain ends at a kind that
// is cluster-scoped, or cannot be read. The error says why, unless the kind is not served.
func (f *Descendants) readOwners(
	ctx context.Context, c *cluster.Cluster, namespace string, owners []metav1.OwnerReference,
) error {
	var failures []error
	read := map[schema.GroupKind]bool{}
	for len(owners) > 0 {
		gvk := schema.FromAPIVersionAndKind(owners[0].APIVersion, owners[0].Kind)
		owners = owners[1:]
		if read[gvk.GroupKind()] {
			continue
		}
		read[gvk.GroupKind()] = true

		var items []metav1.PartialObjectMetadata
		served, err := c.Catalog.AnyTypeFor(ctx, gvk)
		if err == nil && served.Namespaced {
			items, err = c.ListMetadata(ctx, served, namespace, "")
		}
		if err != nil && cluster.ReasonOf(err) != cluster.NotServed {
			failures = append(failures, err)
		}

		for i := range items {
			owners = append(owners, f.addOwners(&items[i])...)
		}
	}
	return errors.Join(failures...)
}

// readWarnings reads the warning events of a namespace, masks the secrets in them, and sorts them, the latest first.
func (f *Descendants) readWarnings(ctx context.Context, s *session.Access, namespace string) {
	items, err := s.ProviderCluster().List(ctx, cluster.EventType, namespace, "")
	f.noteIfForbidden("events", err)

	for _, item := range items {
		var event corev1.Event
		decodeErr := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &event)
		if decodeErr == nil && event.Type == corev1.EventTypeWarning {
			event.Message = s.Clean(event.Message)
			f.warnings = append(f.warnings, event)
		}
	}
	slices.SortStableFunc(f.warnings, func(a, b corev1.Event) int { return lastSeen(b).Compare(lastSeen(a)) })
}

// PodsOf returns the pods that belong to an object, except ended ones that a ReplicaSet has replaced.
func (f *Descendants) PodsOf(uid types.UID) []*corev1.Pod {
	pods := slices.DeleteFunc(slices.Clone(f.pods), func(pod *corev1.Pod) bool { return !f.isBelow(pod.UID, uid) })
	return withoutReplaced(pods, f.isNewest)
}

// UnreadySince returns since when one of the pods that belong to an object has not been ready; zero if
// all are.
func (f *Descendants) UnreadySince(uid types.UID) time.Time {
	var since time.Time
	for _, pod := range f.PodsOf(uid) {
		for _, condition := range pod.Status.Conditions {
			at := condition.LastTransitionTime.Time
			isUnready := condition.Type == corev1.PodReady && condition.Status != corev1.ConditionTrue
			if isUnready && (since.IsZero() || at.Before(since)) {
				since = at
			}
		}
	}
	return since
}

// isBelow reports whether an object is the ancestor, or belongs to it through any number of owners.
func (f *Descendants) isBelow(uid, ancestor types.UID) bool {
	return f.isBelowAny(uid, map[types.UID]bool{ancestor: true})
}

// isBelowAny is [Descendants.isBelow] for several ancestors. It visits each owner once, because owner references can
// form a cycle.
func (f *Descendants) isBelowAny(uid types.UID, ancestors map[types.UID]bool) bool {
	seen := map[types.UID]bool{}
	for queue := []types.UID{uid}; len(queue) > 0; queue = queue[1:] {
		if ancestors[queue[0]] {
			return true
		}
		if !seen[queue[0]] {
			seen[queue[0]] = true
			queue = append(queue, f.parents[queue[0]]...)
		}
	}
	return false
}

// EventLines returns the latest warnings about an object and its descendants. It leaves out an event whose cause is
// already in the known lines. It prints each message once, but keeps different messages with the same cause, as when
// two probes get "connection refused".
func (f *Descendants) EventLines(uid types.UID, now time.Time, known []string) []string {
	var lines []string
	knownText := strings.Join(known, "\n")
	listed := map[string]bool{}
	for _, event := range f.warnings {
		about := event.InvolvedObject
		if !f.isBelow(about.UID, uid) || listed[event.Message] || strings.Contains(knownText, causeIn(event.Message)) {
			continue
		}
		listed[event.Message] = true

		if len(lines) == eventLimit {
			return append(lines, "   and older events")
		}

		on := ""
		if about.UID != uid {
			on = fmt.Sprintf(" on %s %s", about.Kind, about.Name)
		}
		lines = append(lines,
			fmt.Sprintf("   Event%s (%s)   %s: %s", on, EventTimes(event, now), event.Reason, clip(event.Message)))
	}
	return lines
}

// causeIn returns the cause in a message such as "Failed to pull image: CAUSE". The state of a
// container has the same cause, with other words before it.
func causeIn(message string) string {
	_, cause, ok := strings.Cut(message, ": ")
	// A short rest, such as "not found", could also occur in a line about something else.
	if ok && len(cause) > len(message)/2 {
		return cause
	}
	return message
}

// EventTimes says when an event last happened, and how often.
func EventTimes(event corev1.Event, now time.Time) string {
	// The clock of the cluster can be ahead of ours.
	text := fmt.Sprintf("%s ago", max(0, now.Sub(lastSeen(event))).Round(time.Second))

	// The older API for events counts in Count, and the newer one in Series.
	count := event.Count
	if event.Series != nil {
		count = max(count, event.Series.Count)
	}
	if count > 1 {
		text += fmt.Sprintf(", %d times", count)
	}
	return text
}

// lastSeen returns when an event last happened. The two APIs for events fill in different fields, so it takes the first
// one that is set. A series of repeated events can have a later time.
func lastSeen(event corev1.Event) time.Time {
	latest := event.LastTimestamp.Time
	for _, other := range []time.Time{event.EventTime.Time, event.FirstTimestamp.Time, event.CreationTimestamp.Time} {
		if latest.IsZero() {
			latest = other
		}
	}
	if event.Series != nil && event.Series.LastObservedTime.After(latest) {
		latest = event.Series.LastObservedTime.Time
	}
	return latest
}
