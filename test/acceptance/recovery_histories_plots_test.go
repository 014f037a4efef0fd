package acceptance

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"testing"
)

type beginning string

const (
	healthy           beginning = "healthy"
	failedCreate      beginning = "failed-create"
	killedCreate      beginning = "killed-create"
	interruptedCreate beginning = "interrupted-create"
	finishedTakeover  beginning = "takeover"
	failedTakeover    beginning = "failed-takeover"
	// cutTakeover is killed or interrupted.
	cutTakeover beginning = "cut-takeover"
)

type mishap string

const (
	noMishap         mishap = "none"
	failedUpdate     mishap = "failed-update"
	killedUpdate     mishap = "killed-update"
	failedDestroy    mishap = "failed-destroy"
	olderState       mishap = "older-state"
	suspendedMishap  mishap = "suspend"
	stoppedMishap    mishap = "stopped"
	deletedRecord    mishap = "deleted-record"
	deletedNamespace mishap = "deleted-namespace"
	deletedObject    mishap = "deleted-object"
	lostState        mishap = "lost-state"
	bareRename       mishap = "rename"
	movedRename      mishap = "rename-with-moved"
)

type userCommand string

const (
	applyCommand   userCommand = "apply"
	changeCommand  userCommand = "change"
	replaceCommand userCommand = "replace"
	importCommand  userCommand = "import"
	destroyCommand userCommand = "destroy"
)

var (
	beginnings = []beginning{
		healthy, failedCreate, killedCreate, interruptedCreate, finishedTakeover, failedTakeover, cutTakeover,
	}
	mishapsWithRun = []mishap{failedUpdate, killedUpdate, failedDestroy, olderState, suspendedMishap, stoppedMishap}
	// mishapsWithoutRun do not call the provider, so the order of two of them makes no difference.
	mishapsWithoutRun = []mishap{deletedRecord, deletedNamespace, deletedObject, lostState, bareRename, movedRename}
	userCommands      = []userCommand{applyCommand, changeCommand, replaceCommand, importCommand, destroyCommand}
)

// pointlessPairs are the mishaps that are no more than one of the two.
var pointlessPairs = [][2]mishap{
	{deletedRecord, deletedNamespace}, {deletedNamespace, deletedRecord},
	{deletedObject, deletedNamespace}, {deletedNamespace, deletedObject},
	{olderState, lostState}, {lostState, olderState},
	{bareRename, movedRename}, {movedRename, bareRename},
	// No pod starts, so none can fail.
	{suspendedMishap, failedUpdate}, {stoppedMishap, failedUpdate},
}

// plot is what happens in a history. The long run has each pair of values of two fields.
type plot struct {
	beginning     beginning
	first, second mishap
	command       userCommand
	rollback      bool
}

func (p plot) String() string {
	return fmt.Sprintf("%s,%s,%s,%s,rollback=%t", p.beginning, p.first, p.second, p.command, p.rollback)
}

var allPlots = sync.OnceValue(func() (all []plot) {
	mishaps := slices.Concat(mishapsWithRun, mishapsWithoutRun)
	for _, first := range mishaps {
		for _, second := range append([]mishap{noMishap}, mishaps...) {
			if first == second || slices.Contains(pointlessPairs, [2]mishap{first, second}) {
				continue
			}
			for _, begin := range beginnings {
				for _, command := range userCommands {
					all = append(all, plot{begin, first, second, command, false}, plot{begin, first, second, command, true})
				}
			}
		}
	}
	return all
})

// plotDetails are what a history draws besides its plot.
type plotDetails struct {
	// storage is where the PVC comes from: "template", "manifest" or "none".
	storage string
	// keepsLogin gives the Secret helm.sh/resource-policy: keep, and cleansUp adds a post-delete hook.
	keepsLogin, cleansUp bool
	oneMachine           bool
	// deleted is the object that somebody deletes.
	deleted string
	// A run is cut after this many writes. It has some more, unless it has little to do.
	createCut, updateCut, destroyCut int
	// takeoverEnd and destroyEnd say how these runs are cut.
	takeoverEnd, destroyEnd runEnd
	// reverts says that the user answers a failed update with the former version, not with the next.
	reverts bool
	// missesReplacement says that the older state is from before a replacement, not from before an update.
	missesReplacement bool
	// replacesAlone leaves the dependent out of a -replace.
	replacesAlone bool
}

// seed returns the seed of a history with this plot. Each variant has other details.
func (p plot) seed(variant int) uint64 {
	return uint64(variant*len(allPlots()) + slices.Index(allPlots(), p))
}

// drawMishaps is the reverse of [plot.seed].
func drawMishaps(seed uint64) (plot, plotDetails) {
	plots := uint64(len(allPlots()))
	random := rand.New(rand.NewPCG(seed/plots, 0))
	oneIn := func(n int) bool { return random.IntN(n) == 0 }
	return allPlots()[seed%plots], plotDetails{
		storage:           drawOneOf(random, "template", "template", "template", "manifest", "manifest", "none"),
		keepsLogin:        oneIn(3),
		cleansUp:          oneIn(3),
		oneMachine:        oneIn(2),
		deleted:           drawOneOf(random, mishapLogin, mishapLogin, mishapCertificate, mishapWebhook, mishapDatabase),
		createCut:         1 + random.IntN(16),
		updateCut:         1 + random.IntN(9),
		destroyCut:        5 + random.IntN(10), // The first writes delete the dependent.
		takeoverEnd:       drawOneOf(random, killedRun, interruptedRun),
		destroyEnd:        drawOneOf(random, killedRun, interruptedRun, forbiddenRun),
		reverts:           oneIn(2),
		missesReplacement: oneIn(3),
		replacesAlone:     oneIn(4),
	}
}

// pairs names the values of each two fields.
func (p plot) pairs() (all []string) {
	values := []string{
		string(p.beginning), "first " + string(p.first), "then " + string(p.second), string(p.command),
		strconv.FormatBool(p.rollback),
	}
	for i, one := range values {
		for _, other := range values[i+1:] {
			all = append(all, one+", "+other)
		}
	}

	if slices.Contains(mishapsWithoutRun, p.first) && slices.Contains(mishapsWithoutRun, p.second) {
		inOrder := slices.Index(all, values[1]+", "+values[2])
		all[inOrder] = fmt.Sprintf("%s and %s", min(p.first, p.second), max(p.first, p.second))
	}
	return all
}

// seedsOfAllPairs takes the plot with the most new pairs, until none has any.
func seedsOfAllPairs() (seeds []uint64) {
	var uncovered [][]string
	for _, p := range allPlots() {
		uncovered = append(uncovered, p.pairs())
	}

	for {
		best := 0
		for i, pairs := range uncovered {
			if len(pairs) > len(uncovered[best]) {
				best = i
			}
		}
		covered := slices.Clone(uncovered[best])
		if len(covered) == 0 {
			return seeds
		}

		seeds = append(seeds, allPlots()[best].seed(len(seeds)))
		for i, pairs := range uncovered {
			uncovered[i] = slices.DeleteFunc(pairs, func(pair string) bool { return slices.Contains(covered, pair) })
		}
	}
}

func TestFewHistoriesCoverAllPairsOfMishaps(t *testing.T) {
	seeds, covered := seedsOfAllPairs(), map[string]bool{}
	for _, seed := range seeds {
		drawn, _ := drawMishaps(seed)
		for _, pair := range drawn.pairs() {
			covered[pair] = true
		}
	}

	for _, p := range allPlots() {
		for _, pair := range p.pairs() {
			if !covered[pair] {
				t.Fatalf("no history has %s", pair)
			}
		}
	}
	// There are 122 pairs of mishaps, and a history has only one.
	if len(seeds) != 122 {
		t.Errorf("the long run has %d histories", len(seeds))
	}
}
