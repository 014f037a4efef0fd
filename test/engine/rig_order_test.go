package engine_test

import (
	"bytes"
	"context"
	"fmt"
	"math"
	"net/http"
	"regexp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// applyInOrder applies a plan. However that ends, its writes must have the order that DESIGN.md promises,
// and must spare the bystanders.
func (s *story) applyInOrder(ctx context.Context, planned *plan.Plan, approved map[string]string) (*apply.Result, error) {
	s.Helper()
	rules := newApplyRules(planned)
	ctx, sent := startTrace(ctx)
	result, err := s.engine.Apply(ctx, planned, approved)
	s.wantNoBug(err)

	rules.operation = s.operationOf(sent, planned.Preview.Component.Identity())
	s.written = rules.objects
	rules.check(err)
	s.wantNoBrokenRule(&rules.orderRules)
	s.wantSpared(rules.operation, text(result.Warnings)+full(err))
	return result, err
}

// deleteInOrder is [story.applyInOrder] for a deletion.
func (s *story) deleteInOrder(ctx context.Context, request engine.Deletion) ([]fault.Warning, error) {
	s.Helper()
	ctx, sent := startTrace(ctx)
	_, warnings, err := s.engine.Delete(ctx, request)
	s.wantNoBug(err)

	rules := orderRules{operation: s.operationOf(sent, request.Identity)}
	s.written = rules.objects
	rules.checkDeletion(request.Prior, request.Approved)
	s.wantNoBrokenRule(&rules)
	s.wantSpared(rules.operation, text(warnings)+full(err))
	return warnings, err
}

func (r *rig) wantNoBrokenRule(rules *orderRules) {
	r.Helper()
	if len(rules.broken) > 0 {
		r.Errorf("the writes of %s break a promise:\n%s\nThey were:\n%s", rules.identity, strings.Join(rules.broken, "\n"), rules.operation)
	}
}

// orderRules has the rules that applies and deletions share.
type orderRules struct {
	operation
	// workloads are those before and after an apply. A saved record has only one version of each.
	workloads []knownWorkload
	broken    []string
}

// require notes a write that breaks a rule.
func (o *orderRules) require(holds bool, w sentRequest, rule string) {
	if !holds {
		o.broken = append(o.broken, fmt.Sprintf("  %s: %s", w, rule))
	}
}

// isRecordNamespace reports whether a write is for the Namespace that holds the Lease and the record.
func (o *orderRules) isRecordNamespace(w sentRequest) bool {
	return w.resource == "namespaces" && w.name == o.identity.Namespace
}

// requireLease checks that the operation holds the Lease at a write, or that the cluster has refused it one.
func (o *orderRules) requireLease(w sentRequest) {
	acquired := slices.ContainsFunc(o.leases, func(lease sentRequest) bool {
		refused := lease.code >= http.StatusBadRequest && lease.code < http.StatusInternalServerError &&
			lease.code != http.StatusConflict && lease.code != http.StatusTooManyRequests
		return lease.endsBefore(w) && (lease.mayHaveArrived() || refused)
	})
	released := slices.ContainsFunc(o.leases, func(lease sentRequest) bool { return lease.deletes() && lease.sent < w.answered })
	o.require(acquired && !released, w, "the Lease is held during each write")
}

func (o *orderRules) requireLeaseForDocuments() {
	for _, save := range o.records {
		o.requireLease(save.sentRequest)
	}
	for _, save := range o.backups {
		o.requireLease(save.sentRequest)
	}
	for _, w := range slices.Concat(o.recordDeletions, o.backupDeletions) {
		o.requireLease(w)
	}
}

// itemOf returns the entry of the inventory that a write is for; nil if there is none.
func itemOf(rec *record.Record, w sentRequest) *record.Item {
	var ids []object.ID
	for _, item := range rec.Inventory {
		if item.ID.Name == w.name {
			ids = append(ids, item.ID)
		}
	}
	id, found := w.targetAmong(ids)
	if !found {
		return nil
	}
	return rec.Find(id)
}

func isUnwanted(rec *record.Record, w sentRequest) bool {
	return slices.ContainsFunc(rec.Unwanted, func(unwanted record.Unmanaged) bool { return w.isFor(unwanted.ID) })
}

// isOfStatefulSet reports whether a write is for a pod or a PVC of one of the record's StatefulSets.
func isOfStatefulSet(rec *record.Record, w sentRequest) bool {
	prefix, ok := map[string]string{"pods": "", "persistentvolumeclaims": ".+-"}[w.resource]
	isItsSet := func(id object.ID) bool {
		return id.GroupKind() == object.StatefulSetKind && id.Namespace == w.namespace &&
			regexp.MustCompile("^"+prefix+regexp.QuoteMeta(id.Name)+"-(0|[1-9][0-9]*)$").MatchString(w.name)
	}
	return ok && (slices.ContainsFunc(rec.Inventory, func(item record.Item) bool { return isItsSet(item.ID) }) ||
		slices.ContainsFunc(rec.Unwanted, func(unwanted record.Unmanaged) bool { return isItsSet(unwanted.ID) }))
}

// isNamedPVC reports whether a write deletes a PVC whose loss a plan has announced.
func isNamedPVC(named loss.NamedLosses, w sentRequest) bool {
	pvc := object.ID{Kind: object.PVCKind.Kind, Namespace: w.namespace, Name: w.name}
	return w.deletes() && w.resource == "persistentvolumeclaims" && named.Has(loss.Data{ID: pvc})
}

// isOfHelmRelease reports whether a write is for a Secret of the release that the component takes over.
func isOfHelmRelease(rec *record.Record, w sentRequest) bool {
	return rec.Release != nil && w.resource == "secrets" && w.namespace == rec.Release.Namespace &&
		strings.HasPrefix(w.name, "sh.helm.release.v1."+rec.Release.Name+".v")
}

// requireOwn checks that a write is for something that a record accounts for.
func (o *orderRules) requireOwn(rec *record.Record, w sentRequest) {
	if isOfHelmRelease(rec, w) || o.marksWhatWorkloadsUse(rec, w) {
		return
	}
	if w.deletes() {
		o.require(bytes.Contains(w.body, []byte(`"uid":"`)), w, "a deletion has the UID that was read")
	}

	item := itemOf(rec, w)
	createsNamespace := w.resource == "namespaces" && w.method == http.MethodPost
	goesWithNamespace := slices.ContainsFunc(rec.Inventory, func(item record.Item) bool {
		return len(item.NamedPVCs) > 0 && item.ID.Name == w.namespace && w.resource == "persistentvolumeclaims"
	})
	isKnown := item != nil || isUnwanted(rec, w) || isOfStatefulSet(rec, w) || goesWithNamespace || createsNamespace
	o.require(isKnown, w, "the record lists an object before its write")

	if item != nil && item.OwnedByOthers && !item.IsPatch {
		o.require(!w.deletes(), w, "an object of others is not deleted")
	}
}

// requireDeleteOrder checks that deletions follow the annotation delete-order. Namespaces may have to stay longer.
func (o *orderRules) requireDeleteOrder(rec *record.Record, removals []sentRequest) {
	reached := math.MinInt
	for _, w := range removals {
		if item := itemOf(rec, w); item != nil && w.deletes() && w.resource != "namespaces" {
			o.require(item.DeleteOrder >= reached, w, "deletions follow their delete-order")
			reached = max(reached, item.DeleteOrder)
		}
	}
}

// checkDeletion checks a destroy, or the deletion in a replacement.
func (o *orderRules) checkDeletion(prior record.Prior, approved *engine.DeletionPlan) {
	o.requireLeaseForDocuments()
	// The state stands in for a lost record, which a deletion does not write again.
	inState := record.FromPrivate(o.identity, component.OwnerWithID(prior.Private.Owner), prior)
	// Only the marks on Helm's Secrets then tell of an unfinished takeover.
	inState.Release = &record.Release{Namespace: o.identity.Namespace, Name: o.identity.Name}
	for _, w := range o.objects {
		recordIsDeleted := slices.ContainsFunc(o.recordDeletions, func(d sentRequest) bool { return d.sent < w.answered })
		if o.isRecordNamespace(w) {
			deletedBefore := slices.ContainsFunc(o.recordDeletions, func(d sentRequest) bool { return d.endsBefore(w) })
			o.require(deletedBefore || len(o.records) == 0 || !w.deletes(), w, "the record is deleted before its Namespace")
			continue
		}
		o.requireLease(w)
		o.require(!recordIsDeleted, w, "only its own Namespace follows the deletion of the record")

		last := lastBefore(o.records, w)
		switch {
		case last != nil:
			o.requireOwn(last.content, w)
		case len(o.records) == 0 && approved != nil && isNamedPVC(approved.NamedLosses, w):
			// A record would list it with its Namespace.
		case len(o.records) == 0:
			o.requireOwn(inState, w)
		default:
			// Before its first save, a deletion only finishes the recreation of a StatefulSet.
			isOfSet := w.resource == "statefulsets" || w.resource == "persistentvolumeclaims"
			o.require(isOfSet && !w.deletes(), w, "the record is saved before the first deletion")
		}
	}

	// Delete hooks divide the deletion into steps, each with its own order.
	if len(o.records) > 0 && len(o.records[0].content.Hooks) == 0 {
		o.requireDeleteOrder(o.records[0].content, o.objects)
	}
}

// applyRules has the rules of an apply. It copies what it needs of the plan, because the apply changes that.
type applyRules struct {
	orderRules
	// isEmpty means that the plan shows no change. The apply may still write an object, to take over a field.
	isEmpty, isSuspended bool
	// needsBackup means that a Ready component has asked for a rollback.
	needsBackup bool
	// continuesBackup means that a killed update may have left its backup.
	continuesBackup bool
	// keys are those of the former and the new objects.
	keys []string
	// changing are the component's own objects that the plan changes, and leaving those that it prunes. A Helm hook
	// writes those in hooks.
	changing, leaving, hooks map[string]bool
}

func newApplyRules(planned *plan.Plan) *applyRules {
	base := planned.Preview.Baseline
	wasReady := base.HasOwnRecord() && base.Record.Phase == record.Ready && base.Record.Installed
	a := &applyRules{
		isEmpty:         planned.NothingToDo,
		isSuspended:     planned.Suspended,
		needsBackup:     wasReady && planned.Preview.Component.OnNotReady == component.NotReadyRollsBack && !base.ChangedCluster(),
		continuesBackup: base.Record != nil && base.Record.HasBackup,
		changing:        map[string]bool{},
		leaving:         map[string]bool{},
		hooks:           map[string]bool{},
	}
	a.workloads = workloadsOf(base.Inventory())
	for _, change := range planned.Checked.Changes {
		a.workloads = append(a.workloads, knownWorkload{change.ID, change.Object.Object})
		a.keys = append(a.keys, change.Key)
		a.changing[change.Key] = slices.Contains([]decide.Action{decide.Create, decide.Adopt, decide.Update, decide.Recreate}, change.Action())
		a.hooks[change.Key] = change.Hook != nil || change.HookStep.Rerun
	}
	for _, removal := range planned.Checked.Removals {
		// If the kind was not served at the last apply, the entry with the guessed scope leaves, but its object stays.
		if !slices.Contains(a.keys, removal.Item.Key) {
			a.keys = append(a.keys, removal.Item.Key)
			a.leaving[removal.Item.Key] = true
		}
	}
	return a
}

// check notes all broken rules. err is the result of the apply.
func (a *applyRules) check(err error) {
	if err == nil {
		a.requireFinalSave()
	}
	if a.isSuspended {
		for _, w := range a.objects {
			a.require(false, w, "a suspended component writes no object")
		}
		return
	}
	if a.isEmpty && len(a.objects) == 0 {
		// The record's version is enough to protect the record itself.
		return
	}

	a.requireLeaseForDocuments()
	a.requireCompleteRecord()
	a.requireBackupOfOwnObjects()

	var update, rollback []sentRequest
	for _, w := range a.objects {
		last := lastBefore(a.records, w)
		if last == nil {
			// The record's Namespace has to exist first.
			a.require(a.isRecordNamespace(w), w, "the record is saved before the first write")
			continue
		}
		a.requireLease(w)
		a.requireOwn(last.content, w)
		if last.content.Reason == record.ReasonRollingBack {
			rollback = append(rollback, w)
		} else {
			update = append(update, w)
		}
	}
	a.checkUpdate(update)
	a.checkRollback(rollback, full(err))
}

// requireFinalSave checks that the record is saved after the last write.
func (a *applyRules) requireFinalSave() {
	if len(a.records) == 0 {
		// A suspended component does not replace its lost record.
		a.require(a.isSuspended, sentRequest{}, "an apply saves its record, through a connection of rig.config")
		return
	}
	final := a.records[len(a.records)-1]
	for _, w := range a.objects {
		a.require(w.endsBefore(final.sentRequest), w, "the record is saved at the end")
	}
}

// requireCompleteRecord checks that the first save lists both the former and the new objects.
func (a *applyRules) requireCompleteRecord() {
	if len(a.records) == 0 {
		return
	}
	first := a.records[0]
	listed := first.content.Keys()
	for _, key := range a.keys {
		a.require(listed[key] != nil, first.sentRequest, "the first save lists "+key)
	}
}

// requireBackupOfOwnObjects checks that a backup copies no object of others, which may be a Secret.
func (a *applyRules) requireBackupOfOwnObjects() {
	if a.continuesBackup {
		return
	}
	for _, backup := range a.backups {
		last := lastBefore(a.records, backup.sentRequest)
		a.require(last != nil && last.content.HasBackup, backup.sentRequest, "the record announces the backup")
		if last == nil {
			continue
		}
		for key, item := range last.content.Keys() {
			a.require(!item.OwnedByOthers || !backup.content.Has(key), backup.sentRequest, "a backup lacks "+key+", which belongs to others")
		}
	}
}

// pruneWave is the wave of the objects that leave the component.
const pruneWave = math.MaxInt

// checkUpdate checks the order of backup, waves and prune.
func (a *applyRules) checkUpdate(writes []sentRequest) {
	// wave is the latest one so far, and written has the last write to each of its objects.
	wave := math.MinInt
	written := map[string]sentRequest{}
	var pruned []sentRequest
	for _, w := range writes {
		last := lastBefore(a.records, w)
		item := itemOf(last.content, w)
		if item == nil {
			continue
		}
		if a.needsBackup && a.changing[item.Key] && !w.onlyScales() {
			backup := lastBefore(a.backups, w)
			a.require(backup != nil && backup.content.Has(item.Key), w, "the backup has an object before its write")
		}
		if a.isOutsideOfWaves(last.content, item, w) {
			continue
		}

		next := item.ApplyOrder
		if a.leaving[item.Key] {
			next = pruneWave
			pruned = append(pruned, w)
			a.requireCommit(item, w)
		}
		a.require(next >= wave, w, "waves follow their apply-order, and the prune follows them")
		if next > wave {
			a.requireFinishedWave(last, written, w)
			wave = next
			clear(written)
		}
		written[item.Key] = w
	}

	if len(pruned) > 0 {
		a.requireDeleteOrder(a.records[0].content, pruned)
	}
}

// isOutsideOfWaves reports whether the rules give a write another time than the wave of its object.
func (a *applyRules) isOutsideOfWaves(rec *record.Record, item *record.Item, w sentRequest) bool {
	isPurge := item.PurgeOrder != nil && w.deletes()
	// The takeover of a Helm release first labels all objects, with a patch that has no kind.
	labelsForTakeover := rec.Release != nil && bytes.HasPrefix(w.body, []byte(`{"metadata":`))
	// A CRD gets its labels back right after the hook that has replaced it.
	labelsAfterHook := rec.Chart && w.resource == "customresourcedefinitions" && bytes.HasPrefix(w.body, []byte(`{"metadata":`))
	// The recreation of a StatefulSet that a killed run has begun is finished before the prune.
	resumes := a.leaving[item.Key] && len(rec.PendingRecreations) > 0
	// Replicas are set again after the prune of their autoscaler.
	return a.hooks[item.Key] || isPurge || labelsForTakeover || labelsAfterHook || resumes || w.onlyScales() ||
		a.marksWhatWorkloadsUse(rec, w)
}

// requireFinishedWave checks that the last save before a write has the objects of the previous wave as ready.
func (a *applyRules) requireFinishedWave(last *saved[record.Record], written map[string]sentRequest, w sentRequest) {
	ready := map[string]bool{}
	for _, item := range last.content.Inventory {
		ready[item.Key] = ready[item.Key] || item.Phase == record.ItemReady || item.Purged()
	}
	for key, earlier := range written {
		a.require(earlier.endsBefore(last.sentRequest), w, "the record is saved after the wave of "+key)
		a.require(ready[key], w, key+" is ready before the next wave")
	}
}

// requireCommit checks what has to precede the prune of an object.
func (a *applyRules) requireCommit(item *record.Item, w sentRequest) {
	a.require(item.Phase == record.ItemDeleting, w, "the record announces a prune")
	discarded := slices.ContainsFunc(a.backupDeletions, func(d sentRequest) bool {
		return d.endsBefore(w) && len(a.backups) > 0 && a.backups[len(a.backups)-1].endsBefore(d)
	})
	a.require(discarded || len(a.backups) == 0, w, "the backup is deleted before the prune")
}

var restoredList = regexp.MustCompile(` Restored:\n((?:   \S+\n)+)`)

// checkRollback checks that a rollback writes only what its backup has, and calls only that restored which it has written.
func (a *applyRules) checkRollback(writes []sentRequest, said string) {
	for _, w := range writes {
		item := itemOf(lastBefore(a.records, w).content, w)
		backup := lastBefore(a.backups, w)
		// A workload that a hook has stopped gets its replicas back, although the update has not changed it.
		if item != nil && !item.IsPatch && !w.onlyScales() {
			a.require(backup != nil && backup.content.Has(item.Key), w, "a rollback writes only the objects of its backup")
		}
		discarded := slices.ContainsFunc(a.backupDeletions, func(d sentRequest) bool {
			return backup != nil && backup.endsBefore(d) && d.sent < w.answered
		})
		a.require(!discarded, w, "the backup outlasts the rollback")
	}

	for _, list := range restoredList.FindAllStringSubmatch(said, -1) {
		for name := range strings.FieldsSeq(list[1]) {
			id, err := object.ParseID(name)
			wasWritten := err == nil && slices.ContainsFunc(writes, func(w sentRequest) bool { return w.isFor(id) })
			if !wasWritten {
				a.broken = append(a.broken, "  the message lists "+name+" as restored, but the rollback has not written it")
			}
		}
	}
}
