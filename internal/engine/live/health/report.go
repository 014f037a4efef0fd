package health

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/status"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Report is the current state of a component.
type Report struct {
	// Exists reports whether the component has a record.
	Exists bool
	// Component is "namespace/name".
	Component string
	// Status is the status of the resource. Reason is what the record says in addition.
	Status   string
	Reason   string
	Revision int64
	Updated  time.Time
	// Health is the state in one word. Message names the cause of a problem; empty if all is well.
	Health  Word
	Message string
	Objects []ObjectReport
	// SecretParts masks further texts from the cluster like the messages of this report.
	SecretParts redact.Parts
}

// ObjectReport is the current state of an object of a component.
type ObjectReport struct {
	Key string
	// Phase is the phase of the object in the record. State is the state of the live object,
	// "Missing" if it does not exist, or "Completed" if it no longer needs to exist.
	Phase   string
	State   string
	Message string
	// Health is what the object contributes to the health of the component.
	Health Word
	// Item is the entry in the record. Live is nil if the object does not exist.
	Item *record.Item
	Live *unstructured.Unstructured
}

// The states of an object that does not exist.
const (
	stateMissing   = "Missing"
	stateCompleted = "Completed"
)

// stateUnknown is the state of an object of somebody else that the provider may not read.
const stateUnknown = "Unknown"

// Read reads the record of a component and its live objects. Without a record, the report is empty. An object that
// was ready still counts as ready until it has been unready for the grace period.
func Read(ctx context.Context, s *session.Access, id component.Identity, grace time.Duration) (*Report, error) {
	found, err := record.Find(ctx, s, id)
	if err != nil || found.Record == nil {
		return &Report{}, err
	}

	live, err := ReadLive(ctx, s, found.Record, found.Owner)
	if err != nil {
		return nil, err
	}
	return newReporter(s, live, grace).report(ctx, found.Record, found.Owner)
}

// ReadLive reads the live objects of a record, including those that a running apply has not recorded yet.
func ReadLive(
	ctx context.Context, s *session.Access, rec *record.Record, owner component.Owner,
) (observe.LiveObjects, error) {
	live, err := observe.ListOwned(ctx, s, owner, record.Applied(rec.Inventory))
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	return live, readUnrecorded(ctx, s, live, rec.Inventory, owner)
}

// OfLive returns the report about objects that were read already. descendants has their pods; if it is nil, the pods
// that matter are read. The access must know the secrets of the objects; see [Masks].
func OfLive(
	ctx context.Context, s *session.Access, rec *record.Record, live observe.LiveObjects,
	descendants *diagnosis.Descendants,
) (*Report, error) {
	reporter := newReporter(s, live, 0)
	reporter.pods[""] = descendants
	reporter.allNamespaces = descendants != nil
	reporter.secretsKnown = true
	return reporter.report(ctx, rec, rec.Owner())
}

// ReadAll is like [Read] for all components with a record in a namespace or, if it is empty, in the
// cluster.
func ReadAll(ctx context.Context, s *session.Access, namespace string, grace time.Duration) ([]*Report, error) {
	records, err := record.List(ctx, s.ProviderCluster(), namespace)
	if err != nil {
		return nil, s.ConnectionError(err)
	}
	return OfRecords(ctx, s, records, grace)
}

// OfRecords returns a report for each record. The number of requests does not depend on the number of
// components, except for one for each object of others that they use.
func OfRecords(
	ctx context.Context, s *session.Access, records []*record.Record, grace time.Duration,
) ([]*Report, error) {
	live, err := observe.ListOfAll(ctx, s, records)
	if err != nil {
		return nil, s.ConnectionError(err)
	}

	// An owner without an ID stands for all components.
	var all component.Owner
	var items []record.Item
	namespaces := map[string]bool{}
	for _, rec := range records {
		all.HasFormerLabels = all.HasFormerLabels || rec.HasFormerLabels
		items = append(items, rec.Inventory...)
		namespaces[rec.Namespace] = true
	}
	if err := readUnrecorded(ctx, s, live, items, all); err != nil {
		return nil, err
	}

	reporter := newReporter(s, live, grace)
	reporter.allNamespaces = len(namespaces) > observe.ManyNamespaces
	reports := make([]*Report, len(records))
	for i, rec := range records {
		reports[i], err = reporter.report(ctx, rec, rec.Owner())
		if err != nil {
			return nil, err
		}
	}
	return reports, nil
}

// Worst returns the report with the most urgent health; nil if there is none.
func Worst(reports []*Report) *Report {
	var worst *Report
	for _, report := range reports {
		if worst == nil || report.Health.Worse(worst.Health) {
			worst = report
		}
	}
	return worst
}

// reporter reports on components whose live objects were read.
type reporter struct {
	access *session.Access
	live   observe.LiveObjects
	grace  time.Duration
	// pods are those of each namespace, which are read for the first object that needs them.
	pods map[string]*diagnosis.Descendants
	// allNamespaces means that the pods of all namespaces are read at once, and are stored under the key "".
	allNamespaces bool
	// readByName are the objects that were read one by one; nil for those that do not exist.
	readByName observe.LiveObjects
	// secretsKnown means that the access already masks the secrets of the live objects.
	secretsKnown bool
}

func newReporter(s *session.Access, live observe.LiveObjects, grace time.Duration) *reporter {
	return &reporter{
		access:     s,
		live:       live,
		grace:      grace,
		pods:       map[string]*diagnosis.Descendants{},
		readByName: observe.LiveObjects{},
	}
}

// report returns the state of one component.
func (r *reporter) report(ctx context.Context, rec *record.Record, owner component.Owner) (*Report, error) {
	report := &Report{
		Exists:    true,
		Component: rec.Namespace + "/" + rec.Name,
		Status:    record.StatusOf(rec),
		Reason:    rec.Reason,
		Revision:  rec.Revision,
		Updated:   rec.Updated,
	}

	// The objects that the component only waits for are not in its inventory.
	for _, awaited := range rec.Needed {
		about, err := r.reportOnAwaited(ctx, rec, awaited)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", awaited.Key, err)
		}
		report.Objects = append(report.Objects, about)
	}

	for i := range rec.Inventory {
		if rec.Inventory[i].Postponed {
			continue // The manifests no longer have the object, and a later apply deletes it.
		}
		about, err := r.reportOn(ctx, rec, &rec.Inventory[i], owner)
		if err != nil {
			return nil, fmt.Errorf("%s: %w", rec.Inventory[i].ID, err)
		}
		report.Objects = append(report.Objects, about)
	}

	slices.SortFunc(report.Objects, func(a, b ObjectReport) int { return strings.Compare(a.Key, b.Key) })
	r.mask(report, rec)
	report.judge(OfRecord(rec))
	return report, nil
}

// mask removes the secrets of a component from the messages of its objects. It leaves the access as it
// is, because the secrets of one component can be ordinary words in the plan of another.
func (r *reporter) mask(report *Report, rec *record.Record) {
	secrets := redact.New()
	if !r.secretsKnown {
		new(Masks).Note(secrets, rec, r.live)
	}
	report.SecretParts = SecretParts(rec, r.live)

	for i, about := range report.Objects {
		// Without a live object, the message is a fixed text.
		if about.Live != nil {
			report.Objects[i].Message = report.SecretParts.Redact(secrets.CleanQuote(about.Message))
		}
	}
}

// judge gives a component the most urgent health among its objects and its record, with a message that names the cause.
// In a tie, the object wins, because its message says more.
func (r *Report) judge(recorded Word) {
	for _, about := range r.Objects {
		if about.Health.Worse(r.Health) {
			r.Health = about.Health
			r.Message = about.Key + ": " + about.State + ": " + about.Message
		}
	}
	if recorded.Worse(r.Health) {
		r.Health = recorded
		r.Message = "the last apply: " + r.Status + ": " + r.Reason
	}

	if r.Health.Good() {
		r.Message = ""
	}
	// The health is still empty if the component has no workloads, and nothing is wrong.
	r.Health = cmp.Or(r.Health, Healthy)
}

// reportOn returns the state of one object of the inventory.
func (r *reporter) reportOn(
	ctx context.Context, rec *record.Record, item *record.Item, owner component.Owner,
) (ObjectReport, error) {
	about := ObjectReport{Key: item.Key, Phase: string(item.Phase), Item: item}
	live, err := r.find(ctx, item, owner)
	about.Live = live

	// A Helm hook that does not have to run any more does not make the component unhealthy, even if it is gone or
	// has failed.
	leftover := item.Hook && !rec.HookRun.AwaitsHook(item.Key)
	switch {
	case err != nil:
		return about, err
	case live == nil && (item.MayBeAbsent() || leftover):
		// An apply has deleted the object because of its purge-order, Kubernetes has deleted a finished Job, or a hook
		// has been cleaned up.
		about.State = stateCompleted
		about.Message = "it has completed and no longer exists"
		about.Health = Completed
		return about, nil
	case live == nil:
		about.State = stateMissing
		about.Message = "it no longer exists"
		// Planned is empty until an apply writes the object for the first time.
		if item.Planned == "" {
			about.Message = "it has not been applied yet"
		}
		about.Health = OfUnready(rec, item, nil, "")
		return about, nil
	}

	// Invalid annotations were refused before the object was applied.
	policies, _ := component.PoliciesOf(live, r.access.Options.AnnotationPrefix, component.Defaults{})
	policies.StatusHints.ReadyWhen = item.ReadyWhen
	policies.StatusHints.FailedWhen = item.FailedWhen
	// A PVC with WaitForFirstConsumer is ready although it is not bound yet.
	policies.StatusHints.BindsLate, err = diagnosis.BindsLate(ctx, r.access, live)
	if err != nil {
		return about, err
	}

	result := r.access.Readiness(live, policies.StatusHints)
	about.State = string(result.State)
	// Terraform stores the message in its state, so it must not contain a secret.
	about.Message = r.access.Clean(result.Message)
	// A leftover hook that is not ready keeps an empty health, which does not count for the component.
	if !leftover || result.State == status.Ready {
		about.Health = r.healthOf(ctx, rec, item, live, result.State)
	}
	return about, nil
}

// find returns the live object of an item; nil if it does not exist, or belongs to others by now.
func (r *reporter) find(
	ctx context.Context, item *record.Item, owner component.Owner,
) (*unstructured.Unstructured, error) {
	live := r.live[item.ID]
	// Planned is empty until an apply gets to the object. In that case, readUnrecorded has already tried to read it by
	// name.
	if item.OwnedByOthers && live == nil && item.Planned != "" {
		// The LIST lacks the object, because it has the label of another owner, or none.
		return r.get(ctx, item)
	}

	// An object that the component only uses, or has yet to adopt, is not expected to have its label.
	awaitsAdoption := item.Adopted && item.Planned == ""
	if live == nil || item.OwnedByOthers || awaitsAdoption {
		return live, nil
	}

	// A LIST for several components also returns an object that another one has taken over.
	ours, err := record.Owns(ctx, r.access, owner, item, live)
	if !ours {
		return nil, err
	}
	return live, nil
}

// get returns an object that need not have the label of a component; nil if it does not exist. It sends no request
// for an object that was listed, or read before.
func (r *reporter) get(ctx context.Context, item *record.Item) (*unstructured.Unstructured, error) {
	if live, read := r.readByName[item.ID]; read || r.live[item.ID] != nil {
		return cmp.Or(live, r.live[item.ID]), nil
	}

	live, err := observe.GetItem(ctx, r.access, item)
	if err == nil {
		r.readByName[item.ID] = live
	}
	return live, err
}

// healthOf returns the health of an object that exists.
func (r *reporter) healthOf(
	ctx context.Context, rec *record.Record, item *record.Item, live *unstructured.Unstructured, state status.State,
) Word {
	if state == status.Ready {
		return OfReady(live)
	}

	pods := func() []*corev1.Pod { return r.descendants(ctx, live).PodsOf(live.GetUID()) }
	if state == status.InProgress && IsScaling(item, live, pods, r.access.Now()) {
		return Scaling
	}

	word := OfUnready(rec, item, live, state)
	// The grace period only excuses an object that was ready, as during the restart of a pod.
	lostReadiness := word == Down || word == Degraded
	if r.grace == 0 || !lostReadiness {
		return word
	}
	since := r.unreadySince(ctx, live)
	if !since.IsZero() && r.access.Now().Sub(since) < r.grace {
		return OfReady(live)
	}
	return word
}

// unreadySince returns since when an object has not been ready, by its pods or else by its own conditions; zero
// if nothing says that.
func (r *reporter) unreadySince(ctx context.Context, live *unstructured.Unstructured) time.Time {
	if since := r.descendants(ctx, live).UnreadySince(live.GetUID()); !since.IsZero() {
		return since
	}
	return status.UnreadySince(live)
}

// descendants returns the pods in the namespace of an object, with their owners.
func (r *reporter) descendants(ctx context.Context, live *unstructured.Unstructured) *diagnosis.Descendants {
	if r.allNamespaces {
		if r.pods[""] == nil {
			r.pods[""] = diagnosis.ReadDescendants(ctx, r.access, "")
		}
		// A user who may not list the pods of all namespaces may still list those of this one.
		if !slices.Contains(r.pods[""].Unreadable, "pods") {
			return r.pods[""]
		}
	}

	namespace := live.GetNamespace()
	if r.pods[namespace] == nil {
		r.pods[namespace] = diagnosis.ReadDescendants(ctx, r.access, namespace)
	}
	return r.pods[namespace]
}
