// Package progress tells others how a plan, an apply or a deletion advances. The engine emits each [Event]
// into a [Sink], which masks secrets. The log, the [Terminal] and the events of Kubernetes subscribe
// to the sink.
//
// # Lines on the terminal
//
//   - A wait is silent for its first 15 seconds. Each wave and each hook begins a new wait.
//   - A line names the component, counts the ready objects of the wave, and gives the reason of the first
//     other one. For a workload, that is the state of a new pod, if the provider may list pods.
//   - Waits for dependencies, inputs, exports, types, deletions and the API server get a line, too.
//   - A line appears only if it has changed, and at most once in ten seconds for each component.
//   - Lines are masked, contain no control characters or logs, and end after 300 characters.
//   - A terminal that blocks does not delay the provider. Lines that are out of date by then are dropped.
//
// terminal.go applies these rules, apply/wait/status_line.go words the line of a wait, and package console
// prints it.
package progress

import (
	"context"
	"slices"
)

// Subscriber receives events whose texts are masked.
type Subscriber func(context.Context, Event)

// Sink passes the events of one component to its subscribers. The zero value discards them.
type Sink struct {
	component   string
	mask        func(string) string
	subscribers []Subscriber
	hasTerminal bool
}

// NewSink returns a sink without subscribers. mask removes the secrets from a text.
func NewSink(component string, mask func(string) string) Sink {
	return Sink{component: component, mask: mask}
}

// With returns a sink with one more subscriber.
func (s Sink) With(subscriber Subscriber) Sink {
	// Clip makes append copy the list, so that two sinks which derive from s do not share it.
	s.subscribers = append(slices.Clip(s.subscribers), subscriber)
	return s
}

// WithTerminal returns a sink to which a terminal subscribes, unless that is nil.
func (s Sink) WithTerminal(terminal *Terminal) Sink {
	if terminal == nil {
		return s
	}
	name := "component " + s.component
	s.hasTerminal = true
	// The name is masked for each line, because further secrets can become known during the run.
	return s.With(terminal.subscriber(componentKey(s.component), func() string { return s.mask(name) }))
}

// HasTerminal reports whether the status of a wait has a reader, and thus is worth a request.
func (s Sink) HasTerminal() bool { return s.hasTerminal }

// Emit masks an event and passes it to all subscribers.
func (s Sink) Emit(ctx context.Context, e Event) {
	if len(s.subscribers) == 0 {
		// The zero Sink has no function for masking.
		return
	}

	e.Component = s.mask(s.component)
	e.Line = s.mask(e.Line)
	e.Status = s.mask(e.Status)
	e.Note = s.mask(e.Note)

	for _, subscriber := range s.subscribers {
		subscriber(ctx, e)
	}
}

// Log returns a subscriber that writes the lines of events.
func Log(write func(context.Context, string)) Subscriber {
	return func(ctx context.Context, e Event) {
		if e.Line != "" {
			write(ctx, "component "+e.Component+": "+e.Line)
		}
	}
}
