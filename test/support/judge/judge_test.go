package judge

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"
)

// story is an apply of the component shop/web that concerns one object.
type story struct {
	// symbol is that of the resource; empty for an update.
	symbol string
	// details and overview are the lines of these attributes, and more are further attributes.
	details, overview, more string
	// changes are saved and printed; nil for none.
	changes *changes
	// saved is the JSON of the plan, for a story that prints its entries itself.
	saved string
	// warnings are those of the saved plan, and applied is what its apply prints.
	warnings, applied string
	// before and after are the object without its name; empty if it does not exist.
	before, after string
	// writes has c, u and d for the provider's creates, updates and deletes, and o for an update by others.
	writes string
	// defaulted means that the API server restores whatever the object lacks.
	defaulted bool
	// recordBefore is the Secret with the component's record before the apply; empty if it does not exist.
	recordBefore string
	// withoutRefresh stands for -refresh=false.
	withoutRefresh bool

	finding string
	excused Exception
}

func indented(spaces int, text string) string {
	return regexp.MustCompile(`(?m)^`).ReplaceAllString(text, strings.Repeat(" ", spaces)) + "\n"
}

func (s story) output(id ID) Output {
	symbol := s.symbol
	if symbol == "" {
		symbol = "~"
	}
	text := fmt.Sprintf("Terraform will perform the following actions:\n\n  # component.web will be changed\n%3s resource \"component\" \"web\" {\n", symbol)
	if !s.withoutRefresh {
		text = "component.web: Refreshing state... [id=shop/web]\n" + text
	}
	if s.saved == "" {
		if s.changes == nil {
			s.changes = &changes{}
		}
		s.saved = s.changes.saved()
		s.printEntry()
	}
	text += "        id           = \"shop/web\"\n" + indented(6, s.more)
	for name, lines := range map[string]string{"details": s.details, "what_changes": s.overview} {
		if lines != "" {
			text += "      + " + name + " = <<-EOT\n" + indented(12, lines) + "        EOT\n"
		}
	}
	place := strings.NewReplacer("KEY", id.String(), "W: ", "\nWarning: component shop/web ")
	return Output{
		Plan:  place.Replace(text + "    }\n" + s.warnings),
		Apply: place.Replace(s.applied + "\nApply complete!"),
		Saved: place.Replace(s.saved),
	}
}

// oneObject is a cluster in which only one object exists, besides the record.
type oneObject struct {
	id        ID
	states    States
	record    States
	writes    Writes
	defaulted bool
}

func (c oneObject) Writes() Writes { return c.writes }

func (c oneObject) Read(id ID) (States, error) {
	switch {
	case id.is(c.id):
		return c.states, nil
	case id.is(recordOf("shop/web")):
		return c.record, nil
	}
	return States{}, nil
}

func (c oneObject) List(kind ID) ([]States, error) { return severalObjects{c}.List(kind) }

func (c oneObject) Defaulted(lacking *unstructured.Unstructured) *unstructured.Unstructured {
	if c.defaulted {
		return c.states.After
	}
	return lacking
}

func (s story) cluster(t *testing.T, id ID) oneObject {
	t.Helper()
	object := func(text, uid string) *unstructured.Unstructured {
		if text == "" {
			return nil
		}
		o := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: v1, kind: Any, "+text+"}"), o); err != nil {
			t.Fatal(err)
		}
		annotations := map[string]string{"terraform-provider-component/owner-id": "terraform-provider-component/1234/shop/web"}
		maps.Copy(annotations, o.GetAnnotations())
		o.SetAnnotations(annotations)
		if err := unstructured.SetNestedField(o.Object, uid, "metadata", "uid"); err != nil {
			t.Fatal(err)
		}
		return o
	}
	c := oneObject{id: id, defaulted: s.defaulted}
	c.states = States{Before: object(s.before, "0"), After: object(s.after, fmt.Sprint(strings.Count(s.writes, "c")))}
	c.record = States{Before: object(s.recordBefore, "0")}
	for _, letter := range s.writes {
		c.writes = append(c.writes, Write{ID: id, Effect: map[rune]Effect{'c': Creates, 'd': Deletes}[letter], ByOthers: letter == 'o'})
	}
	return c
}

func play(t *testing.T, key string, stories map[string]story) {
	t.Helper()
	id, _ := ParseID(key)
	for name, s := range stories {
		t.Run(name, func(t *testing.T) {
			verdict := Judge(s.output(id), s.cluster(t, id))
			found := strings.Join(verdict.Findings, "\n")
			if (found == "") != (s.finding == "") || !strings.Contains(found, s.finding) {
				t.Errorf("the findings are %q, want %q", found, s.finding)
			}
			var want []Exception
			if s.excused != noException {
				want = append(want, s.excused)
			}
			if diff := cmp.Diff(want, verdict.Excused, cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("exceptions (-want +got):\n%s", diff)
			}
		})
	}
}

const (
	exists     = "a: 1"
	atApply    = "W: are not known yet\n With render_at_apply, the apply renders again.\n"
	anEstimate = "W: are not known yet\n This is an estimate.\n\n   Overview: 1 to update\n   Changed: ConfigMap other\n"
)

var (
	leaves         = entryFrom("created (1)", "")
	updated        = entryFrom("created (1)", "updated (2): .a")
	unknownChanges = &changes{before: leaves.before, unknown: true}
)

func TestDeletions(t *testing.T) {
	const unnamed, stays, deleted = "but the plan does not say so", "still there", "Overview: 1 to delete\nDeleted: Secret a, Database b, main"
	play(t, "Database.example.com/shop/main", map[string]story{
		"a prune is named":                {changes: leaves, overview: deleted, before: exists, writes: "d"},
		"a long overview counts the rest": {changes: leaves, overview: "Overview: 1 to delete\nDeleted: Secret a and 1 more", before: exists, writes: "d"},
		"the overview lacks a deletion":   {changes: leaves, overview: "Overview: 1 to forget", before: exists, writes: "d", finding: unnamed},
		"a create prunes in silence":      {symbol: "+", warnings: "W: will be resumed\n Nothing is destroyed.", before: exists, writes: "d", finding: unnamed},
		"a create names what it prunes":   {symbol: "+", warnings: "W: will be resumed\n It prunes:\n   KEY", before: exists, writes: "d"},
		"a changed field is no deletion":  {symbol: "+", warnings: "W: will be resumed\n ~ KEY", before: exists, writes: "d", finding: unnamed},
		"an update is a recreation":       {changes: updated, before: exists, after: exists, writes: "dc", finding: "was recreated"},
		"a recreation is named":           {changes: entryFrom("created (1)", "recreated (2)"), before: exists, after: exists, writes: "dc"},
		"a warning names a recreation":    {changes: updated, warnings: "W: will be deleted and recreated\n KEY   it failed", before: exists, after: exists, writes: "dc"},
		"what should stay is deleted":     {changes: leaves, details: "KEY: " + stayingRemark, before: exists, writes: "d", finding: unnamed},
		"what should stay stays":          {changes: leaves, details: "KEY: " + stayingRemark, before: exists, after: exists, writes: "u"},
		"a new object is deleted again":   {details: "pre-install hook: KEY", writes: "cd"},
		"it had a generated name":         {writes: "d"},
		"the cluster is forgotten": {
			symbol: "-", changes: entryFrom("created (1)", ""), applied: "W: was only removed from state", before: exists, after: exists, excused: unreachableIsForgotten,
		},
		"a warning names a leftover":        {warnings: "W: will delete 1 object of an unfinished run\n KEY", before: exists, writes: "d"},
		"a purge continues":                 {before: "metadata: {annotations: {x/purge-order: '0'}}", writes: "d", excused: purgeDeletes},
		"a replacement hides equal entries": {symbol: "-/+", before: exists, after: exists, writes: "dc"},
		"a replacement deletes a stranger": {
			symbol: "-/+", before: "metadata: {annotations: {terraform-provider-component/owner-id: x/shop/other}}", writes: "d", finding: unnamed,
		},
		"a destroy leaves an object":      {symbol: "-", changes: entryFrom("created (1)", ""), before: exists, after: exists, finding: stays},
		"a destroy says what it leaves":   {symbol: "-", changes: entryFrom("created (1)", ""), warnings: "W: will stay in the cluster\n KEY   orphan", before: exists, after: exists},
		"a removed block deletes nothing": {symbol: ".", changes: entryFrom("created (1)", ""), before: exists, after: exists},
		"a finalizer delays a deletion":   {changes: leaves, overview: deleted, before: exists, after: "a: 1, metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}", writes: "d"},
		"the apply keeps an object for pods": {
			changes: leaves, overview: deleted, applied: "W: keeps 1 object for running pods\n KEY   needed", before: exists, after: exists, excused: keptForPods,
		},
		"another key is shown as a deletion": {
			changes: entryFrom("", "created (2)").and("Database.example.com/main", "created (1)", ""), overview: deleted,
			before: exists, after: exists, writes: "u", finding: stays,
		},
		"another key is shown as an update": {
			changes: entryFrom("", "updated (2)").and("Database.example.com/main", "created (1)", ""), before: exists, after: exists, writes: "u",
		},
		"data is said to go, but stays":    {warnings: "W: will be deleted with its data\n KEY", before: exists, after: exists, finding: stays},
		"unknown values promise nothing":   {changes: unknownChanges, warnings: anEstimate, before: exists, writes: "d"},
		"render_at_apply prints no result": {changes: unknownChanges, warnings: atApply, applied: anEstimate, before: exists, writes: "d", finding: unnamed},
		"render_at_apply prints its result": {
			changes: unknownChanges, warnings: atApply, applied: anEstimate + "W: was rendered\n" + indented(3, deleted), before: exists, writes: "d",
		},
		"render_at_apply prints a wrong result": {
			changes: unknownChanges, warnings: atApply, applied: "W: was rendered\n" + deleted, before: exists, after: exists, finding: stays,
		},
	})
	play(t, "blueprints.core.cs.sap.com/shop/web", map[string]story{
		"a blueprint goes with its CRD": {
			warnings: "  - resource \"component_blueprint\" \"web\" {\n    }", before: exists, writes: "d", excused: blueprintHasVersion,
		},
		"the plan has no blueprint": {before: exists, writes: "d", finding: unnamed},
	})
	play(t, "Secret/shop/component.web", map[string]story{"the record is no object": {before: exists, writes: "d", excused: recordIsNoObject}})
	play(t, "Secret/shop/sh.helm.release.v1.web.v1", map[string]story{
		"a takeover deletes Helm's records": {
			warnings: "\nWarning: The Helm release shop/web will be taken over by component shop/web", before: exists, writes: "d", excused: takeoverEndsRelease,
		},
		"an update does not": {before: exists, writes: "d", finding: unnamed},
	})
}

func TestSummedCRDs(t *testing.T) {
	three := entryFrom("created (1)", "").
		and("CustomResourceDefinition.apiextensions.k8s.io/b.one.io", "created (1)", "").
		and("CustomResourceDefinition.apiextensions.k8s.io/c.two.io", "created (1)", "")
	sum := func(text string) string {
		return "W: will stay in the cluster\n " + text + "   the chart keeps its CRDs"
	}
	play(t, "CustomResourceDefinition.apiextensions.k8s.io/a.one.io", map[string]story{
		"it stays":             {symbol: "-", changes: three, warnings: sum("3 CRDs of one.io, two.io"), before: exists, after: exists},
		"it is deleted":        {symbol: "-", changes: three, warnings: sum("3 CRDs of one.io, two.io"), before: exists, writes: "d", finding: "does not say so"},
		"the sum is too low":   {symbol: "-", changes: three, warnings: sum("2 CRDs of one.io, two.io"), before: exists, after: exists, finding: "still there"},
		"it has another group": {symbol: "-", changes: three, warnings: sum("3 CRDs of hub.one.io"), before: exists, after: exists, finding: "still there"},
	})
}

func TestRestarts(t *testing.T) {
	const (
		old, changed = "spec: {replicas: 2, template: {a: 1}}", "spec: {replicas: 2, template: {a: 2}}"
		silent       = "does not say so"
		onlyWarned   = "only a warning says so"
		denied       = "says that it does not"
		confirmed    = "W: will restart its pods\n KEY   restarts 2 pods"
		ofAReader    = "\nWarning: A component was planned without permission to write\n\n  with component.other,\n"
	)
	restarts := entryFrom("created (1)", "updated (2): .a; restarts 2 pods")
	stories := map[string]story{
		"the entry announces it":      {changes: restarts},
		"a warning announces it":      {changes: updated, warnings: confirmed, finding: onlyWarned},
		"it does so in an adoption":   {changes: entryFrom("", "adopted (2)"), warnings: confirmed, excused: notYetRefreshed},
		"nothing announces it":        {changes: updated, finding: silent},
		"a password is in its name":   {changes: updated, warnings: "W: will restart its pods\n Deployment.apps/shop/w(sensitive)   restarts 2 pods", finding: onlyWarned},
		"another masked name has it":  {changes: updated, warnings: "W: x\n This workload starts a rolling update: Deployment.apps/shop/a(sensitive)b.", finding: silent},
		"the apply is too late":       {changes: updated, applied: confirmed, finding: silent},
		"the plan could not check":    {changes: updated, warnings: "W: could not be checked", applied: confirmed, finding: onlyWarned},
		"that warning is folded":      {changes: updated, warnings: ofAReader + "(and one more similar warning elsewhere)", applied: confirmed, finding: onlyWarned},
		"only another one has it":     {changes: updated, warnings: ofAReader, applied: confirmed, finding: silent},
		"an earlier apply had one":    {changes: entryFrom("updated (2): .a; restarts 2 pods", "updated (3): .b"), finding: silent},
		"a warning takes it back":     {changes: restarts, warnings: "W: will not restart its pods\n KEY", finding: denied},
		"a takeover denies it":        {warnings: "W: will be taken over\n No workload starts a rolling update.\n" + confirmed, finding: denied},
		"a takeover announces it":     {warnings: "W: will be taken over\n This workload starts a rolling update: KEY.", finding: onlyWarned},
		"the template stays":          {changes: updated, after: "spec: {replicas: 3, template: {a: 1}}"},
		"there are no pods":           {changes: updated, after: "spec: {replicas: 0, template: {a: 2}}"},
		"the rollout is paused":       {changes: updated, after: "spec: {replicas: 2, paused: true, template: {a: 2}}"},
		"others edit during the wait": {changes: updated, writes: "uo", excused: editDuringApply},
		"the apply's overview has it": {changes: unknownChanges, warnings: atApply, applied: "W: x\nOverview: 1\nImages:\n  Deployment web: 1 -> 2; restarts 2 pods"},
		"it has a line for restarts":  {changes: unknownChanges, warnings: atApply, applied: "W: x\nOverview: 1\nRestarts: Deployment web, 2 pods: resources"},
		"omitted fields are no restart": {
			changes: unknownChanges, warnings: atApply, applied: "W: x\nOverview: 1\nChanged:\n  Service a: ports\n  and 2 more", finding: silent,
		},
		"the apply's overview lacks it": {
			changes: unknownChanges, warnings: atApply, applied: "W: x\nOverview: 1\nRestarts: Deployment api\nChanged: Deployment web", finding: silent,
		},
	}
	for name, s := range stories {
		s.before, s.details = old, "KEY: .spec: changed"
		if s.after == "" {
			s.after = changed
		}
		if s.writes == "" {
			s.writes = "u"
		}
		stories[name] = s
	}
	play(t, "Deployment.apps/shop/web", stories)
}

func TestWrappedSentences(t *testing.T) {
	restart := func(text, finding string) story {
		return story{
			details: "KEY: .spec: changed", warnings: "W: will be taken over\n" + text,
			before: "spec: {template: {a: 1}}", after: "spec: {template: {a: 2}}", writes: "u", finding: finding,
		}
	}
	play(t, "Deployment.apps/shop/web", map[string]story{
		"a restart is announced":  restart("This workload starts a\nrolling update:\nKEY.", "only a warning says so"),
		"a restart is denied":     restart("No workload starts\na rolling update.", "says that it does not"),
		"another sentence has it": restart("This workload starts a rolling update: A/b.\nIt keeps KEY.", "does not say so"),
		"a sentence is no row": {
			symbol: "-", changes: entryFrom("created (1)", ""), warnings: "W: will stay in the cluster\nThe volumes outlive\nKEY and others.",
			before: exists, after: exists, finding: "still there",
		},
	})
}

func TestHooks(t *testing.T) {
	const hook, notRun = "pre-upgrade hook: KEY", "has not run"
	adopted := entryFrom("", "adopted (1)")
	play(t, "Job.batch/shop/migrate", map[string]story{
		"it runs again":            {details: hook, before: exists, after: exists, writes: "dc"},
		"it is deleted afterwards": {details: "KEY: .a: 1 -> 2\n" + hook, writes: "cd", excused: hookIsDeleted},
		"it has a generated name":  {details: "pre-install hook: Job.batch/shop/(generated)", after: "metadata: {annotations: {helm.sh/hook: x}}", writes: "c"},
		"it is only adopted":       {details: hook, before: exists, after: exists, writes: "u", finding: notRun},
		"it is a Job of others":    {changes: adopted, details: hook, before: exists, after: exists, writes: "u", excused: adoptedJobStays},
		"Helm has left it behind": {
			changes: adopted, details: hook, before: "metadata: {annotations: {helm.sh/hook: x}}, status: {completionTime: x}", after: exists, writes: "u", finding: notRun,
		},
		"a replacement creates first": {symbol: "+/-", details: hook, before: exists, after: exists, excused: createFirstSkipsHooks},
		"a replacement deletes first": {symbol: "-/+", details: hook, finding: notRun},
		"a failed apply began it":     {details: hook, more: `~ status = "Error" -> "Ready"`, before: exists, after: exists, excused: hooksContinue},
		"the apply's overview has it": {
			changes: unknownChanges, applied: "W: x\nOverview: 1\nHooks:\n  pre-upgrade: Job migrate, with 2 other objects", before: exists, after: exists, finding: notRun,
		},
	})
}

func TestFields(t *testing.T) {
	const wrong, stays = "but details says", "that it is removed"
	const env = "env: [{name: A, value: '1'}, {name: B, value: '2'}]"
	stories := map[string]story{
		"a value arrives":            {details: `KEY: .data.a.b: "1" -> "2"`, after: "data: {a.b: '2'}"},
		"a value does not":           {details: `KEY: .data.a.b: "1" -> "2"`, after: "data: {a.b: '1'}", finding: wrong},
		"a value is missing":         {details: `KEY: .data.a: (none) -> "2"`, after: exists, finding: wrong},
		"a value has an arrow":       {details: `KEY: .a: "x: 1 -> 2" -> "y -> z"`, after: "a: y -> z"},
		"a quantity is respelled":    {details: `KEY: .cpu: "2" -> "1000m"`, after: "cpu: '1'"},
		"a large number differs":     {details: `KEY: .a: 1 -> 9007199254740995`, after: "a: 9007199254740993", finding: wrong},
		"false is left out":          {details: `KEY: .b: true -> false`, after: exists},
		"a mask hides the value":     {details: `KEY: .a: (sensitive, v1) -> (sensitive, v2)`, after: exists},
		"a password is in the value": {details: `KEY: .a: "x" -> "pass=(sensitive #2)"`, after: exists},
		"defaults are added":         {details: `KEY: .env[B]: (none) -> {"name":"B"}`, after: env},
		"an item has an index":       {details: `KEY: .env[1].value: "1" -> "3"`, after: env, finding: `is "2"`},
		"a name ends in a hash":      {changes: entryFrom("", "created (2)"), details: `ConfigMap/shop/settings-*: .a: 1 -> 2`, after: exists, finding: "is 1"},
		"a long line is wrapped":     {details: "KEY\n  .a: 2 ->\n      … 3", after: exists, finding: wrong},
		"the object is missing":      {details: `KEY: .a: 1 -> 2`, finding: "does not exist"},
		"admission is announced":     {details: `KEY: .a: 3 -> 2`, warnings: "W: will differ from its manifest\n KEY\n     .a: 2 -> 1", after: exists},
		"another field is announced": {details: `KEY: .a: 3 -> 2`, warnings: "W: will differ from its manifest\n KEY\n     .ab: 2 -> 1", after: exists, finding: wrong},
		"a reset excuses nothing":    {details: `KEY: .a: 1 -> 2`, warnings: "W: was modified outside Terraform\n KEY   set by x:\n     .a", after: exists, finding: wrong},
		"others edit it again":       {details: `KEY: .a: 1 -> 2`, after: exists, writes: "uo", excused: editDuringApply},

		"a key is removed":          {details: `KEY: .b: 1 -> (removed)`, after: exists},
		"a removed key stays":       {details: `KEY: .a: 1 -> (removed)`, after: exists, finding: stays},
		"a removed secret stays":    {details: `KEY: .a: (sensitive, v1) -> (removed)`, after: exists, finding: stays},
		"it stays without values":   {details: `KEY: .a: removed`, after: exists, finding: stays},
		"a removed item stays":      {details: `KEY: .env[B]: {"name":"B","value":"2"} -> (removed)`, after: env, finding: stays},
		"a warning keeps the item":  {details: `KEY: .env[B]: {"name":"B"} -> (removed)`, warnings: "W: will keep values\n KEY\n     .env[name=\"B\"]: {}", after: env},
		"a warning keeps another":   {details: `KEY: .env[B]: {"name":"B"} -> (removed)`, warnings: "W: will keep values\n KEY\n     .env[name=\"A\"]: {}", after: env, finding: stays},
		"others have keys in a map": {details: `KEY: .metadata.annotations: {"a":"1"} -> (removed)`, after: exists},
		"a default returns":         {details: `KEY: .a: 1 -> (removed)`, after: exists, defaulted: true, excused: defaultsStay},
		"a default is no new value": {details: `KEY: .a: 1 -> 2`, after: exists, defaulted: true, finding: wrong},
		"an ignored field stays":    {details: `KEY: .a: (ignored once created) -> (removed)`, after: exists, excused: leftToOthers},
		"a field becomes ignored":   {details: `KEY: .a: 1 -> (removed)`, more: "+ ignore_fields = {\n    + \"*\" = [\"/a\"]\n  }", after: exists, excused: leftToOthers},
		"replicas stay for no one":  {details: `KEY: .spec.replicas: 2 -> (removed)`, after: "spec: {replicas: 2}", finding: stays},
		"a start restores replicas": {
			details: `KEY: .spec.replicas: 0 -> (removed)`, before: "metadata: {annotations: {x/stopped: '2'}}", after: "spec: {replicas: 2}", excused: startRestores,
		},
		"others have the replicas": {
			details: `KEY: .spec.replicas: 2 -> (removed)`, excused: leftToOthers,
			after: "spec: {replicas: 2}, metadata: {managedFields: [{manager: hpa, fieldsV1: {'f:spec': {'f:replicas': {}}}}]}",
		},

		"a list changes":          {details: "KEY\n  .args:\n      \"-v\"\n    - \"a\"\n    + \"b\"", before: "args: [-v, a]", after: "args: [-v, b]"},
		"a list keeps an item":    {details: "KEY\n  .args:\n      \"-v\"\n    - \"a\"", before: "args: [-v, a]", after: "args: [-v, a]", finding: wrong},
		"a list loses a repeat":   {details: "KEY\n  .args:\n      \"a\"\n    - \"-v\"", before: "args: [-v, a, -v]", after: "args: [-v, a]"},
		"a list keeps its order":  {details: "KEY\n  .args:\n    + \"b\"\n      \"a\"\n    - \"b\"", before: "args: [a, b]", after: "args: [a, b]", finding: wrong},
		"a short list keeps one":  {details: `KEY: .args: ["a"] -> ["b"]`, before: "args: [a]", after: "args: [a, b]", finding: wrong},
		"a text changes":          {details: "KEY\n  .a:\n    - x = 3\n    + x = 33\n      …\n      y", before: `a: "x = 3\ny"`, after: `a: "x = 33\ny"`},
		"a text lacks a line":     {details: "KEY\n  .a:\n      y\n    + x", before: "a: 'y'", after: "a: 'y'", finding: wrong},
		"a text keeps a line":     {details: "KEY\n  .a:\n      y\n    - x", before: `a: "y\nx"`, after: `a: "y\nx"`, finding: wrong},
		"a line follows a gap":    {details: "KEY\n  .a:\n    - x\n\n    + z", before: `a: "x\n\n"`, after: `a: "\n"`, finding: wrong},
		"a line moves past a gap": {details: "KEY\n  .a:\n    - x\n\n    + x", before: `a: "x\n\n"`, after: `a: "\nx\n"`},
		"an excerpt is found":     {details: "KEY\n  .a:\n    - …xx-1\"\n    + …xx-2\"", after: "a: xxxx-2"},
		"an excerpt is not":       {details: "KEY\n  .a:\n    - …xx-1\"\n    + …xx-2\"", after: "a: xxxx-1", finding: wrong},
		"a large map arrives":     {details: "KEY\n  .m:\n    + a: 1\n    + b: 2", after: "m: {a: 1, b: 2, c: 3}"},
		"a large map differs":     {details: "KEY\n  .m:\n    + a: 1\n    + b: 2", after: "m: {a: 1}", finding: wrong},
		"a large map stays":       {details: "KEY\n  .m:\n    - a: 1\n    - b: 2", after: "m: {a: 1}", finding: wrong},
		"a schema is a summary":   {details: "KEY\n  .spec.versions[v1].schema:\n    added: 1 field", after: exists},
		"a version label changes": {details: `Version labels of 1 object: helm.sh/chart "a-1" -> "a-2"`, after: "metadata: {labels: {helm.sh/chart: a-2}}"},
		"a version label stays":   {details: `Version labels of 1 object: helm.sh/chart "a-1" -> "a-2"`, after: "metadata: {labels: {helm.sh/chart: a-1}}", finding: "still"},
	}
	for name, s := range stories {
		if s.writes == "" {
			s.writes = "u"
		}
		stories[name] = s
	}
	play(t, "ConfigMap/shop/settings-47668c6k28", stories)
}

// Nobody may get an exception from a sentence that the contract does not have.
func TestExceptionsQuoteTheContract(t *testing.T) {
	read := func(file string) string {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		return string(text)
	}
	pages, err := filepath.Glob("../../../docs/guides/*.md")
	if err != nil {
		t.Fatal(err)
	}
	var words []string
	for _, page := range pages {
		words = append(words, strings.Fields(read(page))...)
	}
	contract := strings.Join(words, " ")
	quotes := regexp.MustCompile(`(?m)^\t\w+ +Exception = "(.*)"$`).FindAllStringSubmatch(read("exceptions.go"), -1)
	if len(quotes) == 0 {
		t.Fatal("exceptions.go has no exceptions")
	}
	for _, quote := range quotes {
		if !strings.Contains(contract, quote[1]) {
			t.Errorf("no guide says %q", quote[1])
		}
	}
}
