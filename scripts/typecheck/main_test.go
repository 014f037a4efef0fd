package main

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"
)

func TestCheck(t *testing.T) {
	const kill = "package stop\nimport \"syscall\"\nfunc Now() { _ = syscall.Kill(1, 0) }\n"
	tests := map[string]struct {
		platform, source, want string
	}{
		"a call of Unix passes on macOS":            {"darwin/arm64", kill, ""},
		"a call of Unix fails on Windows":           {"windows/amd64", kill, "stop.go:3:26: undefined: syscall.Kill"},
		"a call of Linux fails on macOS":            {"darwin/arm64", strings.Replace(kill, "Kill(1, 0)", "Gettid()", 1), "undefined: syscall.Gettid"},
		"a package without files for Windows fails": {"windows/amd64", "//go:build unix\n\n" + kill, "build constraints exclude all Go files"},
		"an unknown architecture fails":             {"windows", kill, "unknown architecture"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			err := os.CopyFS(dir, fstest.MapFS{
				"go.mod":       {Data: []byte("module example.test\ngo 1.27\n")},
				"main.go":      {Data: []byte("package main\nimport \"example.test/stop\"\nfunc main() { stop.Now() }\n")},
				"stop/stop.go": {Data: []byte(test.source)},
			})
			if err != nil {
				t.Fatal(err)
			}
			err = newChecker(dir).check(test.platform, []string{"."})
			if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
				t.Errorf("got the error %v, want %q", err, test.want)
			}
		})
	}
}

func TestTestsAreChecked(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":       {Data: []byte("module example.test\ngo 1.27\n")},
		"stop.go":      {Data: []byte("package stop\n")},
		"stop_test.go": {Data: []byte("package stop\nimport \"syscall\"\nvar _ = syscall.Kill\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	err = newChecker(dir).check("windows/amd64", []string{"."})
	if err == nil || !strings.HasSuffix(err.Error(), "stop_test.go:3:17: undefined: syscall.Kill") {
		t.Errorf("got the error %v", err)
	}
}
