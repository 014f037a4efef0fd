package record

import (
	"errors"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func TestWasApplied(t *testing.T) {
	shared := Item{UID: "1"}
	shared.OwnedByOthers = true
	for name, c := range map[string]struct {
		item *Item
		want bool
	}{
		"the inventory lacks the object":           {nil, false},
		"nothing is known of it":                   {&Item{}, false},
		"a UID shows the write":                    {&Item{UID: "1", Phase: "Creating"}, true},
		"a shared CRD belongs to somebody else":    {&shared, false},
		"an item from the state has only its text": {&Item{Planned: "{}"}, true},
		"a hook has a text, but has never run":     {&Item{Planned: "{}", Phase: "Completed"}, false},
		"a purged object was written":              {&Item{Planned: "{}", Phase: "Completed", LastApplied: time.Unix(1, 0)}, true},
	} {
		if got := c.item.WasApplied(); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

const (
	ownerKey  = object.AnnotationPrefix + "/owner-id"
	digestKey = object.AnnotationPrefix + "/digest"

	// These are field sets.
	someData       = `{"f:data":{}}`
	theOwnerLabel  = `{"f:metadata":{"f:labels":{"f:` + ownerKey + `":{}}}}`
	theDigest      = `{"f:metadata":{"f:annotations":{"f:` + digestKey + `":{}}}}`
	theOwnerOfCert = `{"f:metadata":{"f:ownerReferences":{"k:{\"uid\":\"cert\"}":{}}}}`

	tlsSecret        = "Secret/shop/tls"
	controlledByCert = "metadata: {ownerReferences: [{kind: Certificate, name: tls, uid: cert, controller: true}]}"
)

type writes = []metav1.ManagedFieldsEntry

// wrote returns the entry of a manager that has written some fields at a second.
func wrote(manager string, second int64, fields string) metav1.ManagedFieldsEntry {
	entry := testinput.Applied(manager, fields)
	entry.Time = new(metav1.Unix(second, 0))
	return entry
}

func secretAfter(entries writes, parts ...string) *unstructured.Unstructured {
	live := testinput.Object(tlsSecret, parts...)
	live.SetManagedFields(entries)
	return live
}

func TestTheLastWriteOfTheProvider(t *testing.T) {
	const provider = session.DefaultFieldManager
	for name, c := range map[string]struct {
		writes writes
		want   time.Time
	}{
		"it has never written the object": {writes{wrote("helm", 10, someData)}, time.Time{}},
		"a controller has written later":  {writes{wrote(provider, 10, someData), wrote("operator", 20, someData)}, time.Unix(10, 0)},
		"it has an apply and a patch":     {writes{wrote(provider, 20, someData), wrote(provider, 10, someData)}, time.Unix(20, 0)},
		"one of its entries lacks the time": {
			writes{wrote(provider, 10, someData), testinput.Applied(provider, someData)}, time.Unix(10, 0),
		},
	} {
		if got := LastWrite(session.New(session.Options{}), secretAfter(c.writes)); !got.Equal(c.want) {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

// The provider has applied a Secret at second 10, and somebody has changed its metadata since.
func TestWhoOwnsAnAppliedObject(t *testing.T) {
	owner := component.NewOwner("cluster", "shop", "web")
	ours := wrote(session.DefaultFieldManager, 10, someData)
	adopts := wrote("cert-manager", 30, theOwnerOfCert)
	scales := wrote("helm", 20, someData)
	scales.Subresource = "scale"
	ourAnnotation := testinput.Annotation(ownerKey, owner.ID)
	otherLabel := testinput.Label(ownerKey, "other")

	for name, c := range map[string]struct {
		live *unstructured.Unstructured
		want bool
	}{
		"it has the label":                          {secretAfter(nil, testinput.Label(ownerKey, owner.Hash)), true},
		"a user has removed the label":              {secretAfter(writes{ours}), false},
		"a controller has replaced the metadata":    {secretAfter(writes{ours, adopts}, controlledByCert), true},
		"a user has removed the label of its child": {secretAfter(writes{ours, adopts}, controlledByCert, ourAnnotation), false},
		"the controller has recreated it":           {secretAfter(writes{ours, adopts}, controlledByCert, testinput.Replaced), false},
		"a user has set the owner reference": {
			secretAfter(writes{ours, wrote("kubectl-edit", 30, theOwnerOfCert)}, controlledByCert), false,
		},
		"Argo CD has taken it over, and the controller has written later": {
			secretAfter(writes{ours, wrote("argocd-controller", 20, someData), adopts}, controlledByCert), false,
		},
		"Helm has written it in the same second": {
			secretAfter(writes{ours, wrote("helm", 10, someData), adopts}, controlledByCert), false,
		},
		"Helm had written it before the adoption": {
			secretAfter(writes{wrote("helm", 5, someData), ours, adopts}, controlledByCert), true,
		},
		"Helm's entry has no time":  {secretAfter(writes{testinput.Applied("helm", someData), ours, adopts}, controlledByCert), true},
		"a tool has only scaled it": {secretAfter(writes{ours, scales, adopts}, controlledByCert), true},
		"a controller has overwritten the label": {
			secretAfter(writes{ours, wrote("operator", 20, theOwnerLabel)}, otherLabel, ourAnnotation), true,
		},
		"a user has overwritten the label": {
			secretAfter(writes{ours, wrote("kubectl-label", 20, theOwnerLabel)}, otherLabel, ourAnnotation), false,
		},
		"a user and a controller have set the other label": {
			secretAfter(writes{wrote("operator", 20, theOwnerLabel), wrote("kubectl", 30, theOwnerLabel)}, otherLabel, ourAnnotation),
			false,
		},
		"nobody manages the other label": {secretAfter(writes{ours, wrote("operator", 20, someData)}, otherLabel, ourAnnotation), false},
		"a controller has copied the label of its parent": {
			secretAfter(writes{ours, wrote("operator", 20, theOwnerLabel)}, otherLabel), true,
		},
		"another component has adopted it": {
			secretAfter(writes{wrote(session.DefaultFieldManager, 20, theOwnerLabel)}, otherLabel, testinput.Annotation(ownerKey, "other")),
			false,
		},
	} {
		got, err := StillOwns(t.Context(), session.New(session.Options{}), owner, testinput.Object(tlsSecret), c.live)
		if got != c.want || err != nil {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}

func TestNoControllerHasSetAMissingLabel(t *testing.T) {
	if IsOwnerLabelSetByController(session.New(session.Options{}), secretAfter(writes{wrote("operator", 10, someData)})) {
		t.Error("got true")
	}
}

func TestWhetherTwoReadsFindTheSameObject(t *testing.T) {
	first := testinput.Object(tlsSecret)
	for name, c := range map[string]struct {
		before, live *unstructured.Unstructured
		want         bool
	}{
		"it was edited":    {first, testinput.Object(tlsSecret, "type: Opaque"), true},
		"it was deleted":   {first, nil, false},
		"it was recreated": {first, testinput.Object(tlsSecret, testinput.Replaced), false},
		"it has appeared":  {nil, first, false},
	} {
		if got := IsSameObject(c.before, c.live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichObjectAnItemWasAppliedTo(t *testing.T) {
	written := secretAfter(writes{wrote(session.DefaultFieldManager, 10, someData)})
	for name, c := range map[string]struct {
		item Item
		live *unstructured.Unstructured
		want bool
	}{
		"the UID is the recorded one":                           {Item{UID: "first"}, secretAfter(nil), true},
		"another component has recreated the object":            {Item{UID: "earlier"}, written, false},
		"an old record lacks the UID of a written object":       {Item{Planned: "{}"}, written, true},
		"an old record lacks the UID of somebody else's object": {Item{Planned: "{}"}, secretAfter(nil), false},
		"the object is still to be created":                     {Item{Phase: Scheduled}, written, false},
	} {
		if got := c.item.WasAppliedTo(session.New(session.Options{}), c.live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}

	if (&Item{Phase: Scheduled}).IsUnwritten() {
		t.Error("an item without planned JSON counts as one of a hook that has never run")
	}
}

func TestWhichComponentHasAppliedAnObjectLast(t *testing.T) {
	applied := func(owner string, uid types.UID, second int64) *Record {
		item := Item{ID: testinput.ID(tlsSecret), UID: uid, LastApplied: time.Unix(second, 0)}
		return &Record{OwnerID: owner, Inventory: []Item{item}}
	}
	for name, c := range map[string]struct {
		records []*Record
		want    string
	}{
		"no record has it":                   {[]*Record{{OwnerID: "other"}}, "ours"},
		"another component has adopted it":   {[]*Record{applied("ours", "first", 10), applied("other", "first", 20)}, "other"},
		"we have adopted it from another":    {[]*Record{applied("ours", "first", 20), applied("other", "first", 10)}, "ours"},
		"another one had a namesake of ours": {[]*Record{applied("ours", "first", 10), applied("other", "gone", 20)}, "ours"},
	} {
		got := lastToApply(session.New(session.Options{}), component.Owner{ID: "ours"}, c.records, testinput.Object(tlsSecret))
		if got != c.want {
			t.Errorf("%s: got %s, want %s", name, got, c.want)
		}
	}
}

func TestWhetherTheNamedOwnerListsAnObject(t *testing.T) {
	inventory := []Item{{ID: testinput.ID(tlsSecret)}}
	for name, c := range map[string]struct {
		rec  *Record
		want bool
	}{
		"its record has the object":                {&Record{OwnerID: "named", Inventory: inventory}, true},
		"its record lacks the object":              {&Record{OwnerID: "named"}, false},
		"it has no record":                         {nil, false},
		"the record comes from another cluster ID": {&Record{OwnerID: "restored", Inventory: inventory}, false},
	} {
		if got := listsFor(c.rec, component.LiveOwner{ID: "named"}, testinput.ID(tlsSecret)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichRecordsNoRetryWouldRead(t *testing.T) {
	for err, want := range map[error]bool{
		testinput.ErrForbidden:                       true,
		&UnreadableError{Err: errors.New("damaged")}: true,
		testinput.ErrUnreachable:                     false,
	} {
		if got := isForbiddenOrUnreadable(err); got != want {
			t.Errorf("%v: got %t", err, got)
		}
	}
}

// The record has the digest "recorded".
func TestWhichDigestCountsAsApplied(t *testing.T) {
	ours := wrote(session.DefaultFieldManager, 10, theDigest)
	overwrites := wrote("operator", 20, theDigest)
	other := testinput.Annotation(digestKey, "live")
	for name, c := range map[string]struct {
		live  *unstructured.Unstructured
		phase ItemPhase
		want  string
	}{
		"a killed run has written a newer manifest": {secretAfter(writes{ours}, other), ItemReady, "live"},
		"a controller has overwritten the digest":   {secretAfter(writes{overwrites}, other), ItemReady, "recorded"},
		"a killed run may have written before that": {secretAfter(writes{overwrites}, other), Scheduled, unknownDigest},
		"a controller has recreated the object":     {secretAfter(writes{overwrites}, other, testinput.Replaced), ItemReady, "live"},
		"a user has removed the digest":             {secretAfter(writes{ours}), ItemReady, ""},
		"a controller has replaced the metadata": {
			secretAfter(writes{wrote("cert-manager", 20, theOwnerOfCert)}, controlledByCert), ItemReady, "recorded",
		},
	} {
		item := &Item{ID: testinput.ID(tlsSecret), UID: "first", Digest: "recorded", Phase: c.phase}
		if got := AppliedDigest(session.New(session.Options{}), item, c.live); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
