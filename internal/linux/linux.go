// Package linux says whether the provider may use what only Linux offers: /proc and seccomp.
package linux

import "runtime"

// disabled is set by the linker, for the suite portable of scripts/test. Nothing can set it at run time,
// because it weakens the sandbox.
var disabled string

// IsAvailable reports whether this is Linux, and not a test build that does without it.
func IsAvailable() bool { return runtime.GOOS == "linux" && disabled == "" }
