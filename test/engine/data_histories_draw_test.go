package engine_test

import (
	"math/rand/v2"
	"slices"
)

// drawDatabaseSteps returns an installation, some further steps, and a destroy.
func drawDatabaseSteps(seed uint64) []databaseStep {
	d := databaseDice{rand.New(rand.NewPCG(seed, 0))}
	config := databaseConfig{replicas: anyOf(d, 0, 0, 2, 3), size: 1, image: 1, claim: anyOf(d, "", "listed")}
	if !d.oneIn(3) {
		config.policy = d.policy()
	}
	if d.oneIn(3) {
		config.hook = d.hook()
	}
	steps := make([]databaseStep, 7)
	for i := range steps {
		step := &steps[i]
		installed := i > 0 && !steps[i-1].destroys
		step.destroys = i == len(steps)-1 || installed && i < len(steps)-2 && d.oneIn(12)
		if installed {
			d.others(step)
		}
		if installed && !step.destroys {
			config = d.change(config)
			if d.oneIn(3) {
				config = d.change(config)
			}
			step.rollsBack, step.reverts = d.oneIn(6), d.oneIn(4)
		}
		step.config = config
		if d.oneIn(2) {
			step.mishap = d.mishap()
		}
	}
	// Dice of their own keep the rest of a history the same for each seed.
	databaseDice{rand.New(rand.NewPCG(seed, 1))}.addCustom(steps)
	databaseDice{rand.New(rand.NewPCG(seed, 2))}.addApp(steps)
	return withRevert(steps, seed%3 == 0)
}

// withRevert brings the database back before the last step if it is pruned by then. With prunes, it first prunes a
// database that is still there, because the dice rarely do.
func withRevert(steps []databaseStep, prunes bool) []databaseStep {
	last := len(steps) - 1
	running := databaseStep{config: steps[last].config}
	running.config.pruned = false
	pruned := running
	pruned.config.pruned = true

	switch {
	case steps[last].config.pruned:
		return slices.Insert(steps, last, running)
	case prunes:
		return slices.Insert(steps, last, pruned, running)
	}
	return steps
}
