package testcluster

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// provider is the user agent of the provider in the audit log.
const provider = "terraform-provider-component"

// removed replaces the entry of an object that is no longer in the attribute changes.
const removed = "removed"

// relabelled replaces the entry of an object that changes although its text stays the same.
const relabelled = "relabelled"

// written lists the possible effects of an apply on an object, by the word for it in the attribute
// changes.
var written = map[string][]string{
	// A create can continue an earlier one, and then deletes hooks that have run. It can also
	// follow the deletion of another component.
	"created first":         {"created", "updated", "recreated", "deleted", ""},
	"":                      {""},
	"created":               {"created"},
	"adopted":               {"updated"},
	"updated":               {"updated"},
	"patched":               {"updated", ""}, // others may have set the same values
	"updated or recreated":  {"updated", "recreated"},
	"recreated":             {"recreated", "created"},
	"ran again":             {"recreated", "created"},
	"applied again":         {"updated"},
	"created if absent":     {"created", ""},
	"waited for":            {"updated", ""}, // it loses the marks of the component
	"taken over":            {"updated", ""}, // a hook that has run can already be deleted
	"kept for running pods": {""},
	"kept absent":           {"deleted", "updated", ""}, // it can also be released, or not exist
	"not run":               {""},
	"used again":            {"updated", ""},
	removed:                 {"deleted", "updated", ""}, // it stays without marks, or no longer existed
	relabelled:              {"updated", ""},            // the text can also change because of the live object

	"kept for running pods and taken over": {"updated"},
}

// Announced returns the attribute changes after an apply. It adds an entry for each object of which
// only version labels change. The plan announces such objects in the attribute details.
func Announced(before, after, objectsBefore, objectsAfter map[string]string) map[string]string {
	announced := maps.Clone(after)
	for id, text := range after {
		if text == before[id] && objectsBefore[id] != objectsAfter[id] {
			announced[id] = relabelled
		}
	}
	return announced
}

// ExpectAnnounced compares the attribute changes of an apply with the writes of the provider since
// the log was opened. before and after are the values of the attribute before and after the apply.
// The objects in except are ignored.
func (a *Audit) ExpectAnnounced(tb testing.TB, before, after map[string]string, except ...string) {
	tb.Helper()
	all := map[string]string{}
	ids := map[string]string{}
	maps.Copy(all, before)
	maps.Copy(all, after)
	for id := range all {
		ids[resourceOf(id)] = id
	}
	writes := map[string][]Write{}
	a.Writes(tb, func(w Write) bool {
		id, ok := ids[w.Resource+" "+w.Namespace+"/"+w.Name]
		if !ok {
			id, ok = ids[w.Resource+" /"+w.Name]
		}
		carriedOut := !w.DryRun && w.Code < 300
		if ok && w.UserAgent == provider && carriedOut {
			writes[id] = append(writes[id], w)
		}
		return false
	})
	for _, id := range slices.Sorted(maps.Keys(all)) {
		announced := announcedFor(before, after, id)
		if announced == "created" && len(before) == 0 {
			announced = "created first"
		}
		did := effectOf(writes[id])
		if !slices.Contains(written[announced], did) && !slices.Contains(except, id) {
			tb.Errorf("%s: the attribute changes was %q and is %q, but the effect of the apply is %q: %v", id, before[id], after[id], did, writes[id])
		}
	}
}

// announcedFor returns the word for the effect of an apply on an object in the attribute changes.
func announcedFor(before, after map[string]string, id string) string {
	text, stays := after[id]
	switch {
	case !stays:
		return removed
	case text == before[id]:
		return ""
	}
	event, _, _ := strings.Cut(text, " (")
	return event
}

// resourceOf converts an ID such as "Deployment.apps/shop/web" to the form of the audit log.
func resourceOf(id string) string {
	kind, name, _ := strings.Cut(id, "/")
	if !strings.Contains(name, "/") {
		name = "/" + name
	}
	kind, group, _ := strings.Cut(kind, ".")
	plural, singular := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Group: group, Kind: kind})
	if strings.HasSuffix(kind, "Params") {
		plural = singular
	}
	return fmt.Sprintf("%s %s", plural.GroupResource(), name)
}

// effectOf returns the combined effect of writes on an object.
func effectOf(writes []Write) string {
	effect := ""
	for _, write := range writes {
		switch {
		case write.Code == 201 && effect == "deleted":
			effect = "recreated"
		case write.Code == 201:
			effect = "created"
		case effect == "created" || effect == "recreated":
			// A hook is deleted after it has run.
		case write.Verb == "delete":
			effect = "deleted"
		default:
			effect = "updated"
		}
	}
	return effect
}
