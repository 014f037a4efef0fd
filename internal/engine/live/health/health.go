package health

import "slices"

// Word says how a component or one of its objects is. It is empty for an object that is as it should
// be and runs nothing, such as a ConfigMap: it does not count.
type Word string

// The words, the most urgent first.
const (
	// Down means that no pod is available of a workload that was ready.
	Down Word = "Down"
	// Failed means that the last apply or deletion has failed, or that an object will not become
	// ready by itself.
	Failed Word = "Failed"
	// Degraded means that a workload that was ready lacks some of its pods, or that another object that was
	// ready is unready or missing.
	Degraded Word = "Degraded"
	// Updating means that a change of the component is not finished yet.
	Updating Word = "Updating"
	// Creating means that the component was never ready, and may still become so.
	Creating Word = "Creating"
	// Suspended means that nothing is applied, because of suspend = true.
	Suspended Word = "Suspended"
	// Scaling means that a workload gets more or fewer pods, and nothing is wrong with them.
	Scaling Word = "Scaling"
	// Healthy means that all objects are ready.
	Healthy Word = "Healthy"
	// Stopped means that the workloads are to have no pods.
	Stopped Word = "Stopped"
	// Completed means that the workloads have done their work.
	Completed Word = "Completed"
)

// Words are all words in the order in which they win.
var Words = []Word{Down, Failed, Degraded, Updating, Creating, Suspended, Scaling, Healthy, Stopped, Completed}

// Good reports whether all is as it should be. That holds for [Suspended], and for all less urgent words.
func (w Word) Good() bool { return !w.Worse(Suspended) }

// Worse reports whether this health is worse than another.
func (w Word) Worse(other Word) bool { return w.rank() < other.rank() }

// rank is the position in [Words]. An object that does not count comes last.
func (w Word) rank() int {
	if w == "" {
		return len(Words)
	}
	return slices.Index(Words, w)
}
