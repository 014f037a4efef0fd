package overview

import (
	"strings"
	"testing"
)

func TestWhatDetailsSayOfAnObjectWithoutItsEntry(t *testing.T) {
	const web, job = "Deployment.apps/shop/web", "Job.batch/shop/migrate"
	for name, test := range map[string]struct {
		key, entry                  string
		former                      Verb
		isNew, deleted, hook, brief bool
		want                        string
	}{
		"a new object":                          {key: web, entry: "created (2)", isNew: true, want: "to add"},
		"an adopted object has the same word":   {key: web, entry: "adopted (2)", isNew: true, want: "to add"},
		"so has a Job that replaces a hook":     {key: job, entry: "ran again (2)", isNew: true, want: "to add"},
		"a Job that runs again":                 {key: job, entry: "ran again (2): .spec", want: "to run again"},
		"a recreation":                          {key: web, entry: "recreated (2); restarts 2 pods", want: "to recreate; restarts 2 pods"},
		"a possible recreation":                 {key: web, entry: "updated or recreated (2): .spec", want: "to update or recreate"},
		"a postponed deletion":                  {key: "Secret/shop/a", entry: "kept for running pods (2)", want: "to keep for now"},
		"an update is told by its fields":       {key: web, entry: "updated (2): .spec.replicas"},
		"unless the plan omits those":           {key: web, entry: "updated (2): .spec.replicas", brief: true, want: "to update"},
		"an update that restarts":               {key: web, entry: "updated (2): .spec; may restart 1 pod", want: "may restart 1 pod"},
		"drift":                                 {key: web, entry: "updated (2): .spec", former: Drifted, want: "changed outside Terraform"},
		"a missing object":                      {key: web, entry: "created (2)", former: Missing, isNew: true, want: "deleted outside Terraform; to add"},
		"an earlier apply is not told":          {key: web, entry: "updated (3): .spec", former: Recreated},
		"a takeover changes only the owner":     {key: web, entry: "taken over (1)", brief: true},
		"a deletion":                            {key: web, deleted: true, want: "to delete"},
		"an object that gets the policy absent": {key: web, entry: "kept absent", deleted: true, want: "to delete"},
		"an unwanted object has returned":       {key: web, entry: "kept absent", former: Present, want: "to delete"},
		"an unwanted object was never seen":     {key: web, entry: "kept absent", want: "to keep absent"},
		"an unwanted object is wanted again":    {key: web, entry: "adopted (2)", former: Present, isNew: true, want: "to add"},
		"a finding of a refresh is no action":   {key: web, entry: "missing"},
		"a hook has its own line":               {key: job, entry: "ran again (2)", hook: true},
		"also if it is new":                     {key: job, entry: "created (2)", hook: true, isNew: true},
		"but that does not tell of a deletion":  {key: job, hook: true, deleted: true, want: "to delete"},
		"or that a workload is recreated":       {key: web, entry: "recreated (2)", hook: true, want: "to recreate"},
	} {
		c := Change{Entries: map[string]Entry{}, Before: map[string]string{}}
		if test.entry != "" {
			c.Entries[test.key] = ParseEntry(test.entry)
		}
		if !test.isNew {
			c.Before[test.key] = "{}"
		}
		if test.deleted {
			c.Deleted = []string{test.key}
		}
		if test.hook {
			c.Hooks = []Hook{{Event: "pre-upgrade", Key: test.key}}
		}

		want := ""
		if test.want != "" {
			want = test.key + ": " + test.want
		}
		lines := c.ActionLines(map[string]Verb{test.key: test.former}, test.brief)
		if got := strings.Join(lines, "\n"); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
