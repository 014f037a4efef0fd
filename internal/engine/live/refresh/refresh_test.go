package refresh

import (
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/drift"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/observe"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWhatTheStateGetsForAnObject(t *testing.T) {
	// An object is shown as planned, is missing, or gets no entry at all.
	const shown, missing, none = "shown", "missing", ""
	installs := planned(testinput.Annotation("helm.sh/hook", "pre-install"))
	upgrades := planned(testinput.Annotation("helm.sh/hook", "pre-upgrade"))
	noPhase := inPhase("")
	survived := func(r *refresher) { r.result.Survived = true }
	unreadable := func(r *refresher) {
		r.result.Unreadable = observe.Unreadable{testinput.ID(widget).GroupKind(): testinput.ErrWebhookDown}
	}
	present := func(id string) *unstructured.Unstructured { return testinput.Object(id) }
	leaving := func(id string) *unstructured.Unstructured { return testinput.Object(id, testinput.Terminating) }
	for name, c := range map[string]struct {
		item  record.Item
		live  *unstructured.Unstructured
		under circumstance
		want  string
	}{
		"it is as last seen":                     {itemOf(web), present(web), asUsual, shown},
		"it is being deleted":                    {itemOf(web), leaving(web), asUsual, missing},
		"it has left the manifests":              {itemOf(web, postponed), present(web), asUsual, none},
		"it was never applied":                   {itemOf(web, withoutJSON), leaving(web), asUsual, none},
		"its webhook is down":                    {itemOf(widget), nil, unreadable, shown},
		"it was listed before the webhook fails": {itemOf(widget), leaving(widget), unreadable, missing},
		"it is purged":                           {itemOf(job, inPhase(record.Completed)), nil, asUsual, shown},
		"a finished Job has expired":             {itemOf(job, expiring), nil, asUsual, shown},
		"an unfinished Job is being deleted":     {itemOf(job, expiring, inPhase(record.Creating)), leaving(job), asUsual, missing},
		"a shared CRD is being deleted":          {itemOf(widgets, ofOthers), leaving(widgets), asUsual, missing},
		"a hook has run":                         {itemOf(job, asHook), nil, asUsual, shown},
		"a hook of others is being deleted":      {itemOf(job, asHook, ofOthers), leaving(job), asUsual, missing},
		"a destroy has deleted a hook":           {itemOf(job, asHook, inPhase(record.ItemDeleting)), nil, asUsual, missing},
		"a hook is lost with the record":         {itemOf(job, asHook, installs, noPhase), nil, asUsual, missing},
		"a hook outlives the record":             {itemOf(job, asHook, installs, noPhase), present(job), asUsual, shown},
		"the data outlives an install Job":       {itemOf(job, asHook, installs, noPhase), nil, survived, shown},
		"the data outlives an upgrade Job":       {itemOf(job, asHook, upgrades, noPhase), nil, survived, missing},
		"a hook is still Helm's":                 {itemOf(job, asHook, noPhase), present(job), takingOver, shown},
		"it is still Helm's without a record":    {itemOf(job, asHook, noPhase), present(job), all(takingOver, recordIsLost), missing},
		"it is taken over without a record":      {itemOf(job, asHook, noPhase), testinput.Object(job, ownLabel), all(takingOver, recordIsLost), shown},
	} {
		t.Run(name, func(t *testing.T) {
			r := refresherOf(c.item)
			if c.item.Planned != "" {
				see(t, r, present(c.item.Key))
			}
			c.under(r)
			if err := r.refreshObject(t.Context(), &c.item, c.live); err != nil {
				t.Fatal(err)
			}

			got := r.result.Changes[c.item.Key]
			if text, inState := r.result.StateJSON[c.item.Key]; inState && text == c.item.Planned {
				got = shown
			}
			if got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func TestWhatPrivateStateNotesOfAnObject(t *testing.T) {
	const (
		failed = "status: {conditions: [{type: Failed, status: 'True'}]}"
		stuck  = "status: {conditions: [{type: Progressing, status: 'False', reason: ProgressDeadlineExceeded}]}"
	)
	type noted struct{ Absent, Failed, IsSeen bool }
	for name, c := range map[string]struct {
		item record.Item
		live *unstructured.Unstructured
		want noted
	}{
		"a running Job":                  {itemOf(job), testinput.Object(job), noted{IsSeen: true}},
		"a failed Job":                   {itemOf(job), testinput.Object(job, failed), noted{Failed: true, IsSeen: true}},
		"a stuck Deployment":             {itemOf(web), testinput.Object(web, stuck), noted{IsSeen: true}},
		"a Job that is still to expire":  {itemOf(job, expiring), testinput.Object(job), noted{IsSeen: true}},
		"a Job that has expired":         {itemOf(job, expiring), nil, noted{Absent: true}},
		"a Job that somebody deletes":    {itemOf(job), testinput.Object(job, testinput.Terminating), noted{}},
		"a purged Job that still exists": {itemOf(job, inPhase(record.Completed)), testinput.Object(job), noted{}},
		"a hook that is gone":            {itemOf(job, asHook), nil, noted{Absent: true}},
		"a hook that has failed":         {itemOf(job, asHook), testinput.Object(job, failed), noted{Failed: true}},
	} {
		t.Run(name, func(t *testing.T) {
			r := refresherOf(c.item)
			see(t, r, testinput.Object(c.item.Key))
			r.initFindings(t.Context(), liveOf(c.live))
			if err := r.compareAll(t.Context(), liveOf(c.live)); err != nil {
				t.Fatal(err)
			}

			items := []record.PrivateItem{{Key: c.item.Key}}
			r.result.Note(items)
			got := noted{items[0].Absent, items[0].Failed, items[0].LastSeen.Content != ""}
			if diff := cmp.Diff(c.want, got); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestWhenTheTimeSinceTheLastApplyIsNoted(t *testing.T) {
	hourAgo := time.Now().Add(-time.Hour)
	for name, c := range map[string]struct {
		manager     string
		lastApplied time.Time
		added       int
		isNoted     bool
	}{
		"a person has added a field":       {"kubectl-edit", hourAgo, 1, true},
		"a controller has added a field":   {"a-controller", hourAgo, 0, false},
		"the record with the time is lost": {"kubectl-edit", time.Time{}, 1, false},
	} {
		item := itemOf(settings)
		item.LastApplied = c.lastApplied
		live := testinput.Object(settings, "data: {added: a}")
		r := refresherOf(item)
		see(t, r, live)
		live.SetManagedFields([]metav1.ManagedFieldsEntry{testinput.Applied(c.manager, `{"f:data":{"f:added":{}}}`)})
		err := r.refreshObject(t.Context(), &item, live)
		if got := r.result.findings[settings]; len(got.Added) != c.added || (got.SinceApply != 0) != c.isNoted || err != nil {
			t.Errorf("%s: got %+v, %v", name, got, err)
		}
	}
}

func TestTheEntryOfARefreshedObject(t *testing.T) {
	two := planned("spec: {replicas: 2}")
	after := func(entry string) trait { return func(item *record.Item) { item.Changed = entry } }
	for name, c := range map[string]struct {
		item     record.Item
		replicas string
		want     string
	}{
		"it is as applied":               {itemOf(web, two, after("created (1)")), "2", "created (1)"},
		"it is imported":                 {itemOf(web, two), "2", overview.Imported.String()},
		"it has drifted":                 {itemOf(web, two, after("created (1)")), "3", "drifted: .spec.replicas"},
		"it is created once":             {itemOf(web, two, after("created (1)"), createdOnce), "3", "created (1)"},
		"the manifest has the edit, too": {itemOf(web, two, after("drifted: .spec.replicas")), "2", overview.AppliedAgain.String()},
	} {
		r := refresherOf(c.item)
		r.setStateJSON(&c.item, itemOf(web, planned("spec: {replicas: "+c.replicas+"}")).Planned, "")
		if got := r.result.Changes[web]; got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhichUnlistedObjectsHaveLeftTheComponent(t *testing.T) {
	for name, c := range map[string]struct {
		item record.Item
		live *unstructured.Unstructured
		want bool
	}{
		"it was created after the LIST": {itemOf(web), testinput.Object(web, ownLabel), false},
		"it belongs to others anyway":   {itemOf(web, ofOthers), testinput.Object(web), false},
		"its label is removed":          {itemOf(web), testinput.Object(web), true},
		"another component has it":      {itemOf(web), testinput.Object(web, lostLabel), true},
	} {
		if got := refresherOf().hasLostLabel(&c.item, c.live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenTheHashOfTheLastRefreshCounts(t *testing.T) {
	for name, c := range map[string]struct {
		digest    string
		unchanged bool
		want      string
	}{
		"an ordinary object":                      {"digest", false, "accepted"},
		"a killed apply has removed its HPA":      {"", false, ""},
		"the shortcut that accepts it is checked": {"", true, "accepted"},
	} {
		r := refresherOf()
		r.in.Prior.Private.Live = map[string]string{web: "accepted"}
		if got := r.acceptedHash(&record.Item{Key: web, Digest: c.digest}, c.unchanged); got != c.want {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhichFailedReadsARefreshSurvives(t *testing.T) {
	for name, c := range map[string]struct {
		err                    error
		inCRDFolder, isInState bool
	}{
		"a CRD of crds/ is forbidden": {testinput.ErrForbidden, true, true},
		"another CRD is forbidden":    {testinput.ErrForbidden, false, false},
		"the cluster is unreachable":  {testinput.ErrUnreachable, true, false},
	} {
		item := itemOf(widgets)
		item.DeletePolicy = component.DeleteOrphan
		r := refresherOf(item)
		takingOver(r)
		r.in.Record.ReleaseCRDs = map[string]bool{widgets: c.inCRDFolder}
		err := r.keepIfSkippable(&item, c.err)
		if isInState := r.result.StateJSON[widgets] != ""; isInState != c.isInState || (err == nil) != c.isInState {
			t.Errorf("%s: the state has it: %t, and the error is %v", name, isInState, err)
		}
	}
}

func TestStatusWithoutRecord(t *testing.T) {
	for before, want := range map[string]string{
		component.StatusReady:  StatusUnrecorded,
		string(record.Error):   string(record.Error),
		record.StatusSuspended: record.StatusSuspended,
	} {
		if got := StatusWithoutRecord(before); got != want {
			t.Errorf("%s becomes %s", before, got)
		}
	}
}

func TestWhatTheNextRefreshLearnsFromAVerdict(t *testing.T) {
	item := itemOf(web)
	type learns struct {
		StateJSON, Hash string
		IsSeen, Fails   bool
	}
	drifted := drift.Verdict{Drifted: true, StateJSON: "{}", Hash: "new"}
	for name, c := range map[string]struct {
		verdict   drift.Verdict
		unchanged bool
		want      learns
	}{
		"there is no drift":             {drift.Verdict{Hash: "new"}, false, learns{item.Planned, "new", true, false}},
		"drift is never accepted":       {drifted, false, learns{"{}", item.Live, false, false}},
		"a shortcut has missed a drift": {drifted, true, learns{Fails: true}},
	} {
		r := refresherOf(item)
		err := r.noteVerdict(t.Context(), comparisonOf(t, r, testinput.Object(web)), c.verdict, c.unchanged)
		got := learns{r.result.StateJSON[web], r.result.Hashes[web], r.result.findings[web].LastSeen.Content != "", err != nil}
		if diff := cmp.Diff(c.want, got); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}

func TestWhichSharedCRDsStayInTheState(t *testing.T) {
	serves := func(versions string) string { return "spec: {versions: [" + versions + "]}" }
	const v1, v2 = "{name: v1, served: true}", "{name: v2, served: true}"
	for name, c := range map[string]struct {
		live *unstructured.Unstructured
		want bool
	}{
		"its owner has added a version": {testinput.Object(widgets, serves(v1+","+v2)), true},
		"its owner has dropped ours":    {testinput.Object(widgets, serves(v2)), false},
		"it is being deleted":           {testinput.Object(widgets, serves(v1), testinput.Terminating), false},
		"it is gone":                    {nil, false},
	} {
		item := itemOf(widgets, ofOthers, planned(serves(v1)))
		r := refresherOf(item)
		if err := r.noteSharedCRD(&item, c.live); err != nil || (r.result.StateJSON[widgets] != "") != c.want {
			t.Errorf("%s: the state has %q: %v", name, r.result.StateJSON[widgets], err)
		}
	}
}

func TestWhichObjectsMoveToAnotherComponent(t *testing.T) {
	other := component.NewOwner("cluster", "shop", "other")
	for name, c := range map[string]struct {
		gainer component.Owner
		live   observe.LiveObjects
		want   map[string]string
	}{
		"another component wants both": {other, liveOf(testinput.Object(web), testinput.Object(db)), map[string]string{web: "shop/other", db: "shop/other"}},
		"one of them is gone":          {other, liveOf(testinput.Object(db)), map[string]string{db: "shop/other"}},
		"only this one wants them":     {shop, liveOf(testinput.Object(web)), nil},
	} {
		items := []record.Item{itemOf(web), itemOf(db)}
		tracker := moves.New()
		for _, item := range items {
			tracker.Gain(moves.ObjectOf(shop, item.ID), c.gainer.ID)
		}
		if diff := cmp.Diff(c.want, wantedElsewhere(tracker, shop, items, c.live)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
