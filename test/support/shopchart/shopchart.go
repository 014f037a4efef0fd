// Package shopchart has a typical chart for one namespace: workloads, a password, a Role with its binding, and hooks.
package shopchart

import (
	"embed"
	"os"
	"path/filepath"
)

//go:embed chart
var files embed.FS

// Hooks returns the names of the Jobs that an installation, an upgrade and a deletion run, in this order.
func Hooks() []string { return []string{"pre-install", "pre-upgrade", "post-upgrade", "pre-delete"} }

// Write copies the chart below a folder, and returns its path.
func Write(folder string) (string, error) {
	return filepath.Join(folder, "chart"), os.CopyFS(folder, files)
}
