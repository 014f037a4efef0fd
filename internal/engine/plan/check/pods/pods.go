package pods

import (
	"cmp"
	"context"
	"reflect"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/parallel"
)

// trial is the check of one pod template.
type trial struct {
	change *decide.Change
	// pod is nil if the change starts no pods of another template. Only pruned matters then.
	pod *corev1.Pod
	// pruned are the objects that the pods require, and that the apply deletes.
	pruned []object.ID
	// required are those that the pods require, and that the component does not provide.
	required []object.Requirement
	// late are those that the apply writes too late for the pods.
	late []lateRequirement
	// refusal is that of admission or validation; nil if there is none.
	refusal error
	// omitted are the kinds of the objects that the tried Pod does not name, because they may not exist yet.
	omitted []string
}

// checker finds out why the pods of one component would not start.
type checker struct {
	Input
	changes []*decide.Change
	pruned  map[object.ID]bool
	// lookedUp are the required objects whose existence is known. A missing one is nil.
	lookedUp session.Map[object.ID, *unstructured.Unstructured]
}

// WontStart returns a notice for each workload whose new pods would not start in the cluster as the run leaves it.
//
// The API server accepts a workload even if none of its pods can start. So a plan tries a Pod of each new or changed
// template in a dry run, and reads the objects that it requires. All these requests are sent at the same time. An
// answer that proves nothing, such as a missing permission, gives no warning.
func WontStart(ctx context.Context, f Input) (notices []notice.Notice) {
	p := f.Preview
	if p.Planned.UnknownNames {
		return nil // A required object may be one of those whose names are known only at apply.
	}

	c := &checker{Input: f, changes: slices.Concat(f.Changes, f.Awaited), pruned: prunedBy(f)}

	var trials []*trial
	for _, change := range f.Changes {
		t := &trial{change: change, pod: newPodOf(p, change), pruned: c.prunedRequirementsOf(p, change)}
		if t.pod != nil {
			t.required = requirementsOf(t.pod, c.changes, p.Inputs.Values)
			t.late = lateRequirementsOf(p, t, f.Changes)
		}

		if t.pod != nil || len(t.pruned) > 0 {
			trials = append(trials, t)
		}
	}

	c.sendRequests(ctx, trials)
	// Another component may provide what is missing. Wait for their plans only if there is something to warn of.
	if !slices.ContainsFunc(trials, func(t *trial) bool { return len(c.reasons(t, p)) > 0 }) {
		return nil
	}

	c.AwaitPlans(ctx)
	for _, t := range trials {
		notices = append(notices, notice.PodsWontStart(t.change.ID, c.reasons(t, p))...)
	}
	return notices
}

// newPodOf returns a Pod of a workload whose change starts pods of another template; nil for other changes.
func newPodOf(p preview.Preview, change *decide.Change) *corev1.Pod {
	writingActions := []decide.Action{decide.Create, decide.Update, decide.Adopt, decide.Recreate}
	writesManifest := slices.Contains(writingActions, change.Action()) && !change.IsPatch() && !change.KeepsContent()
	// A stopped workload starts no pods, and content that is known only at apply cannot be tried.
	if !writesManifest || change.Stopped || p.Desired.UsesUnknown[change.Key] {
		return nil
	}

	pod := object.PodOf(change.Object)
	if pod == nil {
		return nil // The object is no workload, or one that starts no pods now.
	}

	// A running workload starts no other pods if its template stays. A Pod has no template (the pointer is empty),
	// and is updated in place.
	if change.Action() == decide.Update && change.Live != nil && object.PodOf(change.Live) != nil {
		pointer, _ := object.PodTemplateAt(change.ID.GroupKind())
		before, _ := jsonvalue.ValueAt(jsonvalue.Object(p.Baseline.PriorObjects()[change.Key]), pointer)
		after, _ := jsonvalue.ValueAt(jsonvalue.Object(p.Planned.Objects[change.Key]), pointer)
		if pointer == "" || reflect.DeepEqual(before, after) {
			return nil
		}
	}

	pod.Namespace = change.ID.Namespace
	return pod
}

// sendRequests sends the requests of all trials. It does not wait long, because webhooks for pods can be slow or down.
func (c *checker) sendRequests(ctx context.Context, trials []*trial) {
	ctx, cancel := context.WithTimeout(ctx, c.Access.ReadTimeout)
	defer cancel()
	var group parallel.Group
	group.SetLimit(c.Access.Options.Workers)

	// ids are the objects to read. Several workloads can require the same one.
	ids := sets.New[object.ID]()
	for _, t := range trials {
		for _, required := range t.required {
			ids.Insert(required.ID)
		}

		for _, late := range t.late {
			if late.change.Live == nil {
				ids.Insert(late.ID) // The dry run of its create may not have taken place.
			} else {
				c.lookedUp.Store(late.ID, late.change.Live)
			}
		}

		// A standalone Pod has had its dry run like any object. In a missing namespace, no Pod can be tried.
		if t.pod != nil && t.change.ID.GroupKind() != object.PodKind && !c.AbsentNamespaces.Has(t.pod.Namespace) {
			group.Go(func() error { c.tryPod(ctx, t); return nil })
		}
	}

	for id := range ids {
		group.Go(func() error { c.lookFor(ctx, id); return nil })
	}

	_ = group.Wait() // nothing in it fails
}

// lookFor reads a required object into lookedUp. After an error, it stores nothing, so that there is no warning.
func (c *checker) lookFor(ctx context.Context, id object.ID) {
	if c.AbsentNamespaces.Has(id.Namespace) {
		c.lookedUp.Store(id, nil)
		return
	}
	served, err := c.Access.Cluster.Catalog.TypeFor(ctx, id.GroupKind().WithVersion("v1"))
	if err != nil {
		return
	}
	if live, err := c.Access.Get(ctx, served, id); err == nil {
		c.lookedUp.Store(id, live)
	}
}

// tryPod creates a Pod in a dry run. Admission stops at the first missing object, so the Pod names none that the
// run creates.
func (c *checker) tryPod(ctx context.Context, t *trial) {
	pod := t.pod.DeepCopy()
	for _, required := range object.RequiredBy(pod) {
		isCreatedByApply := slices.ContainsFunc(c.changes, func(own *decide.Change) bool {
			return own.ID == required.ID && own.Action() == decide.Create
		})
		if !isCreatedByApply {
			continue
		}

		// The built-in admission looks for these kinds. omitted gets a word that a refusal about the field would have.
		switch required.ID.Kind {
		case "ServiceAccount":
			pod.Spec.ServiceAccountName = ""
			pod.Spec.DeprecatedServiceAccount = ""
			t.omitted = append(t.omitted, "account")
		case "PriorityClass":
			pod.Spec.PriorityClassName = ""
			t.omitted = append(t.omitted, "priority")
		case "RuntimeClass":
			pod.Spec.RuntimeClassName = nil
			t.omitted = append(t.omitted, "runtime")
		}
	}

	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(pod)
	access := c.Access
	key := c.DryRuns.Key(c.Preview.Baseline.ClusterID, access.Account.User(), "pod of", t.change.ID.String(), t.change.Content)
	if err != nil || c.DryRuns.Knows(key) {
		return
	}

	_, err = access.Cluster.Create(ctx, cluster.PodType, &unstructured.Unstructured{Object: content}, cluster.DryRun)

	// The Pod is named NAME-0, so it can conflict with the first pod of a StatefulSet. That counts as passed, because
	// the API server checks the name only after admission.
	switch reason := cluster.ReasonOf(err); {
	case err == nil, reason == cluster.Conflict:
		c.DryRuns.Add(key)
	case cluster.LacksDryRun(err):
		// A webhook that supports no dry run says nothing about the Pod.
	case reason == cluster.Denied, reason == cluster.Invalid && !sharesPodSpec(access, t.change):
		// An invalid Pod proves nothing if another tool completes the template, for example with the image.
		t.refusal = err
	}
}

// reasons says why the pods of a trial would not start, as far as the run is planned by now.
func (c *checker) reasons(t *trial, p preview.Preview) (reasons []string) {
	reasons = c.prunedReasons(t)
	refusal := c.refusalOf(t)

	// A name that the planned object lacks is masked there. It derives from a secret, so no reason may print it.
	isInStateJSON := func(name string) bool { return strings.Contains(p.Planned.Objects[t.change.Key], `"`+name+`"`) }
	for _, late := range t.late {
		live, known := c.lookedUp.Load(late.ID)
		if !known || !isInStateJSON(late.ID.Name) || c.othersProvide(late.ID) {
			continue
		}

		if reason := late.reason(live, p.Waves(), c.Access.Options.AnnotationPrefix); reason != "" {
			reasons = append(reasons, reason)
		}
	}

	for _, required := range t.required {
		live, known := c.lookedUp.Load(required.ID)
		lacking := missingKeys(live, required.Keys)
		complete := live != nil && len(lacking) == 0
		isKnownToLack := known && !complete
		if !isKnownToLack || !isInStateJSON(required.ID.Name) || c.othersProvide(required.ID) {
			continue
		}

		if live == nil {
			reasons = append(reasons, required.ID.String()+" does not exist")
			if cluster.MessageConcerns(refusal, t.pod.Namespace, required.ID) {
				// The refusal would only repeat that.
				refusal = ""
			}
		}

		for _, key := range lacking {
			if isInStateJSON(key) {
				reasons = append(reasons, required.ID.String()+" has no key "+key)
			}
		}
	}

	if refusal != "" {
		reasons = append(reasons,
			"the API server refuses a Pod: "+withoutHiddenValues(refusal, p.Planned.Objects[t.change.Key]))
	}
	return reasons
}

// missingKeys returns those of the keys that an existing ConfigMap or Secret lacks. It returns none if live is nil.
func missingKeys(live *unstructured.Unstructured, keys []string) []string {
	return slices.DeleteFunc(sets.List(sets.New(keys...)), func(key string) bool {
		has := func(field string) bool {
			_, found, _ := unstructured.NestedFieldNoCopy(live.Object, field, key)
			return found
		}
		return live == nil || has("data") || has("binaryData")
	})
}

// othersProvide reports whether another component of the run writes an object, or a custom resource that may bring it.
func (c *checker) othersProvide(id object.ID) bool {
	return slices.ContainsFunc(c.Others(), func(other OtherChange) bool {
		// An operator creates objects in the namespace of its custom resource, or names them after it.
		related := other.ID.Namespace == id.Namespace || strings.Contains(id.Name, other.ID.Name)
		mayBring := MayCreateObjects(other.ID.GroupKind()) && related
		provides := other.ID == id || mayBring
		return !other.Deleted && provides
	})
}

// refusalOf returns the words with which the API server refuses the Pod of a trial. They are empty if the run may
// end the refusal, or if the real pods may not get it.
func (c *checker) refusalOf(t *trial) string {
	if t.refusal == nil {
		return ""
	}

	message := c.Access.ServerText(t.change.ID, t.refusal)
	message = strings.TrimPrefix(message, `pods "`+t.pod.Name+`" is forbidden: `)
	message = strings.TrimPrefix(message, `Pod "`+t.pod.Name+`" is invalid: `)

	// In a new namespace, Kubernetes has yet to create the account and to count the quota. A refusal may also be
	// about a field that tryPod has removed.
	inconclusive := append([]string{`serviceaccount "default" not found`, "status unknown for quota"}, t.omitted...)
	isInMessage := func(words string) bool { return strings.Contains(strings.ToLower(message), words) }
	if slices.ContainsFunc(inconclusive, isInMessage) {
		return ""
	}

	// A full quota matters only if the pod does not fit in its predecessor's place (a shortage), or has to start
	// beside it. The manifest does not tell the pod's size if another tool also sets fields of the pod spec.
	isOfQuota := cluster.ExceedsQuota(t.refusal)
	quotaShortage := noShortage
	if isOfQuota && !sharesPodSpec(c.Access, t.change) {
		quotaShortage = shortageOf(cluster.Message(t.refusal, false), t.change.Live, t.change.Object)
	}
	if isOfQuota && quotaShortage == noShortage && !NeedsRoomForExtraPod(t.change) {
		return ""
	}

	// Stay silent if the run changes something that may end the refusal.
	for _, other := range append(c.Others(), c.ownChanges(t.change, quotaShortage)...) {
		_, isWorkload := object.PodTemplateAt(other.ID.GroupKind())
		// Another workload may free a part of the quota. That cannot help a pod that is larger than the whole quota.
		makesRoom := isOfQuota && quotaShortage != exceedsAll && isWorkload && other.ID.Namespace == t.pod.Namespace
		// Policies select namespaces by their labels.
		isPodsNamespace := other.ID == object.ID{Kind: "Namespace", Name: t.pod.Namespace}
		if makesRoom || isPodsNamespace || cluster.MessageConcerns(message, t.pod.Namespace, other.ID) {
			return ""
		}
	}
	return message
}

// ownChanges returns the component's other writes and deletions that may end the refusal of a workload's Pod. A new
// workload cannot. quotaShortage says whether the pod has outgrown a quota. A workload that keeps its requests and
// limits, as with a new image, makes no room for such a pod.
func (c *checker) ownChanges(besides *decide.Change, quotaShortage shortage) (all []OtherChange) {
	for id := range c.ToRemove.Deleted() {
		all = append(all, OtherChange{ID: id, Deleted: true})
	}
	for _, change := range c.changes {
		_, isWorkload := object.PodTemplateAt(change.ID.GroupKind())
		isNewWorkload := isWorkload && change.Action() == decide.Create
		freesNothing := quotaShortage != noShortage && isWorkload && keepsAmounts(change.Live, change.Object)
		mayEndRefusal := change.Action() != decide.Keep && !isNewWorkload && !freesNothing
		if change != besides && mayEndRefusal {
			all = append(all, OtherChange{ID: change.ID})
		}
	}
	return all
}

// NeedsRoomForExtraPod reports whether a workload starts a new pod now, before it deletes a former one.
func NeedsRoomForExtraPod(change *decide.Change) bool {
	if change.Live == nil {
		// A new workload has no former pod. But a CronJob starts none until its schedule says so.
		return change.ID.Kind != "CronJob"
	}

	// Of the existing workloads, only the rolling update of a Deployment is examined.
	if change.ID.Kind != "Deployment" || change.Action() != decide.Update {
		return false
	}
	var wanted, live appsv1.Deployment
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(change.Object.Object, &wanted); err != nil {
		return false
	}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(change.Live.Object, &live); err != nil {
		return false
	}

	// A rolling update has to start a pod first if it may surge, and if no pod may be unavailable. That does not
	// hold if it scales down, or if some pods are unavailable already. 25% is the default of Kubernetes.
	replicas := *cmp.Or(wanted.Spec.Replicas, live.Spec.Replicas, new(int32))
	rolling := cmp.Or(wanted.Spec.Strategy.RollingUpdate, &appsv1.RollingUpdateDeployment{})
	share := cmp.Or(rolling.MaxUnavailable, new(intstr.FromString("25%")))
	unavailable, err := intstr.GetScaledValueFromIntOrPercent(share, int(replicas), false)
	surges := rolling.MaxSurge == nil || strings.TrimSuffix(rolling.MaxSurge.String(), "%") != "0"
	rolls := wanted.Spec.Strategy.Type != appsv1.RecreateDeploymentStrategyType
	allowsNoGap := err == nil && unavailable == 0
	mustStartFirst := rolls && surges && allowsNoGap

	scalesDown := replicas < live.Status.Replicas
	allAvailable := live.Status.AvailableReplicas == live.Status.Replicas
	return mustStartFirst && !scalesDown && allAvailable
}
