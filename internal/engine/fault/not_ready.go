package fault

import (
	"fmt"
	"strings"
	"time"
)

// NotReadyError is an error about objects that have failed or are not ready in time. Lines say what
// is known about each of them.
type NotReadyError struct {
	Component string
	Waited    time.Duration
	// Failed reports whether an object has failed permanently.
	Failed bool
	// Hooks is the event of the hooks of a deletion or a test, and empty for an apply.
	Hooks string
	Lines []string
	// Culprit is the object that best explains the failure.
	Culprit Culprit
}

// Title returns the headline of the message.
func (e *NotReadyError) Title() string {
	waited := e.Waited.Round(time.Second)
	if e.Hooks != "" {
		return fmt.Sprintf("The %s hooks of component %s failed after %s", e.Hooks, e.Component, waited)
	}
	if e.Failed {
		return fmt.Sprintf("Component %s failed after %s", e.Component, waited)
	}
	return fmt.Sprintf("Component %s is not ready after %s", e.Component, waited)
}

func (e *NotReadyError) Error() string { return strings.Join(e.Lines, "\n") }
