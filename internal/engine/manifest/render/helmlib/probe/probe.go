// Package probe observes which API versions the templates of a chart ask for, which Helm does not tell.
//
// Templates get a wrapper in place of .Capabilities. [Rewrite] turns their calls of .APIVersions.Has into calls of
// a method of the wrapper, which notes the name. Any other way to .APIVersions returns Helm's own list, all of
// which then counts. That includes the texts that tpl evaluates, because they are not rewritten.
//
// The wrappers are in the packages chartutil and common, so that typeOf prints the same names as for Helm's types.
// Two mistakes in a chart still show the wrapper. One is printf with the invalid verb %w, for which fmt calls no
// method. The other names a member that only the wrapper has, which is an error with Helm.
package probe

import (
	"fmt"
	"slices"
	"strings"
)

// maxNames limits the number of noted names, because they are stored for later plans. If templates ask for more, their
// output counts as depending on the whole list of API versions.
const maxNames = 256

// Result is what the templates of one evaluation have done with the capabilities.
type Result struct {
	// Names are the arguments of Has. All means that the whole list counts.
	Names []string
	All   bool
	// Interfered means that the probe may have changed the output or the error, so the caller must evaluate without it.
	Interfered bool
}

// Probe holds the [Result] of one evaluation. It is a channel because of two template functions: deepCopy would
// duplicate what a pointer refers to, and deepEqual finds no two functions equal.
type Probe chan *Result

// New returns a probe that has seen nothing.
func New() Probe {
	p := make(Probe, 1)
	p <- &Result{}
	return p
}

// result returns the probe's only result. It puts the pointer back into the channel for the next caller.
func (p Probe) result() *Result {
	r := <-p
	p <- r
	return r
}

// NoteName notes a call of Has. It is no method, because templates can call those.
func NoteName(p Probe, api string) {
	switch r := p.result(); {
	case slices.Contains(r.Names, api):
		// The name is noted already.
	case len(r.Names) < maxNames:
		r.Names = append(r.Names, api)
	default:
		r.All = true
	}
}

// NoteAll notes that templates have got the list itself.
func NoteAll(p Probe) { p.result().All = true }

// Format notes that a template prints the wrapper.
func (p Probe) Format(fmt.State, rune) { p.result().Interfered = true }

// MarshalText notes that a template encodes the wrapper as JSON, YAML or TOML.
func (p Probe) MarshalText() ([]byte, error) {
	p.result().Interfered = true
	return nil, nil
}

// ResultOf returns what a probe has seen. failure is the error of the evaluation, or nil.
func ResultOf(p Probe, failure error) Result {
	r := *p.result()
	// A chart may build its own capabilities, as with dict "APIVersions" $list. That map lacks the wrapper's method, so a
	// rewritten call of .APIVersions.Has fails on it, although the original works.
	if failure != nil && strings.Contains(failure.Error(), "APIVersions") {
		r.Interfered = true
	}
	// An evaluation without a probe cannot tell which names count, so all do.
	r.All = r.All || r.Interfered
	return r
}
