package judge

import (
	"maps"
	"slices"
	"strconv"
	"strings"
)

// outcome is what an apply does to an object.
type outcome string

const (
	created outcome = "created"
	adopted outcome = "adopted"
	written outcome = "updated or run again"
	deleted outcome = "deleted"
	left    outcome = "left in the cluster"
	// uncounted stands for all other counts, and for none.
	uncounted outcome = ""
)

// readCounts reads a line such as "Overview: 2 to create, 1 to update".
func readCounts(heading string) map[outcome]int {
	counts := map[outcome]int{}
	for _, found := range countOfHeading.FindAllStringSubmatch(heading, -1) {
		n, _ := strconv.Atoi(found[1]) // The pattern only matches digits.
		counts[countedOutcomes[found[2]]] += n
	}
	return counts
}

// checkCounts compares the first line of the overview with what has happened to the objects of a component.
func (t *trial) checkCounts(c *component) {
	if c.overview == nil || c.unknown {
		return
	}
	exception := noException
	if c.isDeleted() {
		exception = replacementIsNew
	}
	least, most := map[outcome]int{}, map[outcome]int{}
	for _, id := range t.objectsOf(c) {
		object, _ := t.read(id)
		possible := t.outcomesOf(c, id, object)
		for _, o := range possible {
			most[o]++
		}
		if len(possible) == 1 {
			least[possible[0]]++
		}
	}
	for _, o := range slices.Compact(slices.Sorted(maps.Values(countedOutcomes))) {
		if said := c.overview.counts[o]; said < least[o] || said > most[o] {
			t.report(exception, "the overview counts %d objects as %s, but there are %d", said, o, min(max(said, least[o]), most[o]))
		}
	}
}

// objectsOf returns the objects that the plan of a component lists, and those of its objects that the provider has written.
func (t *trial) objectsOf(c *component) (ids []ID) {
	for _, e := range c.entries {
		if !slices.ContainsFunc(ids, e.id.is) {
			ids = append(ids, e.id)
		}
	}
	for _, id := range t.cluster.Writes().objects() {
		if object, _ := t.read(id); !c.lists(id) && c.owns(object) {
			ids = append(ids, id)
		}
	}
	return ids
}

// outcomesOf returns each way in which the overview may count an object. The cluster does not tell a new hook from one
// that runs again, so an entry decides, if there is one. [trial.checkEntries] compares it with the cluster.
func (t *trial) outcomesOf(c *component, id ID, object States) []outcome {
	switch entry := c.entryOf(id); {
	case entry == unknownValue:
		return []outcome{created, adopted, written}
	case entryCreates.MatchString(entry):
		return []outcome{created}
	case entryAdopts.MatchString(entry):
		return []outcome{adopted}
	case entryVerb.FindString(entry) == keptAbsent:
		return t.outcomesOfUnwanted(c, id)
	case entryRecreates.MatchString(entry) && wasLeftBehind(object):
		return []outcome{created, written} // It replaces a hook that Helm or a former component has left behind.
	case entryWrites.MatchString(entry):
		return []outcome{written}
	}
	return t.outcomesInCluster(c, id, object)
}

// outcomesOfUnwanted is for an object that must be absent. A plan can only count it if a refresh has looked for it.
func (t *trial) outcomesOfUnwanted(c *component, id ID) []outcome {
	wasRefreshed := slices.ContainsFunc(c.entries, func(e entry) bool { return e.id.is(id) && e.before != "" })
	if wasRefreshed && t.cluster.Writes().on(id).have(Deletes) {
		return []outcome{deleted}
	}
	return []outcome{deleted, uncounted}
}

// wasLeftBehind reports whether an object has existed without an owner. A replaced component notes that it has left it.
func wasLeftBehind(object States) bool {
	owner := mark(object.Before, ownerMark)
	return object.Before != nil && (owner == "" || strings.HasPrefix(owner, "released by "))
}

// outcomesInCluster is for an object that leaves its component, or only gets new version labels.
func (t *trial) outcomesInCluster(c *component, id ID, object States) []outcome {
	writes, leaves := t.cluster.Writes().on(id), c.lists(id) && c.entryOf(id) == ""
	switch {
	case writes.have(Deletes) && leaves:
		return []outcome{deleted}
	case writes.have(Deletes):
		return []outcome{deleted, uncounted} // A warning names it, or it has an exception.
	case slices.ContainsFunc(c.details.staying, id.is):
		return []outcome{left}
	case leaves:
		return []outcome{deleted, uncounted} // It was gone already, or has an exception.
	case isRelabelled(object):
		return []outcome{written}
	}
	return nil
}

func isRelabelled(object States) bool {
	return object.survives() && slices.ContainsFunc(changedFields("", object.Before.Object, object.After.Object), versionLabel.MatchString)
}

// checkEntries checks that the objects which a plan creates are new, and that those which it adopts are not.
func (t *trial) checkEntries(c *component) {
	for _, e := range c.entries {
		creates, adopts := entryCreates.MatchString(e.after) && !entryOfOthers.MatchString(e.after), entryAdopts.MatchString(e.after)
		if !creates && !adopts {
			continue
		}
		switch object, ok := t.read(e.id); {
		case !ok:
		case adopts && object.Before == nil:
			t.report(noException, "the plan adopts %s, but it has not existed", e.id)
		case creates && object.survives() && !c.isOwner(mark(object.Before, ownerMark)):
			t.report(noException, "the plan creates %s, but it has existed", e.id)
		}
	}
}
