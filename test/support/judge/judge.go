// Package judge checks that a successful apply has done what its plan has said, and nothing else:
//
//   - Each object that the provider has deleted or recreated is named, and each one shown as deleted is gone.
//   - Each bound PVC, volume, Namespace and CRD that the provider has deleted is in a warning about data.
//   - Each object that the provider has created for a component of the plan is named.
//   - Each changed pod template was announced as a restart, and each certain restart has happened to that many pods.
//   - Each workload whose env, envFrom or subPath has got another value has restarted since, or is named for that.
//   - Each hook that has run was announced, and each announced hook has run.
//   - Each unmasked field of "details" had its old value and has its new one, or a warning says otherwise.
//   - Each field outside metadata and status that the provider has changed is in "details" or in a warning.
//   - The counts, images and values of the overview are true, and it lacks no new image of a workload.
//   - The pods have gained the privileges that the overview names, and it omits none whose value the plan may print.
//   - Each certain downtime fits the live workload, and no restart of a known number of pods omits its downtime.
//   - Even without its warnings, the plan names the removed fields, the restarts and the deleted data.
//   - Each manual edit that the plan removes had the manager that it names, and is gone.
//   - The printed plan names each object that is created, deleted, recreated or restarted.
//
// [BrokenLaws] checks what no plan can allow, and also applies to a failed run: that data and generated passwords
// stay, and that values change only in objects which the saved plan names.
//
// It knows only what Terraform has printed, the entries of "changes" in the saved plan, the audit log, and what the
// API server says about live objects.
//
// It shares no code with the provider. All words that it expects are in wording.go, and all exceptions in exceptions.go.
package judge

import (
	"fmt"
	"slices"
)

// Output is what Terraform has printed. With -auto-approve, Plan has everything, and Apply is empty.
type Output struct {
	Plan, Apply string
	// Saved is what "terraform show -json" prints of the plan. It is needed only if [NeedsSaved] holds.
	Saved string
	// WithoutFields means that the configuration has plan_details = "overview".
	WithoutFields bool
}

// Verdict is the result for one or more applies.
type Verdict struct {
	// Findings has a sentence for each thing that has happened otherwise than the plan has said.
	Findings []string
	// Components counts those that the plan changes.
	Components int
	// Deletions, Restarts, Hooks and Fields count the comparisons.
	Deletions, Restarts, Hooks, Fields int
	// Excused has an entry for each difference that an exception allows.
	Excused []Exception
}

// Add enters another verdict.
func (v *Verdict) Add(other Verdict) {
	v.Findings, v.Excused = append(v.Findings, other.Findings...), append(v.Excused, other.Excused...)
	v.Components += other.Components
	v.Deletions += other.Deletions
	v.Restarts += other.Restarts
	v.Hooks += other.Hooks
	v.Fields += other.Fields
}

// Judge compares the output of a successful apply or destroy with what has happened in its clusters.
func Judge(output Output, clusters ...Cluster) Verdict {
	p := readPlan(output)
	if len(p.unsaved) > 0 {
		return Verdict{Findings: []string{fmt.Sprintf("the entries of %s are hidden, and no saved plan has them", p.unsaved)}}
	}

	all := Verdict{Components: len(p.components)}
	for _, cluster := range clusters {
		t := &trial{plan: p, cluster: cluster}
		t.checkDeletionsAreNamed()
		t.checkCreatesAreNamed()
		t.checkRestartsAreAnnounced()
		t.checkSettingsReachPods()
		t.checkHooksAreAnnounced()
		t.checkChangesAreShown()
		all.Add(t.Verdict)
	}
	for _, c := range p.components {
		// A plan does not say which server a component uses. So its claims must hold in one of the possible ones.
		var verdicts []Verdict
		for _, cluster := range c.possibleClusters(clusters) {
			t := &trial{plan: p, cluster: cluster}
			t.checkDeletedAreGone(c)
			t.checkHooksHaveRun(c)
			t.checkFields(c)
			t.checkRestartsHappen(c)
			t.checkEntries(c)
			t.checkCounts(c)
			t.checkOverview(c)
			t.checkRemovalsAreSaved(c)
			t.checkDataIsSaved(c)
			t.checkPrintedPlan(c)
			verdicts = append(verdicts, t.Verdict)
		}
		all.Add(slices.MinFunc(verdicts, func(a, b Verdict) int { return len(a.Findings) - len(b.Findings) }))
	}
	return all
}

// possibleClusters returns the clusters in which the provider has written the record of a component, or else all.
func (c *component) possibleClusters(all []Cluster) []Cluster {
	recorded := slices.DeleteFunc(slices.Clone(all), func(cluster Cluster) bool {
		return !slices.ContainsFunc(c.names, func(name string) bool { return len(cluster.Writes().on(recordOf(name))) > 0 })
	})
	if len(recorded) == 0 {
		return all
	}
	return recorded
}

// trial compares a plan with one cluster.
type trial struct {
	*plan
	cluster Cluster
	Verdict
}

// read returns the states of an object. An object that cannot be read is a finding.
func (t *trial) read(id ID) (object States, ok bool) {
	object, err := t.cluster.Read(id)
	if err != nil {
		t.Findings = append(t.Findings, fmt.Sprintf("%s cannot be read: %v", id, err))
	}
	return object, err == nil
}

// report enters a finding, unless there is an exception for it.
func (t *trial) report(exception Exception, format string, args ...any) {
	if exception != noException {
		t.Excused = append(t.Excused, exception)
		return
	}
	t.Findings = append(t.Findings, fmt.Sprintf(format, args...))
}

// whyEdited returns the exception for an object that somebody else has written during the apply.
func (t *trial) whyEdited(id ID) Exception {
	if t.cluster.Writes().editedByOthers(id) {
		return editDuringApply
	}
	return noException
}
