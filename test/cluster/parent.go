package main

import (
	"context"
	"io"
	"os"
	"time"
)

// untilParentEnds returns a context that is cancelled when the parent process has ended for any
// reason. The kernel then gives this process another parent. The signal PR_SET_PDEATHSIG of Linux
// is not an alternative. Linux already sends it when a thread of the parent ends, and Go programs
// end threads while they run.
func untilParentEnds(ctx context.Context) context.Context {
	ctx, cancel := context.WithCancel(ctx)
	parent := os.Getppid()
	go func() {
		defer cancel()
		tick := time.NewTicker(200 * time.Millisecond)
		defer tick.Stop()
		for os.Getppid() == parent {
			select {
			case <-ctx.Done():
				return
			case <-tick.C:
			}
		}
	}()
	return ctx
}

// parentPipe is the descriptor of the pipe between a component and the process that started it.
const parentPipe = 3

// endWithParent ends this process when its parent has ended, even by SIGKILL. Only the parent has
// the writing end of the pipe. It never writes, and the kernel closes the pipe when the parent
// ends.
func endWithParent() {
	pipe := os.NewFile(parentPipe, "parent")
	go func() {
		_, _ = io.Copy(io.Discard, pipe)
		os.Exit(1)
	}()
}

// endWithParentScript does the same for a ready-made program. The shell becomes that program, and
// leaves a child behind that waits for the end of the pipe. The child then kills the process group,
// which each component has for itself.
const endWithParentScript = `(read -r line <&3; kill -s KILL 0) & exec "$0" "$@" 3<&-`
