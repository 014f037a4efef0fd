package main

import (
	"cmp"
	"slices"
	"strings"
	"time"
)

// test is a test that has begun and not ended.
type test struct {
	pkg, name string
	since     time.Time // its last start, or the end of its last subtest
	paused    bool      // it waits in t.Parallel
	subtests  int       // how many have not ended
	// queues is set for a parent of parallel subtests. It waits for free slots, which no event shows.
	queues bool
}

// running follows which tests run, and since when.
type running struct {
	tests map[string]*test
	// lastEvent says for each package when a test has last begun, paused or ended.
	lastEvent map[string]time.Time
}

func newRunning() running {
	return running{tests: map[string]*test{}, lastEvent: map[string]time.Time{}}
}

func (r running) add(e event, now time.Time) {
	key, parent := testKey(e.Package, e.Test), r.parentOf(e)
	switch t := r.tests[key]; {
	case e.Test == "" && e.isEnd():
		for key, t := range r.tests {
			if t.pkg == e.Package {
				delete(r.tests, key)
			}
		}
	case e.Action == "run":
		r.tests[key] = &test{pkg: e.Package, name: e.Test, since: now}
		parent.subtests++
	case t == nil:
		return
	case e.Action == "pause":
		t.paused, parent.queues = true, true
	case e.Action == "cont":
		t.paused, t.since = false, now
	case e.isEnd():
		delete(r.tests, key)
		parent.subtests--
		parent.since = now
	default:
		return
	}
	r.lastEvent[e.Package] = now
}

// parentOf returns the parent of a subtest, whose own name can contain slashes. For other events, it returns an unused value.
func (r running) parentOf(e event) *test {
	for i := strings.LastIndexByte(e.Test, '/'); i >= 0; i = strings.LastIndexByte(e.Test[:i], '/') {
		if parent := r.tests[testKey(e.Package, e.Test[:i])]; parent != nil {
			return parent
		}
	}
	return &test{}
}

// working returns the tests that wait for no other test, the oldest first. A parent counts only if nothing
// else in its package does.
func (r running) working() []test {
	var found, parents []test
	busy := map[string]bool{}
	for _, t := range r.tests {
		switch {
		case t.paused:
		case t.subtests > 0 || t.queues:
			parents = append(parents, test{pkg: t.pkg, name: t.name, since: r.lastEvent[t.pkg]})
		default:
			found, busy[t.pkg] = append(found, *t), true
		}
	}
	found = append(found, slices.DeleteFunc(parents, func(t test) bool { return busy[t.pkg] })...)
	slices.SortFunc(found, func(a, b test) int { return cmp.Or(a.since.Compare(b.since), cmp.Compare(a.name, b.name)) })
	return found
}
