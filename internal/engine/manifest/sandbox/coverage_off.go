//go:build !cover

package sandbox

import "io"

// Only a build of "make cover" counts the statements that a process reaches; see coverage_on.go.

func coverageEnvironment() []string { return nil }

func coveredOutput(output io.Writer) io.Writer { return output }
