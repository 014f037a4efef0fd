package judge

import (
	"strings"
	"testing"
)

const providerHasA = "metadata: {managedFields: [{manager: terraform-provider-component, fieldsV1: {'f:a': {}}}]}, "

func TestOmittedFields(t *testing.T) {
	const omitted = ".a has changed, but the plan does not say so"
	stories := map[string]story{
		"details has it":             {details: "KEY: .a: 1 -> 2"},
		"details has another field":  {details: "KEY: .b: changed", finding: omitted},
		"only the entry has it":      {changes: updated, finding: omitted},
		"the object is not known":    {details: "KEY: (known after apply)"},
		"a dry run has found it":     {warnings: "W: will get changes that are not in its manifest\n KEY\n     .a: 1 -> 2"},
		"a resumed create lists it":  {symbol: "-/+", warnings: "W: will be resumed\n ~ KEY\n     .a: 1 -> 2"},
		"a resumed create omits it":  {symbol: "-/+", warnings: "W: will be resumed\n ~ KEY\n     .b: 1 -> 2", finding: omitted},
		"a successor cannot know it": {symbol: "-/+", changes: entryFrom("created (1)", unknownValue)},
		"its value is generated":     {warnings: "W: will be replaced by generated ones\n KEY   .a"},
		"a warning is about its pod": {warnings: "W: are not expected to start\n KEY", finding: omitted},
		"a default arrives with it":  {details: "KEY: .a: 1 -> 2", after: providerHasA + "a: 2, b: 3", excused: defaultsFollow},
	}
	for name, s := range stories {
		s.before, s.writes = providerHasA+"a: 1", "u"
		if s.after == "" {
			s.after = providerHasA + "a: 2"
		}
		stories[name] = s
	}
	play(t, "Widget.example.com/shop/w", stories)
}

func TestAResumedCreateMustShowWhatItChangesInItsOwnObjects(t *testing.T) {
	const (
		omitted = ".a has changed, but the plan does not say so"
		atNoon  = "metadata: {creationTimestamp: '2026-01-01T12:00:00Z'}"
	)
	writtenAt := func(times ...string) string {
		var entries []string
		for _, at := range times {
			entries = append(entries, "{manager: terraform-provider-component, time: '2026-01-01T"+at+"Z', fieldsV1: {'f:a': {}}}")
		}
		return "metadata: {managedFields: [" + strings.Join(entries, ", ") + "]}, a: 1"
	}
	stories := map[string]story{
		"an earlier installation has written it": {recordBefore: atNoon, before: writtenAt("11:00:00"), excused: unrecordedIsCreated},
		"the unfinished create has written it":   {recordBefore: atNoon, before: writtenAt("12:00:01"), finding: omitted},
		"it is from the second of the record":    {recordBefore: atNoon, before: writtenAt("12:00:00"), finding: omitted},
		"both have written it":                   {recordBefore: atNoon, before: writtenAt("11:00:00", "12:00:01"), finding: omitted},
		"its writes are not known":               {recordBefore: atNoon, before: writtenAt(), finding: omitted},
		"there is no record":                     {before: writtenAt("11:00:00"), finding: omitted},
	}
	for name, s := range stories {
		s.symbol, s.changes, s.warnings = "+", entryFrom("", "created (1)"), "W: will be resumed\n Nothing is destroyed."
		s.after, s.writes = providerHasA+"a: 2", "u"
		stories[name] = s
	}
	play(t, "ClusterRole.rbac.authorization.k8s.io/web", stories)
}

func TestOldValues(t *testing.T) {
	const wrong = "but details says that it was"
	play(t, "Widget.example.com/shop/w", map[string]story{
		"the provider had set it": {details: "KEY: .a: (none) -> 2", before: providerHasA + "a: 1", after: "a: 2", finding: wrong},
		"it was a default":        {details: "KEY: .a: (none) -> 2", before: "a: 1", after: "a: 2", excused: noneIsNotSet},
		"it was never there":      {details: "KEY: .b: 1 -> (removed)", before: exists, after: exists, finding: wrong},
		"a text had another line": {details: "KEY\n  .a:\n    - x\n    + z", before: `a: "w\n"`, after: `a: "z\n"`, finding: wrong},
		"a list had another item": {details: "KEY\n  .a:\n    - 1\n    + 3", before: "a: [2]", after: "a: [3]", finding: wrong},
	})
}

func TestSpecsOfNewObjects(t *testing.T) {
	const (
		spec  = `KEY: .spec: (none) -> {"a":1}`
		owned = "metadata: {managedFields: [{manager: terraform-provider-component, fieldsV1: {'f:spec': {'f:a': {}}}}]}, "
	)
	adopted := entryFrom("", "adopted (2)")
	created := entryFrom("", "created (2)")
	play(t, "Service/shop/web", map[string]story{
		"it has its spec": {changes: created, details: spec, after: "spec: {a: 1, b: 2}", writes: "c"},
		"it has another spec": {
			changes: created,
			details: spec,
			after:   "spec: {a: 2}",
			writes:  "c",
			finding: "but details says",
		},
		"its spec is counted": {changes: created, details: "Not shown: 1 spec of a new object", after: exists, writes: "c"},
		"it moves from another component": {
			changes: adopted,
			details: spec,
			before:  owned + "spec: {a: 1}",
			after:   owned + "spec: {a: 1}",
			writes:  "u",
		},
		"its manifest excuses no silent change": {
			changes: adopted,
			details: spec,
			before:  owned + "spec: {a: 2}",
			after:   owned + "spec: {a: 1}",
			writes:  "u",
			finding: ".spec.a has changed, but the plan does not say so",
		},
	})
}

func TestOmittedHooks(t *testing.T) {
	const omitted, purged = "has run, but the plan does not say so", "Overview:\nOrder:\n  wave 1 of 2: Job migrate (then deleted)"
	play(t, "Job.batch/shop/migrate", map[string]story{
		"it stays":                   {after: "metadata: {annotations: {helm.sh/hook: pre-upgrade}}", writes: "c", finding: omitted},
		"it is purged":               {overview: purged, writes: "cd", excused: purgeDeletes},
		"a destroy runs it":          {symbol: "-", writes: "cd", excused: deleteHooksUnlisted},
		"a destroy runs a migration": {symbol: "-", after: "metadata: {annotations: {helm.sh/hook: pre-upgrade}}", writes: "c", finding: omitted},
	})
}

func TestCreatesAndAdoptions(t *testing.T) {
	const unowned = "metadata: {annotations: {terraform-provider-component/owner-id: ''}}"
	play(t, "ConfigMap/shop/settings", map[string]story{
		"an adoption is called a create": {changes: entryFrom("", "created (1)"), before: unowned, after: unowned, writes: "u", finding: "it has existed"},
		"a create is called an adoption": {changes: entryFrom("", "adopted (1)"), after: exists, writes: "c", finding: "it has not existed"},
	})
}

func TestCountsOfUnwantedObjects(t *testing.T) {
	unwanted := func(overview, finding string) story {
		return story{
			saved: savedEntry("present", "kept absent (2)"), details: "KEY: to delete", overview: overview, finding: finding,
			before: "metadata: {annotations: {terraform-provider-component/owner-id: ''}}", writes: "d",
		}
	}
	play(t, "ConfigMap/shop/banned", map[string]story{
		"it counts as deleted": unwanted("Overview: 1 to delete", ""),
		"it counts as created": unwanted("Overview: 1 to create", "counts 0 objects as deleted"),
	})
}

func TestOmittedCreates(t *testing.T) {
	const omitted = "was created, but the plan does not say so"
	play(t, "Service/shop/web", map[string]story{
		"an entry names it":                 {changes: entryFrom("", "created (2)"), after: exists, writes: "c"},
		"it was missing":                    {changes: entryFrom("missing", "created (2)"), after: exists, writes: "c"},
		"it may be adopted":                 {changes: entryFrom("", unknownValue), after: exists, writes: "c"},
		"the objects are unknown":           {changes: unknownChanges, after: exists, writes: "c"},
		"a replacement hides equal entries": {symbol: "-/+", after: exists, writes: "c"},
		"the plan shows no object":          {after: exists, writes: "c", finding: omitted},
		"a destroy creates it":              {symbol: "-", changes: leaves, after: exists, writes: "c", finding: omitted},
	})
	play(t, "Namespace/shop", map[string]story{
		"a missing namespace has no owner": {after: "metadata: {annotations: {terraform-provider-component/owner-id: ''}}", writes: "c"},
	})
}
