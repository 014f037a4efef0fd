// Package scripts_test runs the shell scripts that need neither a cluster nor the Terraform CLI.
package scripts_test

import (
	"os"
	"path/filepath"
	"testing"
)

const root = "../.."

// write creates an executable file with its folders.
func write(t *testing.T, file, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, []byte(text), 0o700); err != nil {
		t.Fatal(err)
	}
}

// read returns the content of a file. Tests run copies of the scripts, because go test only repeats a test after a
// change to a file that the test itself has read.
func read(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
