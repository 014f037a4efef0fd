package fieldmanager

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
)

func ownersOf(roles Roles, entries ...Entry) Owners {
	return roles.Read(&metav1.ObjectMeta{ManagedFields: entries})
}

// updated returns the entry of an update. The manager can be followed by a colon and a subresource.
func updated(manager string, names ...string) Entry {
	set := fieldpath.NewSet()
	for _, name := range names {
		set.Insert(fieldpath.MakePathOrDie(name))
	}
	manager, subresource, _ := strings.Cut(manager, ":")
	return WithFields(Entry{Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate, Subresource: subresource}, set)
}

func applied(manager string, names ...string) Entry {
	entry := updated(manager, names...)
	entry.Operation = metav1.ManagedFieldsOperationApply
	return entry
}

var damaged = Entry{Manager: "damaged", Operation: metav1.ManagedFieldsOperationUpdate, FieldsV1: metav1.NewFieldsV1("[")}

func TestWhoIsAController(t *testing.T) {
	for name, c := range map[string]struct {
		entries      []Entry
		want, byName bool
	}{
		"an unknown manager":             {[]Entry{updated("widget-operator")}, true, true},
		"a tool":                         {[]Entry{updated("terraform-operator")}, false, false},
		"a tool that reports the status": {[]Entry{updated("terraform-operator"), updated("terraform-operator:status")}, true, false},
		"another manager reports it":     {[]Entry{updated("helm"), updated("widget-operator:status")}, false, false},
		"that tool applies a manifest":   {[]Entry{applied("kustomize-controller"), updated("kustomize-controller:status")}, false, false},
		"a person who edits the status":  {[]Entry{updated("kubectl-edit"), updated("kubectl-edit:status")}, false, false},
	} {
		first := ownersOf(Roles{Own: "we"}, c.entries...)[0]
		if first.IsController() != c.want || first.IsControllerByName() != c.byName {
			t.Errorf("%s: got %t, and %t by its name", name, first.IsController(), first.IsControllerByName())
		}
	}
}

func TestWhichEntriesAreOurs(t *testing.T) {
	for name, c := range map[string]struct {
		entry Entry
		// want has the answers of HasOurName, IsOurs and IsOurApply.
		want [3]bool
	}{
		"our apply":                  {applied("we"), [3]bool{true, true, true}},
		"our PUT":                    {updated("we"), [3]bool{true, true, false}},
		"our apply of a subresource": {applied("we:scale"), [3]bool{true, false, false}},
		"the patch of a component":   {applied("terraform-provider-component/patch/shop/web"), [3]bool{}},
	} {
		o := ownersOf(Roles{Own: "we"}, c.entry)[0]
		if got := [3]bool{o.HasOurName(), o.IsOurs(), o.IsOurApply()}; got != c.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}

func TestGivenFieldsJoinThoseOfTheSameManager(t *testing.T) {
	first, last := updated("first", "a"), updated("last", "b")
	at := func(second int64, entry Entry) Entry {
		entry.Time = new(metav1.Unix(second, 0))
		return entry
	}
	for name, c := range map[string]struct{ before, given, want []Entry }{
		"a manager keeps its place":   {[]Entry{first, last}, []Entry{updated("first", "c")}, []Entry{updated("first", "a", "c"), last}},
		"a new one comes last":        {[]Entry{first}, []Entry{last}, []Entry{first, last}},
		"one without fields does not": {[]Entry{first}, []Entry{updated("last")}, []Entry{first}},
		"an apply is another entry":   {[]Entry{first}, []Entry{applied("first", "a")}, []Entry{first, applied("first", "a")}},
		"two given entries are merged": {
			nil, []Entry{at(1, first), last, at(2, updated("first", "c"))}, []Entry{at(2, updated("first", "a", "c")), last},
		},
		"former fields do not turn back the time": {[]Entry{at(2, first)}, []Entry{at(1, first)}, []Entry{at(2, first)}},
	} {
		before := ownersOf(Roles{}, c.before...)
		got, err := before.Give(ownersOf(Roles{}, c.given...)...)
		if diff := cmp.Diff(c.want, got.Entries()); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", name, err, diff)
		}
		if diff := cmp.Diff(c.before, before.Entries()); diff != "" {
			t.Errorf("%s: the receiver has changed: %s", name, diff)
		}
	}
}

// An empty list of managers would leave those of the live object as they are.
func TestAnOwnerThatLosesItsLastFieldKeepsItsEntry(t *testing.T) {
	owners := ownersOf(Roles{}, updated("first", "a"), updated("last", "a"))
	got, err := owners.Take(Named("first"), fieldpath.NewSet(fieldpath.MakePathOrDie("a")))
	if diff := cmp.Diff([]Entry{updated("first"), updated("last", "a")}, got.Entries()); err != nil || diff != "" {
		t.Errorf("%v\n%s", err, diff)
	}
}

func TestFieldsAreOnlyParsedOnDemand(t *testing.T) {
	owners := ownersOf(Roles{Own: "we", Adopted: []string{Helm}}, damaged, applied("we", "a"))
	owners, errGive := owners.Give(Owner{Entry: applied("we", "b")})
	owners, errTake := owners.Take(Owner.IsOurs, fieldpath.NewSet(fieldpath.MakePathOrDie("a")))
	ours, errOurs := owners.Where(Owner.IsOurs).Fields()
	if err := errors.Join(errGive, errTake, errOurs); err != nil || ours.String() != ".b" {
		t.Errorf("got %v, %v", ours, err)
	}

	if _, err := owners.Fields(); err == nil || !strings.Contains(err.Error(), "manager damaged") {
		t.Errorf("the fields of all managers: got %v", err)
	}
}

func TestWhenTheFieldManagersNeedNoWrite(t *testing.T) {
	helm, autoscaler := applied("helm", "paused"), applied("autoscaler", "replicas")
	respelt := helm
	respelt.FieldsV1 = metav1.NewFieldsV1(`{ "f:paused": {} }`)
	respelt.Time = new(metav1.Unix(1, 0))
	for name, c := range map[string]struct {
		former, live []Entry
		want         bool
	}{
		"they are listed in another order":  {[]Entry{helm, autoscaler}, []Entry{autoscaler, helm}, true},
		"only the text and the time differ": {[]Entry{helm}, []Entry{respelt}, true},
		"the object has a further manager":  {[]Entry{helm}, []Entry{helm, autoscaler}, false},
		"an adoption has replaced Helm":     {[]Entry{helm}, []Entry{applied("provider", "paused")}, false},
		"Helm has other fields":             {[]Entry{helm}, []Entry{applied("helm", "replicas")}, false},
		"the former fields cannot be read":  {[]Entry{damaged}, []Entry{updated("damaged")}, false},
		"the current fields cannot be read": {[]Entry{updated("damaged")}, []Entry{damaged}, false},
	} {
		if got := ownersOf(Roles{}, c.former...).Equal(ownersOf(Roles{}, c.live...)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
