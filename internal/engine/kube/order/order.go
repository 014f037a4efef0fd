// Package order decides in which order objects have their turn. It combines the order of their
// kinds with the dependencies between single objects.
package order

import (
	"cmp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/sets"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Node is an object that has to be put in order.
type Node struct {
	ID object.ID
	// Rank is the place of its kind. Objects with a smaller rank have their turn earlier.
	Rank int
	// DependsOn are the objects that this one needs. Those without a node do not count.
	DependsOn []object.ID
	// Defines is the kind that a CRD defines. With only a group, the CRD may define any kind of that group.
	Defines schema.GroupKind
}

// Turn is a place in the order. Objects with the same turn can be handled in parallel. Rank is that of a kind, and Step
// orders the objects within a rank that have to wait for each other.
type Turn struct{ Rank, Step int }

// Compare orders turns.
func (t Turn) Compare(other Turn) int {
	return cmp.Or(cmp.Compare(t.Rank, other.Rank), cmp.Compare(t.Step, other.Step))
}

// Turns returns the turn of each object if the objects are created. An object has its turn together
// with its kind. If it depends on others, its turn is after theirs.
func Turns(nodes []Node) map[object.ID]Turn {
	earliest := earliestTurns(nodes)
	hasNode := func(id object.ID) bool {
		_, exists := earliest[id]
		return exists
	}
	for _, node := range nodes {
		if slices.ContainsFunc(node.DependsOn, hasNode) {
			// Step 0 is for the objects of this rank that depend on nothing. In a step of their own, they are not held
			// up while this one waits for its dependencies.
			earliest[node.ID] = Turn{node.Rank, 1}
		}
	}

	return turnsOf(nodes, earliest, predecessors(nodes))
}

// DeletionTurns returns the turn of each object if the objects are deleted. An object has its turn
// after everything that depends on it.
func DeletionTurns(nodes []Node) map[object.ID]Turn {
	after := map[object.ID][]object.ID{}
	needs := predecessors(nodes)
	for _, node := range nodes {
		for _, other := range needs[node.ID] {
			after[other] = append(after[other], node.ID)
		}
	}
	return turnsOf(nodes, earliestTurns(nodes), after)
}

// earliestTurns returns the turns that objects have because of their kinds.
func earliestTurns(nodes []Node) map[object.ID]Turn {
	turns := make(map[object.ID]Turn, len(nodes))
	for _, node := range nodes {
		turns[node.ID] = Turn{Rank: node.Rank}
	}
	return turns
}

// turnsOf returns the turn of each object: its earliest one, or else the step after the last object that it must
// follow. after lists these objects for each one.
func turnsOf(nodes []Node, earliest map[object.ID]Turn, after map[object.ID][]object.ID) map[object.ID]Turn {
	turns := make(map[object.ID]Turn, len(earliest))
	visiting := map[object.ID]bool{}

	var turnOf func(id object.ID) Turn
	turnOf = func(id object.ID) Turn {
		if turn, known := turns[id]; known {
			return turn
		}

		visiting[id] = true
		turn := earliest[id]
		for _, earlier := range after[id] {
			// Skip an object without a node, and one that would close a cycle. A plan refuses cycles, but stored
			// dependencies can be damaged, and the recursion would then overflow the stack.
			if _, exists := earliest[earlier]; !exists || visiting[earlier] {
				continue
			}
			if first := turnOf(earlier); first.Compare(turn) >= 0 {
				turn = Turn{first.Rank, first.Step + 1}
			}
		}

		delete(visiting, id)
		turns[id] = turn
		return turn
	}

	for _, node := range nodes {
		turnOf(node.ID)
	}
	return turns
}

// Cycle returns a path of dependencies that leads from an object back to itself, or nil if there is
// none.
func Cycle(nodes []Node) []object.ID {
	needs := predecessors(nodes)
	done := map[object.ID]bool{}
	var path []object.ID

	// follow searches depth first. path leads to the current object, and done has those that lead to no cycle.
	var follow func(id object.ID) []object.ID
	follow = func(id object.ID) []object.ID {
		if i := slices.Index(path, id); i >= 0 {
			return append(slices.Clone(path[i:]), id)
		}
		if done[id] {
			return nil
		}

		path = append(path, id)
		for _, next := range needs[id] {
			if cycle := follow(next); cycle != nil {
				return cycle
			}
		}
		path = path[:len(path)-1]
		done[id] = true
		return nil
	}

	for _, node := range nodes {
		if cycle := follow(node.ID); cycle != nil {
			return cycle
		}
	}
	return nil
}

// predecessors returns, for each object, the objects that it needs: those that it depends on, and
// its Namespace, CRD or APIService. It returns nothing if no object depends on another one, because the order
// of the kinds is sufficient then.
func predecessors(nodes []Node) map[object.ID][]object.ID {
	if !slices.ContainsFunc(nodes, func(node Node) bool { return len(node.DependsOn) > 0 }) {
		return nil
	}

	// A cascade root is a Namespace, CRD or APIService. Other objects disappear when it is deleted.
	var cascadeRoots []Node
	for _, node := range nodes {
		kind := node.ID.GroupKind()
		if kind == object.NamespaceKind || kind == crd.Kind || kind == object.APIServiceKind {
			cascadeRoots = append(cascadeRoots, node)
		}
	}

	needs := make(map[object.ID][]object.ID, len(nodes))
	for _, node := range nodes {
		needs[node.ID] = slices.Clone(node.DependsOn)
		for _, cascadeRoot := range cascadeRoots {
			if livesIn(node.ID, cascadeRoot) {
				needs[node.ID] = append(needs[node.ID], cascadeRoot.ID)
			}
		}
	}
	for _, cascadeRoot := range cascadeRoots {
		definesUnknownKind := cascadeRoot.Defines.Group != "" && cascadeRoot.Defines.Kind == ""
		if definesUnknownKind {
			// For example, ignore_fields has masked the spec of a CRD. Its name still tells the group.
			addPossibleInstances(needs, nodes, cascadeRoot)
		}
	}
	return needs
}

// addPossibleInstances lets the objects of a group need a CRD whose kind is unknown. It leaves out the objects that
// the CRD itself needs: these cannot be its instances, and would close a cycle.
func addPossibleInstances(needs map[object.ID][]object.ID, nodes []Node, cascadeRoot Node) {
	// Collect what the CRD needs, directly or through other objects.
	neededByCRD := sets.New(cascadeRoot.ID)
	for queue := []object.ID{cascadeRoot.ID}; len(queue) > 0; queue = queue[1:] {
		for _, id := range needs[queue[0]] {
			if !neededByCRD.Has(id) {
				neededByCRD.Insert(id)
				queue = append(queue, id)
			}
		}
	}

	for _, node := range nodes {
		if node.ID.Group == cascadeRoot.Defines.Group && !neededByCRD.Has(node.ID) {
			needs[node.ID] = append(needs[node.ID], cascadeRoot.ID)
		}
	}
}

// livesIn reports whether an object cannot exist without a cascade root: its Namespace, the CRD
// of its type, or the APIService of its group.
func livesIn(id object.ID, cascadeRoot Node) bool {
	switch cascadeRoot.ID.GroupKind() {
	case object.NamespaceKind:
		return id.Namespace == cascadeRoot.ID.Name
	case object.APIServiceKind:
		_, group, _ := strings.Cut(cascadeRoot.ID.Name, ".") // The name of an APIService is VERSION.GROUP.
		return id.Group == group
	}
	return id.GroupKind() == cascadeRoot.Defines
}
