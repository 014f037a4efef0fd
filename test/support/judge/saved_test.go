package judge

import (
	"cmp"
	"strings"
	"testing"
)

// editedPods returns a workload with two pods, whose variables and label a manager has added.
func editedPods(manager string) string {
	return `metadata: {labels: {team: blue}, managedFields: [{manager: ` + manager + `, fieldsV1: {'f:metadata': {'f:labels': {'f:team': {}}},
  'f:spec': {'f:template': {'f:env': {'.': {}, 'k:{"name":"A"}': {'.': {}, 'f:name': {}}, 'k:{"name":"B"}': {'.': {}, 'f:name': {}}}}}}}]},
  spec: {replicas: 2, template: {env: [{name: A}, {name: B}]}}`
}

const (
	warnsOfRemoval = "W: was modified outside Terraform\n KEY   set by kubectl-set, not in the manifest:\n     "
)

var reapplied = entryFrom("created (1)", "applied again (2)")

func TestRemovedLabels(t *testing.T) {
	const (
		line     = "KEY: .metadata.labels.team: (added by kubectl-set) -> (removed)"
		overview = "Overview: 1 to run again\nManual edits removed: Deployment web: labels.team"
		warning  = warnsOfRemoval + `.metadata.labels.team: "blue" -> (removed)`
		unsaved  = "was removed, but the saved plan does not say so"
	)
	stories := map[string]story{
		"the saved plan names it":      {details: line, overview: overview},
		"nothing names it":             {finding: unsaved},
		"only a warning names it":      {warnings: warning, finding: unsaved},
		"its object has no entry":      {changes: entryOfKey("A/b", "created (1)", "updated (2)"), warnings: warning, finding: unsaved},
		"the overview lacks it":        {details: line, overview: "Overview: 1 to run again", finding: "but the overview does not"},
		"the overview has another one": {details: line, overview: overview + ", labels.tier", finding: "labels.tier of"},
		"the overview counts the rest": {details: line, overview: overview + " and 2 more; and 3 more"},
		"objects share a line":         {details: line, overview: overview + "; Service web: ports", finding: "of Service web, but changes"},
		"the overview invents an object": {
			details: line, overview: strings.Replace(overview, "web", "api, web", 1), finding: "changes has no new entry",
		},
		"another manager has added it": {details: line, overview: overview, before: editedPods("kubectl-edit"), finding: "its managers were [kubectl-edit]"},
		"it stays":                     {details: line, overview: overview, after: editedPods("kubectl-set"), finding: "that it is removed"},

		"an adoption removes it":       {changes: entryFrom("", "adopted (2)"), warnings: warning, excused: notYetRefreshed},
		"a first patch removes it":     {changes: entryFrom("", "patched (2)"), warnings: warning, excused: notYetRefreshed},
		"a create removes it":          {symbol: "+", warnings: warning, excused: notYetRefreshed},
		"the plan has not refreshed":   {withoutRefresh: true, warnings: warning, excused: editAfterRefresh},
		"it was added after the plan":  {applied: warning, excused: editAfterRefresh},
		"a reader's plan lacks it":     {warnings: "W: could not be checked", applied: warning, finding: unsaved},
		"Helm has set it":              {before: editedPods("helm"), warnings: warning, excused: onlyDryRunKnows},
		"a warning names a stranger's": {before: editedPods("web-console"), warnings: warning, finding: unsaved},
	}
	for name, s := range stories {
		s.changes, s.writes = cmp.Or(s.changes, reapplied), "u"
		s.before = cmp.Or(s.before, editedPods("kubectl-set"))
		s.after = cmp.Or(s.after, "spec: {replicas: 2, template: {env: [{name: A}, {name: B}]}}")
		stories[name] = s
	}
	play(t, "Deployment.apps/shop/web", stories)
}

func TestRemovedVariables(t *testing.T) {
	const (
		first    = "KEY: .spec.template.env[A]: (added by kubectl-set) -> (removed)"
		both     = first + "\nKEY: .spec.template.env[B]: (added by kubectl-set) -> (removed)"
		edits    = "Overview: 1 to run again\nManual edits removed: Deployment web: env[A]"
		overview = edits + "\nRestarts: Deployment web, 2 pods: env[A]"
		warning  = "W: will restart its pods\n KEY   restarts 2 pods"
	)
	restarts := entryFrom("created (1)", "applied again (2); restarts 2 pods")
	secret := strings.NewReplacer("[A]", "[(sensitive)]", "[B]", "[(sensitive)]")
	stories := map[string]story{
		"the saved plan has everything":  {changes: restarts, details: both, overview: overview},
		"their names are secret":         {changes: restarts, details: secret.Replace(both), overview: secret.Replace(overview)},
		"it has one of two items":        {changes: restarts, details: first, overview: overview, finding: `env[name="B"] of kubectl-set was removed`},
		"only a warning has the restart": {changes: reapplied, details: both, overview: edits, warnings: warning, finding: "only a warning says so"},
		"the overview lacks the restart": {changes: restarts, details: both, overview: edits, warnings: warning, finding: "only a warning says so"},
		"a warning has all of it": {
			changes: reapplied, warnings: warnsOfRemoval + ".spec.template.env: [] -> (removed)\n" + warning, finding: "only a warning says so",
		},
		"a kept edit is no removal": {
			changes: restarts, finding: ".env has changed, but the plan does not say so",
			warnings: "W: was modified outside Terraform\n KEY   set by kubectl-set, and kept until its next update:\n     .spec.template.env",
		},
	}
	for name, s := range stories {
		s.before, s.after, s.writes = editedPods("kubectl-set"), "metadata: {labels: {team: blue}}, spec: {replicas: 2, template: {}}", "u"
		stories[name] = s
	}
	play(t, "Deployment.apps/shop/web", stories)
}

func TestARestartThatAdmissionCauses(t *testing.T) {
	play(t, "Deployment.apps/shop/web", map[string]story{
		"only a dry run knows it": {
			changes:  reapplied,
			warnings: "W: will get changes that are not in its manifest\n KEY\nW: will restart its pods\n KEY   restarts 2 pods",
			before:   "spec: {replicas: 2, template: {a: 1}}",
			after:    "spec: {replicas: 2, template: {a: 2}}",
			writes:   "u",
			excused:  onlyDryRunKnows,
		},
	})
}

// Kubernetes deletes this PVC, so the provider does not write it.
func TestSavedData(t *testing.T) {
	const (
		warning = "W: will be deleted with its data\n KEY   of StatefulSet.apps/shop/db"
		unsaved = "only a warning says that PersistentVolumeClaim/shop/data is deleted"
	)
	stories := map[string]story{
		"the overview names it":        {overview: "Overview:\nData deleted: PersistentVolumeClaim data", warnings: warning},
		"the overview counts it":       {overview: "Overview:\nData deleted: Namespace a and 1 more", warnings: warning + "\n Namespace/a"},
		"the overview lacks it":        {overview: "Overview:", warnings: warning, finding: unsaved},
		"there is no overview":         {warnings: warning, finding: unsaved},
		"the overview is not known":    {more: "+ what_changes = (known after apply)", warnings: warning},
		"no warning names it":          {overview: "Overview:\nData deleted: PersistentVolumeClaim data", finding: "but no warning does"},
		"a destroy has only a warning": {symbol: "-", warnings: warning, excused: destroyHasNoValues},
		"so has a replacement":         {symbol: "-/+", warnings: warning, excused: replacementIsNew},
		"only the second plan is sure": {warnings: "W: may be deleted with its data\n KEY\n" + warning},
	}
	for name, s := range stories {
		s.before = exists
		stories[name] = s
	}
	stories["it is new, and purged"] = story{warnings: warning}
	play(t, "PersistentVolumeClaim/shop/data", stories)
}
