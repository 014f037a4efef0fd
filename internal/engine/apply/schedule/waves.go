package schedule

import (
	"cmp"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/crd"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/order"
)

// The stages of a wave. Each one is written after the one before.
const (
	// stageRegular has the workloads, and all other objects that are in no later stage.
	stageRegular = iota
	// stageAPIServices follows the workloads that serve these APIs.
	stageAPIServices
	// stageLate has the objects of [ComesLate], whose kinds may need those workloads and APIs.
	stageLate
)

func stageOf(gk schema.GroupKind, late bool) int {
	switch {
	case late:
		return stageLate
	case gk == object.APIServiceKind:
		return stageAPIServices
	default:
		return stageRegular
	}
}

// Wave contains the objects of one apply-order.
type Wave struct {
	Order  int
	Stages []Stage
}

// Stage contains the objects of one stage, in batches. The objects of a batch are applied in parallel.
type Stage [][]*decide.Change

// changes returns the objects of a wave in their order.
func (w Wave) changes() []*decide.Change { return slices.Concat(slices.Concat(w.Stages...)...) }

// Waves groups changes by apply-order. Inside a wave, the order of the kinds applies, and objects
// come after those that they depend on.
func Waves(changes []*decide.Change) []Wave {
	byOrder := map[int][]*decide.Change{}
	for _, change := range changes {
		order := change.Want.Policies.ApplyOrder
		byOrder[order] = append(byOrder[order], change)
	}

	var waves []Wave
	for _, number := range slices.Sorted(maps.Keys(byOrder)) {
		waves = append(waves, Wave{Order: number, Stages: stagesOf(byOrder[number])})
	}
	return waves
}

// stagesOf sorts the objects of one wave into stages and batches.
func stagesOf(changes []*decide.Change) []Stage {
	turns := order.Turns(nodesOf(changes))
	slices.SortFunc(changes, func(a, b *decide.Change) int {
		return cmp.Or(turns[a.ID].Compare(turns[b.ID]), a.ID.Compare(b.ID))
	})

	// A new stage begins when the rank enters the range of another stage, and a new batch with each turn.
	var stages []Stage
	var last order.Turn
	for i, change := range changes {
		turn := turns[change.ID]
		if i == 0 || turn.Rank/ranksPerStage != last.Rank/ranksPerStage {
			stages = append(stages, nil)
		}

		stage := &stages[len(stages)-1]
		if len(*stage) == 0 || turn != last {
			*stage = append(*stage, nil)
		}

		batch := &(*stage)[len(*stage)-1]
		*batch = append(*batch, change)
		last = turn
	}
	return stages
}

// ranksPerStage separates the ranks of the stages. It must exceed [order.RankLast].
const ranksPerStage = 10

// nodesOf returns the objects of one wave with the ranks of their kinds. Objects of somebody else
// have the last rank, because other objects of the wave may cause their creation. If an object
// depends on them, they have the first rank.
func nodesOf(changes []*decide.Change) []order.Node {
	needed := dependenciesOf(changes)
	nodes := make([]order.Node, len(changes))
	for i, change := range changes {
		kind := change.ID.GroupKind()
		rank := stageOf(kind, ComesLate(change))*ranksPerStage + order.RankOf(kind)
		switch {
		case change.IsAwaited() && needed[change.ID]:
			rank = 0
		case change.IsAwaited():
			rank = stageLate*ranksPerStage + order.RankLast
		}
		nodes[i] = order.Node{
			ID:        change.ID,
			Rank:      rank,
			DependsOn: change.Policies.DependsOn,
			Defines:   crd.KindInManifest(change.Object, change.Live),
		}
	}
	return nodes
}

// ComesLate reports whether an object is written after the workloads of its wave, because its type may need them.
// That holds for a custom resource whose type the component itself provides. It also holds for an object that the
// plan could not read, as when its conversion webhook was down.
func ComesLate(change *decide.Change) bool { return change.Managed || change.IsUnreadable() }

// IsWebhook reports whether an object is the configuration of admission webhooks, which can refuse the writes of
// others. Only these kinds have the last rank.
func IsWebhook(id object.ID) bool { return order.RankOf(id.GroupKind()) == order.RankLast }

// dependenciesOf returns the objects that some changes depend on.
func dependenciesOf(changes []*decide.Change) map[object.ID]bool {
	needed := map[object.ID]bool{}
	for _, change := range changes {
		for _, id := range change.Policies.DependsOn {
			needed[id] = true
		}
	}
	return needed
}
