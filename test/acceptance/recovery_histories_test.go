package acceptance

import (
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// Whatever has happened to a component, the next command does no harm, and the advice of the messages leads back to a
// running component. The long run covers all pairs. COMPONENT_TEST_SEED plays one history again.
//
// The other files that begin with recovery_histories have the plots, the chart, the steps, the user's runs and
// reactions, and the checks.
func TestAccMishapsDoNoHarmInRandomHistories(t *testing.T) {
	acceptance(t)
	seeds := []uint64{
		// The replacement finds the password only in the record.
		plot{healthy, killedUpdate, deletedObject, replaceCommand, true}.seed(10),
		// One resource would delete what the other one resumes.
		plot{failedCreate, bareRename, noMishap, changeCommand, false}.seed(12),
		// The CA outlives its certificate, and Helm's Secrets the record.
		plot{failedTakeover, deletedRecord, deletedObject, applyCommand, true}.seed(3),
		// Neither state nor record lists the objects.
		plot{interruptedCreate, suspendedMishap, deletedRecord, destroyCommand, false}.seed(21),
	}
	if testneed.IsLong() {
		seeds = append(seeds, seedsOfAllPairs()...)
	}

	var played, failed atomic.Int32
	t.Cleanup(func() { t.Logf("%d histories, of which %d have failed", played.Load(), failed.Load()) })
	for _, seed := range testneed.Seeds(0, seeds...) {
		drawn, details := drawMishaps(seed)
		t.Run(fmt.Sprintf("%d,%s", seed, drawn), func(t *testing.T) {
			t.Cleanup(func() {
				played.Add(1)
				if t.Failed() {
					failed.Add(1)
				}
			})
			newMishapHistory(t, drawn, details).play()
		})
	}
}

// mishapHistory is a story in which a user runs into trouble with the component web, on which the component client
// depends.
type mishapHistory struct {
	*story
	plot    plot
	details plotDetails
	config  mishapConfig
	proxy   *killer
	// commands counts the commands of the CLI.
	commands int
	// appliedVersion is that of the last successful apply.
	appliedVersion int
	volume         volumeData
}

func newMishapHistory(t *testing.T, drawn plot, details plotDetails) *mishapHistory {
	h := &mishapHistory{story: newStory(t, "mishap"), plot: drawn, details: details}
	h.Logf("%+v", details)

	separateMachines := h.dir
	h.proxy = h.throughKiller()
	if !details.oneMachine {
		h.dir = separateMachines
	}

	h.config = mishapConfig{address: firstAddress, version: 1}
	h.setUp()
	return h
}

// play ends each history with a repair, a destroy, and the destroy of the Namespace.
func (h *mishapHistory) play() {
	h.begin()
	h.suffer(h.plot.first)
	h.suffer(h.plot.second)
	h.runCommand()

	h.settle()
	h.destroyAll()

	var markedToKeep []string
	if h.details.keepsLogin {
		markedToKeep = append(markedToKeep, mishapLogin)
	}
	h.destroyNamespace(markedToKeep...)
}
