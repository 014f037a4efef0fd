package diagnosis

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// Unready is an object that is not ready.
type Unready struct {
	ID object.ID
	// Key is printed instead of the ID, unless it is empty.
	Key string
	UID types.UID
	// Live is nil if the object does not exist.
	Live *unstructured.Unstructured
	// Status is the state and the message of the object.
	Status string
	// Failed means that the object can never become ready.
	Failed bool
	// LastPods are lines about the pods as they were during the wait, because they may be gone by now. More are lines
	// that end the explanation.
	LastPods, More []string
	Surroundings
}

// Surroundings are the other objects of an apply that matter for one that is not ready.
type Surroundings struct {
	// ToRemove are the objects that the apply deletes only after this one is ready.
	ToRemove []object.ID
	// Services are the live Services whose users may be affected.
	Services []*unstructured.Unstructured
}

// Explanation says why objects are not ready: at length for the user who waits, and in one word for the record.
type Explanation struct {
	Lines   []string
	Culprit fault.Culprit
}

// Explain returns lines about objects that are not ready. They contain the status and conditions of
// each object, the state of its containers, their last log lines, and recent warning
// events. They also say which permissions are missing for that.
//
// It finds the pods through their owner references, so it can explain objects of any kind. For that, it lists the pods
// and events of each namespace, and once each kind that owns pods there.
func Explain(ctx context.Context, s *session.Access, unready []Unready) Explanation {
	ctx, cancel := context.WithTimeout(ctx, ExplainTime)
	defer cancel()

	var lines []string
	byNamespace := descendantsByNamespace{}
	for i, u := range unready {
		if i == fault.ExplainLimit {
			lines = append(lines, fmt.Sprintf(" and %d more", len(unready)-fault.ExplainLimit))
			break
		}

		headline := fmt.Sprintf(" %s   %s", cmp.Or(u.Key, u.ID.String()), u.Status)
		own := append([]string{headline}, ConditionLines(u.Live)...)
		// The search for pods and events is limited to the namespace of the object.
		if u.ID.Namespace != "" {
			own = appendPodLines(ctx, s, byNamespace, u, own)
		}
		lines = slices.Concat(lines, own, u.More)
	}

	for _, namespace := range slices.Sorted(maps.Keys(byNamespace)) {
		if what := strings.Join(byNamespace[namespace].Unreadable, " and "); what != "" {
			lines = append(lines, "", fmt.Sprintf(
				" The provider has no permission to list the %s of namespace %s, so their details "+
					"are missing here.", what, namespace))
		}
	}

	return Explanation{Lines: lines, Culprit: culpritAmong(unready, byNamespace)}
}

// descendantsByNamespace has the pods, owners and events of the namespaces that were read so far.
type descendantsByNamespace map[string]*Descendants

// in returns what is known about a namespace, which it reads at the first call.
func (all descendantsByNamespace) in(ctx context.Context, s *session.Access, namespace string) *Descendants {
	if all[namespace] == nil {
		all[namespace] = ReadDescendants(ctx, s, namespace)
	}
	return all[namespace]
}

// appendPodLines appends lines about the Pods of an object, about the events of both, and about what
// keeps the Pods from their nodes.
func appendPodLines(
	ctx context.Context, s *session.Access, byNamespace descendantsByNamespace, u Unready, lines []string,
) []string {
	f := byNamespace.in(ctx, s, u.ID.Namespace)
	pods, quoted := DescribePods(ctx, s, f.PodsOf(u.UID))
	if !quoted && len(u.LastPods) > 0 {
		// No log is left, as when Kubernetes has deleted the pods of a Job at its deadline. Use what the wait has seen.
		pods = append([]string{"   Kubernetes has deleted the pods. This is how they were last seen:"}, u.LastPods...)
	}
	lines = slices.Concat(lines, f.serviceLines(u), pods)

	waiting := unscheduledPods(f.PodsOf(u.UID))
	lines = slices.Concat(lines, f.EventLines(u.UID, s.Now(), lines), pendingPVCLines(ctx, s, f, u.Live, waiting))

	former, inTheWay := formerWorkloadLines(ctx, s, byNamespace, u)
	if inTheWay {
		// The old pods of a renamed workload block the new ones. Advice to tolerate missing pods would only hide that.
		return append(lines, former...)
	}
	return slices.Concat(lines, former, daemonSetAdvice(u, len(waiting)))
}
