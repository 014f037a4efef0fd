package observe

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/loss"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/diagnosis"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/overview"
)

// Refresher compares the live objects of a component with its record.
type Refresher struct {
	Access *session.Access
	Moves  *moves.Tracker
	Owner  component.Owner
	Record *record.Record
	// PriorHashes are the hashes in private state. They are newer than those of the record if a refresh
	// found that the server prints an unchanged object differently.
	PriorHashes map[string]string
	// LastSeen is from private state, by key.
	LastSeen map[string]record.LastSeen
	// Hidden finds the secrets among the arguments of the state.
	Hidden component.Hidden
	// Unreadable are the kinds whose objects are shown as they were applied.
	Unreadable Unreadable

	mu sync.Mutex
	// MovesTo are the live objects that other components will have: the component, by the key of the
	// object.
	MovesTo map[string]string
	shown   map[string]string
	hashes  map[string]string
	// Changes are the last changes of the objects, by key. For drifted objects they name the
	// fields.
	Changes map[string]string
	// DataOwners are the objects that can hold data, by key.
	DataOwners map[string]loss.Snapshot
	// Schemas are the result of [PackedSchemas]: first that in private state, and then the new one.
	Schemas map[string][]byte
	// LongTexts are first those in private state, and then the new ones.
	LongTexts fields.LongTexts
	// SecretFields become [record.Private.SecretFields].
	SecretFields map[string][]string
	// Warnings are about the live objects.
	Warnings []fault.Warning
	// findings has an entry for each object of the inventory, by key, with the fields that [Refresher.Note] copies.
	findings map[string]*record.PrivateItem
}

// Objects returns the text that state should show for each object, and the hash of its live fields.
func (r *Refresher) Objects(ctx context.Context) (shown, hashes map[string]string, err error) {
	PrefetchSchemas(ctx, r.Access, r.neverSeen())
	applied := record.Applied(r.Record.Inventory)
	required := slices.DeleteFunc(slices.Clone(applied), r.Record.MaySkip)
	live, unreadable, err := listAvailable(ctx, r.Access, r.Owner, applied,
		func(ctx context.Context, target listTarget, selector string) ([]unstructured.Unstructured, error) {
			if list, ok := r.listUnchanged(ctx, target, selector); ok {
				return list, nil
			}
			return listIn(ctx, r.Access, target, selector, required, Refuse)
		})
	r.Unreadable = unreadable
	if err == nil {
		err = AddReleased(ctx, r.Access, r.Record, live)
	}
	if err != nil {
		return nil, nil, err
	}
	maps.Copy(live, r.unrecordedData(ctx))
	secrets := r.noteSecrets(live)
	ReadMarks(r.Access, r.Record, live)
	noteEdited(r.Access, r.Owner, live)
	r.MovesTo = wantedElsewhere(r.Moves, r.Owner, r.Record.Inventory, live)
	r.shown, r.hashes, r.Changes = map[string]string{}, map[string]string{}, map[string]string{}
	r.DataOwners, r.Warnings = map[string]loss.Snapshot{}, unreadyWarnings(r.Access, r.Record, live)
	r.Warnings = append(r.Warnings, scaledToZeroWarnings(r.Access, r.Record, live)...)
	for _, key := range r.Record.Awaited {
		r.Changes[key] = overview.WaitedFor.String()
	}
	if err := r.findUnwanted(ctx); err != nil {
		return nil, nil, err
	}
	unused := unusedOf(ctx, r.Access, r.Record.Inventory, live)
	r.findings = map[string]*record.PrivateItem{}
	for _, item := range r.Record.Inventory {
		expired := !item.Hook && item.Expires && item.Done() && isGone(live[item.ID])
		r.findings[item.Key] = &record.PrivateItem{
			Unused: unused[item.Key], HelmFields: hasHelmFields(r.Access, live[item.ID]), Absent: expired,
		}
	}
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(r.Access.Options.Workers)
	group.Go(func() (err error) { r.Schemas, err = PackedSchemas(r.Record, live, r.Schemas); return err })
	for i := range r.Record.Inventory {
		item := &r.Record.Inventory[i]
		group.Go(func() error { return r.refresh(ctx, item, live[item.ID]) })
		group.Go(func() error { return r.noteDataOwner(ctx, item, live[item.ID]) })
	}
	err = group.Wait()
	r.SecretFields = secretFields(r.shown, secrets)
	r.LongTexts = r.longTexts(live, secrets)
	return r.shown, r.hashes, err
}

// refresh compares one object.
func (r *Refresher) refresh(ctx context.Context, item *record.Item, live *unstructured.Unstructured) error {
	if item.Postponed {
		r.notePostponed(item)
		return nil
	}
	if item.Planned == "" {
		// The object was never applied, because the apply was interrupted.
		return nil
	}
	if live == nil && r.Unreadable[item.ID.GroupKind()] != nil {
		r.keep(item, item.Planned, item.Live)
		return nil //nolint:nilerr // The refresh warns about the type.
	}
	if item.Hook && !item.Shared {
		r.refreshHook(item, live)
		return nil
	}
	completed := isGone(live) && item.Done()
	if item.Purged() || completed {
		r.keep(item, item.Planned, item.Live)
		return nil
	}
	if live == nil && isSharedDefinition(item) {
		return r.compareShared(ctx, item)
	}
	if live == nil {
		var err error
		if live, err = r.getUnlisted(ctx, item); err != nil {
			return r.keepIfSkippable(item, err)
		}
	}
	if isGone(live) {
		// The next apply waits until the object is gone, and creates it again.
		r.noteMissing(item)
		return nil
	}
	if item.ID.GroupKind() == object.JobKind && diagnosis.HasFailed(live) {
		r.noteFailed(item)
	}
	return r.compare(ctx, item, live)
}

// keepIfSkippable returns the error of a read, unless the user may not read an object that skip_crds can leave out.
// The refresh after an import has no configuration, so the plan decides whether the component needs the object.
func (r *Refresher) keepIfSkippable(item *record.Item, unread error) error {
	if cluster.ReasonOf(unread) != cluster.Forbidden || !r.Record.MaySkip(*item) {
		return unread
	}
	r.keep(item, item.Planned, item.Live)
	return nil
}

// isGone reports whether an object does not exist, or is being deleted.
func isGone(live *unstructured.Unstructured) bool {
	return live == nil || live.GetDeletionTimestamp() != nil
}

// isSharedDefinition reports whether an object is a CRD of another owner that the component only uses.
func isSharedDefinition(item *record.Item) bool {
	return item.Shared && !item.Patch && item.Digest != record.OnceDigest
}

// refreshHook shows a hook as it has run, whatever has happened to its object. It is missing only if a
// deletion of the component has removed it, or if the record is lost as well.
func (r *Refresher) refreshHook(item *record.Item, live *unstructured.Unstructured) {
	absent := isGone(live)
	unrecordedOrDeleted := item.Phase == "" || item.Phase == record.ItemDeleting
	if absent && unrecordedOrDeleted {
		r.noteMissing(item)
	} else {
		r.keep(item, item.Planned, item.Live)
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.findings[item.Key].Absent, r.findings[item.Key].Failed = absent, diagnosis.HasFailed(live)
}

// getUnlisted reads an object that the LIST did not return. It returns nil if the object is gone, or if
// it no longer has our label although it is ours.
func (r *Refresher) getUnlisted(ctx context.Context, item *record.Item) (*unstructured.Unstructured, error) {
	live, err := GetItem(ctx, r.Access, item)
	if err != nil || live == nil {
		return nil, err
	}
	if lostLabel := !item.Shared && r.Access.Marks().OwnerOf(live).Hash != r.Owner.Hash; lostLabel {
		return nil, nil
	}
	return live, nil
}

// compare keeps the planned text if the live object is what was applied. Otherwise it shows the
// difference.
func (r *Refresher) compare(ctx context.Context, item *record.Item, live *unstructured.Unstructured) error {
	planned, err := item.Sent()
	if err != nil {
		return fmt.Errorf("the record contains an unreadable object %s: %w", item.ID, err)
	}
	c := Comparison{Key: r.Record.Key, Item: item, Planned: planned, Live: live}
	seen, unchanged := r.recognise(c)
	if unchanged && !r.Access.Options.CheckShortcuts {
		r.keepAsPlanned(item, r.PriorHashes[item.Key], seen)
		return nil
	}
	projected, err := c.Project(ctx, r.Access)
	if err != nil {
		return fmt.Errorf("%s: %w", item.ID, err)
	}
	hash, err := projected.Hash(r.Record.Key)
	if err != nil {
		return err
	}
	if r.isAccepted(c, projected, hash) {
		r.keepAsPlanned(item, hash, c.LastSeen(hash))
		return nil
	}
	if projected.deduced && BelongsToRelease(r.Access, live, r.Record) {
		// Helm ignores unknown fields. With them, lists are compared as a whole, and their defaults look like edits.
		known := c
		known.Planned = c.withoutUnknownFields(r.Access)
		if projected, err = known.Project(ctx, r.Access); err != nil {
			return fmt.Errorf("%s: %w", item.ID, err)
		}
	}
	text, same, err := r.examine(ctx, item, planned, projected, live)
	switch {
	case err != nil:
		return err
	case same:
		r.keepAsPlanned(item, hash, c.LastSeen(hash))
	case unchanged:
		return fmt.Errorf("%s: %w", item.ID, errWrongShortcut)
	default:
		r.keep(item, text, item.Live)
	}
	return nil
}

// examine finds out whether an object whose hash has changed has really drifted. It returns the
// text to show, and whether that is the planned one.
func (r *Refresher) examine(
	ctx context.Context, item *record.Item, planned map[string]any, projected *Projection, live *unstructured.Unstructured,
) (string, bool, error) {
	drifted := r.driftedValues(item, live)
	if item.Digest == record.OnceDigest {
		// The next plan copies what state shows here, and a mask would only say that the value has
		// changed.
		drifted = nil
	}
	content, err := r.liveFields(ctx, item, planned, projected, live)
	if err != nil {
		return "", false, err
	}
	if content == nil && len(drifted) == 0 {
		return item.Planned, true, nil
	}
	if content == nil {
		content = fields.Fill(planned, live.Object, item.Ignored)
	}
	for _, pointer := range fields.MaskedPointers(planned) {
		shown, _ := jsonvalue.ValueAt(planned, pointer)
		jsonvalue.SetValueAt(content, pointer, shown)
	}
	for pointer, text := range drifted {
		jsonvalue.SetValueAt(content, pointer, text)
	}
	for _, pointer := range item.Ignored {
		jsonvalue.PutValueAt(content, pointer, fields.IgnoredMask)
	}
	content = jsonvalue.Repeats(item.Repeated).RestoreAsIn(content, planned)
	item.Converted.Swap(content)
	fields.CoverSecrets(content)
	r.coverKnown(item, content)
	if record.TakingOver(r.Record) || item.Digest == record.OnceDigest {
		KeepPolicies(r.Access, content, planned)
	}
	text, err := object.EncodeForState(content)
	return text, text == item.Planned, err
}

// liveFields returns the planned object with the live values of the drifted fields; nil if there
// are none.
func (r *Refresher) liveFields(
	ctx context.Context, item *record.Item, planned map[string]any, projected *Projection, live *unstructured.Unstructured,
) (map[string]any, error) {
	if item.Patch {
		return r.patchedFields(ctx, item, planned, live)
	}
	fields := fieldpath.NewSet()
	predicted, err := r.predict(ctx, item, projected, live)
	if err == nil {
		fields, err = projected.difference(predicted)
	}
	switch {
	case err == nil:
	case BelongsToRelease(r.Access, live, r.Record):
		fields, err = projected.changedSinceHelm(ctx, r.Access, item, live)
	case record.AppliedDigest(r.Access, item, live) == item.Digest:
		fields, err = projected.changedSinceApply(ctx, r.Access, item, live)
	}
	switch {
	case err != nil:
		// Nothing tells which fields have drifted, so show the live values of all.
		return projected.asLive()
	case fields.Empty():
		return nil, nil
	}
	return projected.drifted(r.Access, item, live, fields)
}

// predict asks the server what the object would look like if it was applied again.
func (r *Refresher) predict(
	ctx context.Context, item *record.Item, projected *Projection, live *unstructured.Unstructured,
) (*unstructured.Unstructured, error) {
	served, err := r.Access.Cluster.Catalog.AnyTypeFor(ctx, schema.FromAPIVersionAndKind(item.APIVersion, item.ID.Kind))
	if err != nil {
		return nil, err
	}
	content, err := projected.expected(ctx, r.Access, item, live)
	if err != nil {
		return nil, err
	}
	want := &component.Want{ID: item.ID, Type: served, Object: &unstructured.Unstructured{Object: content}, Digest: item.Digest}
	if served.Namespaced {
		want.Object.SetNamespace(item.ID.Namespace)
	}
	obj := r.Access.Marks().Put(want, r.Owner)
	if r.Access.Marks().IsAdopted(live) {
		r.Access.Marks().Adopt(obj)
	}
	predicted, err := DryRunApply(ctx, r.Access, served, obj, live)
	if err != nil {
		return RetryAsReplace(ctx, r.Access, served, obj, live, err)
	}
	return predicted, nil
}

// blankLost replaces the masks of values that the live object has lost. Any other value shows that.
func blankLost(content map[string]any) {
	for _, pointer := range fields.MaskedPointers(content) {
		jsonvalue.SetValueAt(content, pointer, "")
	}
}

// driftedValues returns the texts to show for masked and folded values that have drifted, by JSON
// pointer.
func (r *Refresher) driftedValues(item *record.Item, live *unstructured.Unstructured) map[string]string {
	drifted := map[string]string{}
	for planned, leaf := range r.Record.MaskedValues[item.Key] {
		pointer := item.LivePointer(planned)
		if _, ok := r.changed(live, pointer, cmp.Or(leaf.Sent, leaf.Hash)); ok {
			drifted[pointer] = fields.DriftedMask
		}
	}
	for pointer, hash := range item.Folded {
		if text, ok := r.changed(live, pointer, hash); ok {
			drifted[pointer] = fields.Fold(text)
		}
	}
	return drifted
}

// changed returns a live value as text. ok is false if it still has the given hash, or does not
// exist.
func (r *Refresher) changed(live *unstructured.Unstructured, pointer, hash string) (text string, ok bool) {
	value, ok := jsonvalue.ValueAt(live.Object, pointer)
	text = object.LeafText(value)
	return text, ok && object.KeyedHash(r.Record.Key, text) != hash
}

// coverKnown masks the values that are masked elsewhere in the planned object. In the live object
// they may have another position in a list.
func (r *Refresher) coverKnown(item *record.Item, content any) {
	known := map[string]bool{}
	for _, leaf := range r.Record.MaskedValues[item.Key] {
		known[leaf.Hash] = leaf.Hash != ""
	}
	if len(known) == 0 {
		return
	}
	covered := func(value any) (any, bool) {
		switch value.(type) {
		case map[string]any, []any, nil, bool:
			return nil, false
		}
		return fields.DriftedMask, !fields.IsMasked(value) && known[object.KeyedHash(r.Record.Key, object.LeafText(value))]
	}
	fields.ReplaceLeaves(content, covered)
}

// compareShared keeps the planned text of a shared definition while it exists and serves the
// versions that the component needs. Schemas are only compared when the component changes, because
// state does not contain them.
func (r *Refresher) compareShared(ctx context.Context, item *record.Item) error {
	live, err := GetItem(ctx, r.Access, item)
	if err != nil || isGone(live) {
		return err
	}
	planned, err := object.DecodeCanonical(item.Planned)
	if err != nil {
		return fmt.Errorf("the record contains an unreadable object %s: %w", item.ID, err)
	}
	if len(crd.Missing(live, &unstructured.Unstructured{Object: planned})) == 0 {
		r.keep(item, item.Planned, item.Live)
	}
	return nil
}

func (r *Refresher) keep(item *record.Item, text, hash string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.shown[item.Key] = text
	r.hashes[item.Key] = hash
	r.Changes[item.Key] = cmp.Or(item.Changed, overview.Imported.String())
	if text != item.Planned && item.Digest != record.OnceDigest {
		r.Changes[item.Key] = overview.Entry{Verb: overview.Drifted, Fields: fields.FewOf(fields.Changed(item.Planned, text))}.String()
	} else if strings.HasPrefix(item.Changed, overview.Drifted.String()) {
		// An apply without planned changes has recorded the entry of the state, and has ended the drift.
		r.Changes[item.Key] = overview.AppliedAgain.String()
	}
}

// keepAsPlanned keeps the planned text of an object that is as planned.
func (r *Refresher) keepAsPlanned(item *record.Item, hash string, seen record.LastSeen) {
	r.keep(item, item.Planned, hash)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.findings[item.Key].LastSeen = seen
}

// noteMissing notes that an object is gone.
func (r *Refresher) noteMissing(item *record.Item) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Changes[item.Key] = overview.Missing.String()
}

// noteFailed notes that a Job has failed.
func (r *Refresher) noteFailed(item *record.Item) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.findings[item.Key].Failed = true
}

// notePostponed keeps the entry of an object that has left the component and still exists.
func (r *Refresher) notePostponed(item *record.Item) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.Changes[item.Key] = item.Changed
}

// Note enters failed Jobs, unread configuration, fields of Helm and [record.LastSeen] into private state.
// items must be those of the record that [Refresher.Objects] has compared.
func (r *Refresher) Note(items []record.PrivateItem) {
	for i := range items {
		item, found := &items[i], r.findings[items[i].Key]
		item.Failed, item.Unused, item.Absent = found.Failed, found.Unused, found.Absent
		item.HelmFields, item.LastSeen = found.HelmFields, found.LastSeen
	}
}

// wantedElsewhere returns the live objects that other components will have: the component, by the
// key of the object.
func wantedElsewhere(tracker *moves.Tracker, owner component.Owner, items []record.Item, live LiveObjects) map[string]string {
	tracker.Update()
	var wanted map[string]string
	for _, item := range items {
		if live[item.ID] == nil {
			continue
		}
		if getter := tracker.Gainer(moves.ObjectOf(owner, item.ID), owner.ID); getter != "" {
			if wanted == nil {
				wanted = map[string]string{}
			}
			wanted[item.Key] = moves.ComponentOf(getter)
		}
	}
	return wanted
}

// StatusUnrecorded is the status of a component that was as it should be, but whose record is gone.
// The next apply writes the record again.
const StatusUnrecorded = "Unrecorded"

// StatusWithoutRecord returns the status of a component whose record is gone, from its former
// status.
func StatusWithoutRecord(status string) string {
	if component.IsGood(status) {
		return StatusUnrecorded
	}
	return status
}
