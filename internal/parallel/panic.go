package parallel

import (
	"fmt"
	"path"
	"runtime"
	"strings"
)

// Panic describes a recovered panic without any data of the program, which could be secret.
type Panic struct {
	// Reason is the text of the runtime, as for a nil pointer. Of any other panic, it has only the type.
	Reason string
	// Stack has a line for each call, such as "apply.(*runner).apply (apply.go:219)". The innermost one comes first.
	Stack []string
}

// stackDepth limits the calls of a stack. The outer ones are those of gRPC and the plugin framework.
const stackDepth = 24

// PanicOf describes the result of recover. Call it in the deferred function, where the stack still exists.
func PanicOf(reason any) *Panic {
	switch known := reason.(type) {
	case *Panic:
		return known // A group has repeated it, and it has the stack of the goroutine.
	case runtime.Error:
		return &Panic{Reason: known.Error(), Stack: panickingCalls()}
	default:
		return &Panic{Reason: fmt.Sprintf("a panic of the type %T", reason), Stack: panickingCalls()}
	}
}

// panickingCalls returns the stack of this goroutine from the panic on. Unlike debug.Stack, it omits the arguments.
func panickingCalls() []string {
	callers := make([]uintptr, stackDepth)
	frames := runtime.CallersFrames(callers[:runtime.Callers(0, callers)])

	var calls []string
	for more := true; more; {
		var frame runtime.Frame
		frame, more = frames.Next()
		if frame.Function == "runtime.gopanic" {
			calls = nil // The calls so far only recover the panic.
			continue
		}
		calls = append(calls, fmt.Sprintf("%s (%s:%d)", path.Base(frame.Function), path.Base(frame.File), frame.Line))
	}
	return calls
}

// Error returns the reason, and an indented line for each call.
func (p *Panic) Error() string { return p.Reason + "\n    " + strings.Join(p.Stack, "\n    ") }
