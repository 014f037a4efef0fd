package services

import (
	"cmp"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/send"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/traffic"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/check/pods"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
)

// backend is a workload of the component, as Services see it.
type backend struct {
	// change is nil if the prune deletes the workload, and live is nil if it is new.
	change *decide.Change
	live   *unstructured.Unstructured
	// before and after are its pod templates.
	before, after traffic.Pod
	// stops means that it has no replicas after the apply.
	stops bool
	// rollsOut means that all its pods have the new template once it is ready.
	rollsOut bool
	// ready are its ready pods.
	ready []traffic.Pod
}

// backends is all that the Services of one namespace can select, before and after the apply.
type backends struct {
	workloads []*backend
	// opaque are the changes that may start pods of any shape, such as that of an operator's custom resource.
	opaque []*decide.Change
	// unknown means that a label or a port is known only at apply.
	unknown bool
	// others are the ready pods that belong to none of the workloads, and unready are the rest of those.
	others, unready []traffic.Pod
}

// backendsIn returns the component's workloads in a namespace. It sends no request, so the result has no pods yet;
// see [backends.addPods].
func backendsIn(f notice.Findings, namespace string) *backends {
	all := &backends{}
	for _, change := range f.Changes {
		isWorkload := traffic.IsWorkload(change.ID)
		switch {
		case change.ID.Namespace != namespace, change.Hook != nil && change.IsTask(), change.IsSkippedHook():
			// A Service selects only in its namespace, and the pods of a hook's Job do not last.
		case isWorkload && !change.IsOwnedByOthers():
			b := backendOf(f, change)
			all.workloads = append(all.workloads, b)
			// An unknown image leaves the labels as they are, but the placeholder of an unknown label differs.
			if f.Preview.Desired.UsesUnknown[change.Key] && !b.before.Equal(b.after) {
				all.unknown = true
			}
		case change.Action() != decide.Keep && (isWorkload || pods.MayCreateObjects(change.ID.GroupKind())):
			// The manifest does not tell the pods of somebody else's workload, or of an operator's custom resource.
			all.opaque = append(all.opaque, change)
		}
	}

	for _, removal := range f.Removals {
		id := removal.Item.ID
		live := f.Live[id]
		isPruned := live != nil && !removal.Stays()
		if isPruned && id.Namespace == namespace && traffic.IsWorkload(id) {
			all.workloads = append(all.workloads, &backend{live: live, before: traffic.TemplateOf(id, live.Object)})
		}
	}
	return all
}

// backendOf describes the pods of a workload before and after its change.
func backendOf(f notice.Findings, change *decide.Change) *backend {
	content := send.ContentAfter(change)
	b := &backend{
		change: change,
		live:   change.Live,
		after:  traffic.TemplateOf(change.ID, content),
		stops:  object.HasNoReplicas(content),
	}

	if change.Live == nil {
		b.rollsOut = true // A new workload has no former pods.
		return b
	}

	b.before = traffic.TemplateOf(change.ID, change.Live.Object)
	if prior, err := object.DecodeCanonical(f.Preview.Baseline.PriorObjects()[change.Key]); err == nil {
		// What a webhook has added to the template is in no manifest, and stays.
		b.after = b.before.Without(traffic.TemplateOf(change.ID, prior)).With(b.after)
	}

	// With OnDelete or a partition, some pods keep the former template.
	rolls := object.RollsOut(content) && object.StrategyOf(content).Partition == 0
	isPod := change.ID.GroupKind() == object.PodKind
	// A StatefulSet can be recreated without its pods.
	recreatesPods := change.Action() == decide.Recreate && !send.KeepsPods(change)
	b.rollsOut = rolls || isPod || recreatesPods
	return b
}

// addPods gives each ready pod to its workload, or else to others. An unready pod only counts if it belongs to none
// of the workloads and is not terminating, because it may yet become ready.
func (all *backends) addPods(pods []*corev1.Pod) {
	for _, pod := range pods {
		i := slices.IndexFunc(all.workloads, func(b *backend) bool { return b.owns(pod) })
		switch ready := traffic.IsReady(pod); {
		case ready && i >= 0:
			all.workloads[i].ready = append(all.workloads[i].ready, traffic.PodOf(pod))
		case ready:
			all.others = append(all.others, traffic.PodOf(pod))
		case i < 0 && pod.DeletionTimestamp == nil:
			all.unready = append(all.unready, traffic.PodOf(pod))
		}
	}
}

// owns reports whether a live pod belongs to the workload. A new workload has none.
func (b *backend) owns(pod *corev1.Pod) bool {
	return b.live != nil && object.OwnsPod(object.IDOf(b.live), b.live.GetUID(), pod)
}

// mayLosePods reports whether the manifests take a label or a port from pods that a route may reach. A workload that is
// only removed does not count, but one that may be renamed does. A route is what one port of a Service demands of a
// pod: the selector, and the name of the target port.
func (all *backends) mayLosePods(route traffic.Route) bool {
	return slices.ContainsFunc(all.workloads, func(b *backend) bool {
		// The pods are not listed yet. So assume one that has all the route demands, unless the template
		// contradicts that.
		pod := route.Minimum().With(b.before)
		switch {
		case b.live == nil, !route.Reaches(pod):
			// The route has no pods of this workload to lose.
			return false
		case b.change == nil:
			// The workload is pruned. A new one may be the same under another name.
			return all.hasNew()
		default:
			// Give the pod the new template in the place of the former one.
			return !route.Reaches(pod.Without(b.before).With(b.after))
		}
	})
}

// hasNew reports whether the apply creates a workload.
func (all *backends) hasNew() bool {
	return slices.ContainsFunc(all.workloads, func(b *backend) bool { return b.live == nil })
}

// podsAfterRollout returns the pods that the new template of a workload can give a route. They keep what no
// template sets. A new workload may be a renamed one, so it inherits that from those that leave.
func (all *backends) podsAfterRollout(b *backend, route traffic.Route) []traffic.Pod {
	if b.change == nil || b.stops {
		return nil // The workload is pruned, or scaled to zero.
	}

	template := b.after.With(b.replicaFor(route))
	pods := []traffic.Pod{template}
	for _, former := range all.workloads {
		// Take the workload's own pods, and for a new workload also those of the pruned ones.
		mayBeRenamed := b.live == nil && former.change == nil
		if former != b && !mayBeRenamed {
			continue
		}

		for _, pod := range former.ready {
			pods = append(pods, pod.Without(former.before).With(template))
		}
	}
	return pods
}

// replicaFor returns the labels that a StatefulSet gives the one replica that a route may select.
func (b *backend) replicaFor(route traffic.Route) traffic.Pod {
	if b.change.ID.GroupKind() != object.StatefulSetKind {
		return traffic.Pod{}
	}

	// A Service can select one replica by its index, or by its name, which is STATEFULSET-INDEX.
	prefix := b.change.ID.Name + "-"
	index := cmp.Or(
		route.Selector[appsv1.PodIndexLabel],
		strings.TrimPrefix(route.Selector[appsv1.StatefulSetPodNameLabel], prefix),
	)
	return traffic.Pod{
		Labels: map[string]string{
			appsv1.StatefulSetPodNameLabel: prefix + index,
			appsv1.PodIndexLabel:           index,
		},
	}
}

// A moment of an apply says which workloads are rolled out or pruned by then.
type moment func(*backend) bool

func beforeApply(*backend) bool { return false }
func afterApply(*backend) bool  { return true }

// serves reports whether a route has a ready pod at a moment.
func (all *backends) serves(route traffic.Route, isDone moment) bool {
	return route.Reaches(all.others...) || slices.ContainsFunc(all.workloads, func(b *backend) bool {
		// A workload keeps its present pods until its turn, and afterwards if its update does not replace them.
		endsPresentPods := b.rollsOut || b.stops || b.change == nil
		if isDone(b) && endsPresentPods {
			return all.reachesNewPods(b, route)
		}
		return route.Reaches(b.ready...)
	})
}

// reachesNewPods reports whether a route reaches the new pods of a workload.
func (all *backends) reachesNewPods(b *backend, route traffic.Route) bool {
	return route.Reaches(all.podsAfterRollout(b, route)...)
}
