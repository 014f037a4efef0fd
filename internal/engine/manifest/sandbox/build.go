package sandbox

import (
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"sync"

	"github.com/kubewave/terraform-provider-component/internal/linux"
)

// headSize is the part of a program in which Go's linker leaves the build ID, a hash of the whole content.
// Hashing all of the file would take longer than many renderings.
const headSize = 64 << 10

// Build returns a digest that identifies the build of this program, which is also the one that renders.
var Build = sync.OnceValues(func() ([]byte, error) {
	program, err := os.Executable()
	if err != nil {
		return nil, err
	}
	file, err := os.Open(runningFile(program))
	if err != nil {
		return nil, err
	}
	defer file.Close()

	digest := sha256.New()
	if _, err := io.CopyN(digest, file, headSize); err != nil {
		return nil, err
	}

	// A packager can leave out the build ID, so also hash the versions of the modules and the build settings.
	info, _ := debug.ReadBuildInfo()
	digest.Write(fmt.Append(nil, info))
	return digest.Sum(nil), nil
})

// runningFile returns a path that opens the running program. On Linux, that works even if an upgrade has replaced the
// file at the original path.
func runningFile(program string) string {
	if linux.IsAvailable() {
		return "/proc/self/exe"
	}
	return program
}
