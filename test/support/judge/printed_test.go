package judge

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
)

// changes is the attribute "changes" in a saved plan. A map has no key for an entry that does not exist.
type changes struct {
	before, after map[string]string
	unknown       bool
}

// entryFrom returns the changes in which the story's object has these entries. An empty one does not exist.
func entryFrom(before, after string) *changes { return entryOfKey("KEY", before, after) }

func entryOfKey(key, before, after string) *changes {
	return (&changes{before: map[string]string{}, after: map[string]string{}}).and(key, before, after)
}

func (c *changes) and(key, before, after string) *changes {
	if before != "" {
		c.before[key] = before
	}
	if after != "" {
		c.after[key] = after
	}
	return c
}

// saved returns the JSON of the plan.
func (c *changes) saved() string {
	known, marks := map[string]string{}, map[string]bool{}
	for key, entry := range c.after {
		if entry == unknownValue {
			marks[key] = true
		} else {
			known[key] = entry
		}
	}

	// Maps of texts and booleans cause no error.
	before, _ := json.Marshal(c.before)
	after, _ := json.Marshal(known)
	unknown, _ := json.Marshal(marks)
	if c.unknown {
		after, unknown = []byte("null"), []byte("true")
	}
	return savedChange(fmt.Sprintf(`"before":{"changes":%s},"after":{"changes":%s},"after_unknown":{"changes":%s}`, before, after, unknown))
}

// printEntry adds what "details" and "object_list" must say about the story's entry, for a test of another check.
func (s *story) printEntry() {
	e := entry{before: s.changes.before["KEY"], after: s.changes.after["KEY"]}
	ends := s.symbol == "-" || s.symbol == "-/+" || s.symbol == "+/-"
	if ends && e.before != "" {
		s.more += "\n" + endingList
	}
	if s.symbol == "-" || s.changes.unknown {
		return
	}

	phrases := slices.DeleteFunc(phrasesOf(e), func(phrase string) bool { return !neededPhrase.MatchString(phrase) })
	if !ends && e.before != "" && e.after == "" && strings.Contains(s.writes, "d") && !strings.Contains(s.details, stayingRemark) {
		phrases = append(phrases, deletePhrase)
	}
	if len(phrases) > 0 {
		s.details = strings.TrimSpace("KEY: " + strings.Join(phrases, "; ") + "\n" + s.details)
	}
}

func savedEntry(before, after string) string { return entryFrom(before, after).saved() }

func savedChange(members string) string {
	return `{"resource_changes":[{"address":"component.web","change":{` + members + `}}]}`
}

const (
	endingList = "- object_list = [\n    - \"KEY\",\n  ] -> null"
	unprinted  = "details does not say"
)

func TestPrintedPlans(t *testing.T) {
	const (
		onePod, otherPod = "spec: {replicas: 1, template: {a: 1}}", "spec: {replicas: 1, template: {a: 2}}"
		field            = "KEY: .spec.template.a: 1 -> 2"
		unplanned        = "but its entry does not"
	)
	creates := story{saved: savedEntry("", "created (2)"), after: exists, writes: "c"}
	deletes := story{saved: savedEntry("created (1)", ""), before: exists, writes: "d"}
	recreates := story{saved: savedEntry("created (1)", "recreated (2)"), before: exists, after: exists, writes: "dc"}
	restarts := story{saved: savedEntry("created (1)", "updated (2): .a; restarts 1 pod"), before: onePod, after: otherPod, writes: "u"}
	adopts := story{saved: savedEntry("", "adopted (2)"), before: exists, after: exists, writes: "u"}
	removes := story{saved: savedEntry("present", "kept absent (2)"), before: exists, writes: "d"}
	runs := story{saved: savedEntry("created (1)", "ran again (2)"), before: exists, after: exists, writes: "dc"}
	repairs := story{saved: savedEntry("missing", "created (2)"), after: exists, writes: "c"}
	orphans := story{saved: deletes.saved, before: exists, after: exists, writes: "u"}
	with := func(s story, details, finding string) story {
		s.details, s.finding = details, finding
		return s
	}

	stories := map[string]story{
		"a create is named":                with(creates, "KEY: to add", ""),
		"a create is omitted":              with(creates, "", unprinted+` "to add"`),
		"another object is named":          with(creates, "Deployment.apps/shop/api: to add", unprinted),
		"an adoption is named":             with(adopts, "KEY: to add", ""),
		"an adoption is omitted":           with(adopts, "", unprinted),
		"a deletion is named":              with(deletes, "KEY: to delete", ""),
		"a deletion is omitted":            with(deletes, "", unprinted+` "to delete"`),
		"an unwanted object is named":      with(removes, "KEY: to delete", ""),
		"it is only said to be absent":     with(removes, "KEY: to keep absent", unprinted+` "to delete"`),
		"a recreation is named":            with(recreates, "KEY: to recreate", ""),
		"a recreation is omitted":          with(recreates, "", unprinted+` "to recreate"`),
		"a recreation is called an update": with(recreates, "KEY: to update", unplanned),
		"a restart is named":               with(restarts, "KEY: restarts 1 pod\n"+field, ""),
		"a restart is omitted":             with(restarts, field, unprinted+` "restarts 1 pod"`),
		"a restart has other pods":         with(restarts, "KEY: restarts 2 pods\n"+field, unplanned),
		"a second run is named":            with(runs, "KEY: to run again", ""),
		"the line of a hook names it":      with(runs, "pre-upgrade hook: KEY", ""),
		"a second run is omitted":          with(runs, "", unprinted),
		"two phrases share a line":         with(repairs, "KEY: deleted outside Terraform; to add", ""),
		"drift is invented":                with(creates, "KEY: changed outside Terraform; to add", unplanned),
		"an object stays":                  with(orphans, "KEY: "+stayingRemark, ""),
		"it is also said to be deleted":    with(orphans, "KEY: to delete\nKEY: "+stayingRemark, unplanned),

		"a line tells of the previous apply": {saved: savedEntry("recreated (2)", "recreated (2)"), details: "KEY: to recreate", finding: unplanned},
		"only a warning names a recreation": {
			saved: recreates.saved, warnings: "W: will be deleted and recreated\n KEY", before: exists, after: exists, writes: "dc", finding: unprinted,
		},
		"the entries omit a create, too": {saved: savedEntry("", ""), after: exists, writes: "c", finding: "was created, but the plan does not say so"},
		"the entry is not known": {
			saved: savedChange(`"after_unknown":{"changes":{"KEY":true}}`), after: exists, writes: "c",
		},
		"a new object may be created or adopted": {
			saved: savedChange(`"after_unknown":{"changes":{"KEY":true}}`), details: "KEY: to add", after: exists, writes: "c",
		},
		"a former object is called new": {saved: savedEntry("created (1)", "updated (2)"), details: "KEY: to add", finding: unplanned},
		"the end of Once reveals drift": {
			saved: savedEntry("created (1)", "updated (2)"), more: `- reconcile_policy = "Once" -> null`, details: "KEY: changed outside Terraform",
		},
		"no refresh has looked for an unwanted object": {
			saved: savedEntry("", "kept absent"), details: "KEY: to keep absent", before: exists, writes: "d",
		},
		"no entry is known":           {saved: savedChange(`"after_unknown":{"changes":true}`), before: exists, writes: "d"},
		"there is no saved plan":      {saved: "{}", finding: "no saved plan has them"},
		"it has a deposed instance":   {saved: strings.Replace(creates.saved, `"change"`, `"deposed":"1a","change"`, 1), finding: "no saved plan"},
		"an update gives a minus":     {saved: savedEntry("created (1)", "created (1)"), more: endingList, finding: "object_list gives"},
		"a destroy lists its object":  {symbol: "-", saved: deletes.saved, more: endingList, before: exists, writes: "d"},
		"a destroy omits its object":  {symbol: "-", saved: deletes.saved, before: exists, writes: "d", finding: "object_list does not name"},
		"a destroy leaves its object": {symbol: "-", saved: deletes.saved, more: endingList, before: exists, after: exists, finding: "still there"},
	}
	play(t, "Deployment.apps/shop/web", stories)
}

// The entry of the object stays the same.
func TestPrintedReplacements(t *testing.T) {
	stories := map[string]story{
		"both halves are named":     {more: endingList, details: "KEY: to add"},
		"the create is omitted":     {more: endingList, finding: unprinted},
		"the deletion is omitted":   {details: "KEY: to add", finding: "object_list does not name"},
		"the list has no minus":     {more: "  object_list = [\n      \"KEY\",\n  ]", details: "KEY: to add", finding: "object_list does not name"},
		"the details are not known": {more: endingList + "\n+ details = (known after apply)", excused: unknownHidesEffects},
	}
	for name, s := range stories {
		s.symbol = "-/+"
		s.saved, s.before, s.after, s.writes = savedEntry("created (1)", "created (1)"), exists, exists, "dc"
		stories[name] = s
	}
	play(t, "ConfigMap/shop/web", stories)
}
