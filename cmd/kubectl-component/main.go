// Command kubectl-component is a plugin of kubectl that shows components. It only reads:
//
//	kubectl component list -A
//	kubectl component status shop --watch
package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"runtime"
	"syscall"

	"github.com/go-logr/logr"
	"golang.org/x/term"
	"k8s.io/klog/v2"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/plugin"
)

// version is set by the build.
var version = "dev"

// The exit codes besides 0.
const (
	exitError       = 1
	exitNotReady    = 2
	exitInterrupted = 130
)

func main() { os.Exit(run(context.Background())) }

// run executes the command line, and returns the exit code.
func run(ctx context.Context) int {
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM)
	defer stop()

	// The libraries of Kubernetes would print answers of the server without masking them.
	klog.SetLogger(logr.Discard())
	p := &plugin.Plugin{Access: session.New(session.Options{}), Out: os.Stdout}
	if canRedraw() {
		p.Size = terminalSize
	}

	err := newCommand(p).ExecuteContext(ctx)
	switch {
	case err == nil:
		return 0
	case ctx.Err() != nil:
		// After Ctrl-C, any error is only a consequence, so it is not printed.
		return exitInterrupted
	case errors.Is(err, plugin.ErrNotReady):
		// The status has already said why.
		return exitNotReady
	}
	fmt.Fprintln(os.Stderr, "error:", p.Access.Clean(plugin.Describe(err)))
	return exitError
}

// canRedraw reports whether the output is a terminal that can move its cursor.
func canRedraw() bool {
	// On Windows, only Windows Terminal is known to understand escape sequences. It sets WT_SESSION.
	knowsEscapes := os.Getenv("TERM") != "dumb" && (runtime.GOOS != "windows" || os.Getenv("WT_SESSION") != "")
	return term.IsTerminal(int(os.Stdout.Fd())) && knowsEscapes
}

// terminalSize returns the size of the terminal, or the traditional one if the terminal reports none.
func terminalSize() (columns, rows int) {
	columns, rows, err := term.GetSize(int(os.Stdout.Fd()))
	if err != nil || columns == 0 {
		return 80, 24
	}
	return columns, rows
}
