package overview

import (
	"os"
	"regexp"
	"testing"

	"github.com/google/go-cmp/cmp"
)

// declaredVerbs reads the source, so that no new verb escapes the tests.
func declaredVerbs(t *testing.T) (verbs []Verb) {
	t.Helper()
	source, err := os.ReadFile("entry.go")
	if err != nil {
		t.Fatal(err)
	}
	for _, match := range regexp.MustCompile(`Verb = "(.*)"`).FindAllSubmatch(source, -1) {
		verbs = append(verbs, Verb(match[1]))
	}
	if len(verbs) < len(actions) {
		t.Fatalf("found only the verbs %v", verbs)
	}
	return verbs
}

func TestEntriesSurviveTheirText(t *testing.T) {
	for _, verb := range declaredVerbs(t) {
		for _, want := range []Entry{
			{Verb: verb},
			{Verb: verb, Apply: 12},
			{Verb: verb, Fields: `.data["a (1): b; restarts c"], .data.d`},
			{Verb: verb, Apply: 4, Fields: ".spec.a and 2 more", Restart: RestartSure, Pods: "1 pod"},
			{Verb: verb, Apply: 4, Restart: RestartPossible, Pods: "its pods"},
		} {
			if diff := cmp.Diff(want, ParseEntry(want.String())); diff != "" {
				t.Errorf("%s: %s", want, diff)
			}
		}
	}
}

func TestEntriesKeepTheirStoredForm(t *testing.T) {
	for want, entry := range map[string]Entry{
		"":                                      {},
		"missing":                               {Verb: Missing},
		"drifted: .spec.replicas":               {Verb: Drifted, Fields: ".spec.replicas"},
		"kept for running pods (3)":             {Verb: KeptForPods, Apply: 3},
		"updated (4): .data.a; restarts 3 pods": {Verb: Updated, Apply: 4, Fields: ".data.a", Restart: RestartSure, Pods: "3 pods"},
	} {
		if got := entry.String(); got != want || ParseEntry(want) != entry {
			t.Errorf("got %q and %#v, want %q", got, ParseEntry(want), want)
		}
	}
}

func TestEveryVerbOfAnApplyHasAnAction(t *testing.T) {
	for _, verb := range declaredVerbs(t) {
		if ofRefresh := verb == Drifted || verb == Missing || verb == Present; ofRefresh != (verb.Action() == "") {
			t.Errorf("the verb %q has the action %q", verb, verb.Action())
		}
	}
}

func TestOnlyTheEntriesOfThisApplyCount(t *testing.T) {
	before := texts{"kept": "updated (2): .a; restarts 2 pods", "changed": "created (1)", "removed": "created (1)"}
	after := texts{"kept": before["kept"], "changed": "updated (3): .b; may restart 1 pod", "new": "created (3)"}
	want := map[string]Entry{
		"changed": {Verb: Updated, Apply: 3, Fields: ".b", Restart: RestartPossible, Pods: "1 pod"},
		"new":     {Verb: Created, Apply: 3},
	}
	if diff := cmp.Diff(want, EntriesSince(before, after)); diff != "" {
		t.Error(diff)
	}
}
