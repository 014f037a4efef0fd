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

// providerAgent is the user agent of the provider in the audit log.
const providerAgent = "terraform-provider-component"

// removed replaces the entry of an object that is no longer in the attribute changes.
const removed = "removed"

// relabelled replaces the entry of an object that changes although its text stays the same.
const relabelled = "relabelled"

// allowedEffects lists what an apply may do to an object, by the word with which the attribute changes announces it.
// The effects are those of effectOf, and "" means no write. An entry that has not changed has the word "".
var allowedEffects = map[string][]string{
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
	"waited for":            {"updated", ""}, // it loses the ownership labels
	"taken over":            {"updated", ""}, // a hook that has run can already be deleted
	"kept for running pods": {""},
	"kept absent":           {"deleted", "updated", ""}, // it can also be released, or not exist
	"not run":               {""},
	"used again":            {"updated", ""},
	removed:                 {"deleted", "updated", ""}, // it is orphaned, or no longer existed
	relabelled:              {"updated", ""},            // the text can also change because of the live object

	"kept for running pods and taken over": {"updated"},
}

// Announced completes the attribute "changes" for [Audit.ExpectAnnounced]. before and after are its values around an
// apply, and objectsBefore and objectsAfter those of the attribute "objects".
//
// If only the version labels of an object change, its entry in "changes" stays, and the plan announces the update in
// "details". The result is a copy of after in which such an object has the entry [relabelled].
func Announced(before, after, objectsBefore, objectsAfter map[string]string) map[string]string {
	announced := maps.Clone(after)
	for id, text := range after {
		if text == before[id] && objectsBefore[id] != objectsAfter[id] {
			announced[id] = relabelled
		}
	}
	return announced
}

// ExpectAnnounced fails the test if the provider's writes since the log was opened differ from what the attribute
// changes announces. before and after are the values of that attribute before and after the apply.
// The objects in except are ignored.
func (a *Audit) ExpectAnnounced(tb testing.TB, before, after map[string]string, except ...string) {
	tb.Helper()
	all := map[string]string{}
	idsByResource := map[string]string{}
	maps.Copy(all, before)
	maps.Copy(all, after)
	for id := range all {
		idsByResource[resourceOf(id)] = id
	}

	// Collect the provider's writes by object. The function stores them itself, so Writes need not keep any.
	writes := map[string][]Write{}
	a.Writes(tb, func(w Write) bool {
		id, ok := idsByResource[w.Resource+" "+w.Namespace+"/"+w.Name]
		if !ok {
			// The ID may lack the namespace. For example, the audit log puts a Namespace into itself.
			id, ok = idsByResource[w.Resource+" /"+w.Name]
		}
		carriedOut := !w.DryRun && w.Code < 300
		if ok && w.UserAgent == providerAgent && carriedOut {
			writes[id] = append(writes[id], w)
		}
		return false
	})

	for _, id := range slices.Sorted(maps.Keys(all)) {
		announced := announcedFor(before, after, id)
		if announced == "created" && len(before) == 0 {
			// The whole component is new, which allows more effects.
			announced = "created first"
		}
		effect := effectOf(writes[id])
		if !slices.Contains(allowedEffects[announced], effect) && !slices.Contains(except, id) {
			tb.Errorf("%s: the attribute changes was %q and is %q, but the effect of the apply is %q: %v",
				id, before[id], after[id], effect, writes[id])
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
		// The entry is that of an earlier apply, so this one announces nothing.
		return ""
	}

	// An entry is like "updated (2): .spec.replicas".
	event, _, _ := strings.Cut(text, " (")
	return event
}

// resourceOf converts an ID such as "Deployment.apps/shop/web" to the form "deployments.apps shop/web".
func resourceOf(id string) string {
	kind, name, _ := strings.Cut(id, "/")
	if !strings.Contains(name, "/") {
		// The ID has no namespace.
		name = "/" + name
	}

	kind, group, _ := strings.Cut(kind, ".")
	plural, singular := meta.UnsafeGuessKindToResource(schema.GroupVersionKind{Group: group, Kind: kind})
	if strings.HasSuffix(kind, "Params") {
		// The resource of IngressClassParams is ingressclassparams, but the guess would append "es".
		plural = singular
	}
	return fmt.Sprintf("%s %s", plural.GroupResource(), name)
}

// effectOf returns the combined effect of successful writes on an object; empty if there are none.
func effectOf(writes []Write) string {
	effect := ""
	for _, write := range writes {
		// Only the code 201 shows a create, because server-side apply sends a patch. The order matters: once an
		// object is created, later updates and deletions do not change the effect.
		switch {
		case write.Code == 201 && effect == "deleted":
			effect = "recreated"
		case write.Code == 201:
			effect = "created"
		case effect == "created" || effect == "recreated":
			// For example, a hook is deleted after it has run.
		case write.Verb == "delete":
			effect = "deleted"
		default:
			effect = "updated"
		}
	}
	return effect
}
