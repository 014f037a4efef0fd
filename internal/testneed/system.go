package testneed

import (
	"os"
	"runtime"
	"testing"
)

// Unix skips a test on Windows. The reason says what the test needs from the system.
func Unix(tb testing.TB, reason string) {
	tb.Helper()
	if runtime.GOOS == "windows" {
		tb.Skip("does not run on Windows: " + reason)
	}
}

// Symlink creates a symbolic link. It skips the test if Windows creates none, which takes a privilege there.
func Symlink(tb testing.TB, target, name string) {
	tb.Helper()
	err := os.Symlink(target, name)
	if err == nil {
		// Wine reports success, but creates nothing.
		_, err = os.Readlink(name)
	}

	if err != nil {
		Unix(tb, "this user cannot create symbolic links")
		tb.Fatal(err)
	}
}

// IsPortable reports whether the suite portable runs, whose builds must use neither /proc nor seccomp.
func IsPortable() bool { return os.Getenv("COMPONENT_TEST_PORTABLE") != "" }
