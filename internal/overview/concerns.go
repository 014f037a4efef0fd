package overview

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// Risk ranks what a reviewer of many components has to look at. The lowest value comes first.
type Risk int

// The risks of a change.
const (
	RiskData Risk = iota
	// RiskComponent is the deletion or replacement of a whole component.
	RiskComponent
	RiskDeletion
	RiskUnserved
	RiskDowntime
	// RiskRecreation is a recreation that only a policy makes possible.
	RiskRecreation
	RiskRights
	RiskExposure
	RiskWarning
	RiskOldImage
	RiskUnknown
	RiskNone
)

// Concern is one thing about a change that needs a look, in a few words.
type Concern struct {
	Risk Risk
	Text string
}

// Concerns returns what most needs a look, the riskiest first. It prints no more values than [Of] does. A change
// without any risk is described by its first changed object.
func (c Change) Concerns(generated Generated) []Concern {
	all := partsOf(c)
	var concerns []Concern
	add := func(risk Risk, prefix string, texts []string) {
		if len(texts) > 0 {
			concerns = append(concerns, Concern{risk, prefix + phrase.FirstOf(texts, 1)})
		}
	}
	data := slices.DeleteFunc(slices.Clone(c.Deleted), func(key string) bool { return !holdsData(key) })
	add(RiskData, "deletes the data of ", c.names(data))
	withoutData := slices.DeleteFunc(slices.Concat(c.deletedByClass()...), holdsData)
	add(RiskDeletion, "deletes ", c.names(withoutData))
	add(RiskDeletion, "recreates ", c.names(c.recreated(Recreated)))
	if versions := all.types.unserved.keys; len(versions) > 0 {
		text := strings.Join(versions, ", ") + phrase.Plural(len(versions), " is", " are") + " no longer served"
		concerns = append(concerns, Concern{RiskUnserved, text})
	}
	add(RiskRights, "new rights: ", c.newRights(all.permissions))
	add(RiskExposure, "exposes ", all.exposures.opened)
	add(RiskOldImage, "pods keep the old image: ", c.names(all.images.withOldPods))
	for _, image := range generated.images {
		all.images.changes.add(imageChange{image: image}, "")
	}
	if generated.described && len(all.unknown) > 0 {
		// The row keeps its rank, because only the overview tells of rights and access that these objects add.
		add(RiskUnknown, "", c.harmless(all))
		add(RiskUnknown, "generated values in ", c.names(all.unknown))
	} else {
		add(RiskUnknown, "known after apply: ", c.names(all.unknown))
	}
	if len(concerns) == 0 {
		add(RiskNone, "", c.harmless(all))
	}
	// These are added last, so that the row of a database still has its new image.
	concerns = append(concerns, c.downtimeConcerns()...)
	add(RiskRecreation, "may recreate ", c.names(c.riskyToRecreate()))
	slices.SortStableFunc(concerns, func(a, b Concern) int { return cmp.Compare(a.Risk, b.Risk) })
	return concerns
}

// holdsData reports whether Kubernetes deletes data together with an object.
func holdsData(key string) bool {
	kinds := []string{"PersistentVolumeClaim", "PersistentVolume", "Namespace"}
	return isCRD(key) || slices.Contains(kinds, groupKindOf(key))
}

// recreated returns the objects with a verb. A hook that only runs again does not count.
func (c Change) recreated(verb Verb) []string {
	var keys []string
	for key, entry := range c.Entries {
		if ParseEntry(entry).Verb == verb && !c.OnlyRunsAgain(key) {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// riskyToRecreate returns the objects with the policy recreate-if-immutable whose recreation would matter. A Service can
// lose its address, and a Job runs again. For workloads, the line about downtime tells.
func (c Change) riskyToRecreate() []string {
	return slices.DeleteFunc(c.recreated(UpdatedOrRecreated), func(key string) bool {
		return !slices.Contains([]string{"Service", "Job.batch"}, groupKindOf(key))
	})
}

// OnlyRunsAgain reports whether an object is a hook that is recreated for each run, without any harm. Some charts
// start their database as a hook, and to recreate that is an outage.
func (c Change) OnlyRunsAgain(key string) bool {
	keepsRunning := idOf(key).group == "apps"
	return !keepsRunning && slices.ContainsFunc(c.Hooks, func(hook Hook) bool { return hook.Key == key })
}

// newRights returns the most powerful grant that a role or a binding gains.
func (c Change) newRights(all []Permissions) []string {
	byRank := func(a, b Permissions) int { return cmp.Compare(a.rank(), b.rank()) }
	for _, p := range slices.SortedStableFunc(slices.Values(all), byRank) {
		switch {
		case len(p.gained) > 0:
			return []string{p.gained[0].text}
		case p.hidden != "" && c.After[p.key] != "":
			return []string{"possibly in " + c.name(p.key)}
		}
	}
	return nil
}

// harmless describes the objects of a change without any risk. An image with another major version comes first.
func (c Change) harmless(all parts) []string {
	var major, others []string
	for _, change := range all.images.changes.keys {
		switch {
		case slices.Contains(major, change.image), slices.Contains(others, change.image):
			// Workloads with different numbers of pods get the same image.
		case change.isMajor():
			major = append(major, change.image)
		default:
			others = append(others, change.image)
		}
	}
	texts := slices.Concat(major, others, singleLines(all.restarts))
	for _, o := range all.changed {
		texts = append(texts, alikeObjects{o}.line(c).String())
	}
	return texts
}
