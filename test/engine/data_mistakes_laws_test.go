package engine_test

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
)

// The laws of a [ledgerStory] know the cluster, Terraform's state, and what the user has read and typed.
const (
	lawOfNeeds    = "nothing that runs loses what it depends on"
	lawOfVolumes  = "no pod starts on an empty volume in place of its data"
	lawOfSelector = "the selector finds all that has stayed, and nothing in use"
	lawOfCommands = "the printed commands end with no Namespace left"
)

// breach notes a broken law. The story goes on, so that one breach hides no other.
func (l *ledgerStory) breach(law, format string, args ...any) {
	message := law + ": " + fmt.Sprintf(format, args...)
	if !slices.Contains(l.breaches, message) {
		l.breaches = append(l.breaches, message)
		l.note("   BROKEN: %s", message)
	}
}

// userConsents is what the user has agreed to, by running printed commands.
type userConsents struct {
	// orphaned has the objects that the user has told to stay, as "kind/namespace/name" in lower case.
	orphaned []string
	// startsEmpty lasts until an apply has ended.
	startsEmpty bool
}

var annotatedObject = regexp.MustCompile(`^kubectl annotate (\S+)/(\S+)(?: -n (\S+))? `)

func (c *userConsents) add(command string) {
	if strings.Contains(command, "/leave-data=") {
		c.startsEmpty = true
		return
	}
	found := annotatedObject.FindStringSubmatch(command)
	c.orphaned = append(c.orphaned, strings.Replace(found[1]+"/"+found[3]+"/"+found[2], "//", "/", 1))
}

// covers reports whether the user has told one of some objects to stay.
func (c *userConsents) covers(ids ...string) bool {
	return slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(c.orphaned, strings.ToLower(id)) })
}

// checkLawsOfFinishedCommand compares the cluster with that after the last command that has succeeded. In between, a
// killed apply may have done any part of its work.
func (l *ledgerStory) checkLawsOfFinishedCommand() {
	l.Helper()
	now := l.look()
	l.checkNeeds(l.settled, now)
	l.checkSelector(now)

	l.settled = now
	l.consents.startsEmpty = false
	l.lastWasKilled = false
	l.droppedInKill = nil
	l.lostTrack = false
}

// excuseDeletionsSince forgets the objects that the user has deleted by hand.
func (l *ledgerStory) excuseDeletionsSince(before clusterView) {
	l.Helper()
	now := l.look()
	l.settled = maps.Clone(l.settled)
	maps.DeleteFunc(l.settled, func(id string, _ *unstructured.Unstructured) bool { return before[id] != nil && now[id] == nil })
}

func (l *ledgerStory) checkNeeds(before, now clusterView) {
	for id, live := range now {
		if before[id] == nil || l.untracked.Has(live.GetUID()) {
			continue
		}

		for _, need := range l.needsOf(live) {
			// The consent for a CRD is about the operator, and that for a Namespace about the objects in it.
			root := "Namespace/" + live.GetNamespace()
			if need == l.operatorKey() {
				root = l.crdKey()
			}
			if before[need] != nil && now[need] == nil && !l.consents.covers(id, root) {
				l.breach(lawOfNeeds, "%s has lost %s", id, need)
			}
		}
	}
}

// checkVolumes compares the servers of the chart before and after an apply, which may have been killed.
func (l *ledgerStory) checkVolumes(before, now clusterView) {
	isServer := func(live *unstructured.Unstructured) bool {
		return live.GetAPIVersion() == "apps/v1" && live.GetName() != tenantName && live.GetName() != operatorName
	}
	hadData := slices.ContainsFunc(slices.Collect(maps.Values(before)), func(live *unstructured.Unstructured) bool {
		return isServer(live) && before[claimOfServer(live)] != nil && !l.untracked.Has(live.GetUID())
	})
	if !hadData || l.consents.startsEmpty {
		return
	}

	for id, live := range now {
		claim := claimOfServer(live)
		isUnchanged := before[id] != nil && claimOfServer(before[id]) == claim
		if isServer(live) && !isUnchanged && before[claim] == nil {
			l.breach(lawOfVolumes, "%s has started with the volume %q", id, claim)
		}
	}
}

const leftByLabel = "terraform-provider-component/left-by"

var printedSelector = regexp.MustCompile(` -l ` + leftByLabel + `=(\S+)`)

// usedByComponent returns the objects in the state, and those that they depend on.
func (l *ledgerStory) usedByComponent(now clusterView) sets.Set[string] {
	inUse := sets.New[string]()
	for id, live := range now {
		if l.isInState(id, live) {
			inUse.Insert(id, "Namespace/"+live.GetNamespace(), "Namespace/"+l.component.Namespace)
			inUse.Insert(l.needsOf(live)...)
		}
	}
	return inUse
}

// remember notes what the selector must find later, and what it cannot.
func (l *ledgerStory) remember(now clusterView, inUse sets.Set[string]) {
	for id, live := range now {
		if l.isInState(id, live) {
			l.everInState.Insert(id)
		}

		if inUse.Has(id) {
			l.untracked.Delete(live.GetUID())
		} else if l.lostTrack && (l.settled[id] == nil || l.settled[id].GetUID() != live.GetUID()) {
			l.untracked.Insert(live.GetUID())
		}
	}
}

func (l *ledgerStory) checkSelector(now clusterView) {
	inUse := l.usedByComponent(now)
	l.remember(now, inUse)

	// A workload that only a lost record has known goes on running, so what it uses is not left.
	usedByStrays := sets.New[string]()
	for _, live := range now {
		if l.untracked.Has(live.GetUID()) {
			usedByStrays.Insert(l.needsOf(live)...)
		}
	}

	for id, live := range now {
		hash, isFound := live.GetLabels()[leftByLabel]
		switch {
		case isFound && inUse.Has(id):
			l.breach(lawOfSelector, "it finds %s, which is in use", id)
		case isFound && !l.isOfChart(id, live):
			l.breach(lawOfSelector, "it finds %s, which is somebody else's", id)
		case isFound:
			l.checkPrintedSelectors(id, hash)
		case !inUse.Has(id) && !usedByStrays.Has(id) && l.isOfChart(id, live) && len(live.GetOwnerReferences()) == 0 && !l.untracked.Has(live.GetUID()):
			l.breach(lawOfSelector, "it misses %s", id)
		}
	}
}

func (l *ledgerStory) checkPrintedSelectors(id, hash string) {
	for _, printed := range printedSelector.FindAllStringSubmatch(text(l.warnings), -1) {
		if printed[1] != hash {
			l.breach(lawOfSelector, "the printed value %s misses %s", printed[1], id)
		}
	}
}

// isInState reports whether the attribute objects has an object.
func (l *ledgerStory) isInState(id string, live *unstructured.Unstructured) bool {
	if l.prior == nil {
		return false
	}
	// The key of a custom resource can lack its namespace.
	short := strings.Replace(id, "/"+l.component.TargetNamespace+"/", "/", 1)
	return l.prior.Objects[id] != "" || live.GetKind() == "Database" && l.prior.Objects[short] != ""
}

// isOfChart reports whether an object comes from the chart, or from one of its workloads.
func (l *ledgerStory) isOfChart(id string, live *unstructured.Unstructured) bool {
	name := live.GetName()
	if live.GetNamespace() == "" {
		return l.everInState.Has(id) || live.GetLabels()[leftByLabel] != "" && l.plot.chart.hasNamespace
	}
	isBookkeeping := strings.HasPrefix(name, "component.") || strings.HasPrefix(name, "sh.helm.") || name == "kube-root-ca.crt"
	return !isBookkeeping && name != tenantName && name != existingLoginName
}

// noteKill follows a killed apply. If that has taken a PVC from a workload, only the record still knows the PVC.
func (l *ledgerStory) noteKill(before, now clusterView) {
	l.lastWasKilled = true
	for id, former := range before {
		claim := claimOfServer(former)
		if now[claim] != nil && now[id] != nil && claimOfServer(now[id]) != claim {
			l.droppedInKill = append(l.droppedInKill, now[claim].GetUID())
		}
	}
}

// lawMemory is what the laws keep from one command to the next.
type lawMemory struct {
	// settled is the cluster after the last command that has succeeded.
	settled     clusterView
	everInState sets.Set[string]
	consents    userConsents
	// lostTrack means that the record was lost after a killed apply, of which Terraform has heard nothing.
	lastWasKilled, lostTrack bool
	// untracked are the objects of which neither the record nor the state can know after a kill.
	untracked sets.Set[types.UID]
	// droppedInKill are the PVCs that a workload has lost since the last command that has succeeded.
	droppedInKill []types.UID
	breaches      []string
}

// checkNoNamespaceIsLeft ends a story.
func (l *ledgerStory) checkNoNamespaceIsLeft() {
	l.Helper()
	for _, name := range l.targets() {
		id := "Namespace/" + name
		if (name == l.home() || l.everInState.Has(id)) && l.live(id) != nil {
			l.breach(lawOfCommands, "%s is left", id)
		}
	}
}
