package source

import (
	"os"
	"path/filepath"
	"strings"
)

// LocalPath returns the path to open for one that a user wrote. A leading "~" is the home directory, unless
// the path exists as it is written. Store and print the written path, which is the same on all machines.
func LocalPath(written string) string {
	if written != "~" && !strings.HasPrefix(filepath.ToSlash(written), "~/") {
		return written
	}
	if _, err := os.Lstat(written); err == nil {
		return written
	}

	home, err := os.UserHomeDir()
	if err != nil {
		return written
	}
	return home + written[1:]
}
