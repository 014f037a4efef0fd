//go:build cover

package sandbox

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"runtime/coverage"
	"time"
	_ "unsafe" // for go:linkname
)

// coverageVariable names the folder in which a program that is built with -cover saves its counters.
const coverageVariable = "GOCOVERDIR"

// coverageEnvironment returns what a process needs to save its counters beside those of the provider.
func coverageEnvironment() []string {
	return []string{coverageVariable + "=" + os.Getenv(coverageVariable)}
}

// initCoverage describes the counters in that folder. Go calls it right before main, which a process never reaches.
// The linker needs the flag -checklinkname=0 for this.
//
//go:linkname initCoverage runtime/coverage.initHook
func initCoverage(isTest bool)

// coveredOutput returns an output that saves the counters before each write. Go would save them at the exit, but a
// process is killed, and cannot open files by then.
func coveredOutput(output io.Writer) io.Writer {
	initCoverage(false)

	// The name of a file with counters has the hash from the header of their description.
	var description bytes.Buffer
	mustCover(coverage.WriteMeta(&description))
	hash := description.Bytes()[24:40]
	name := fmt.Sprintf("covcounters.%x.%d.%d", hash, os.Getpid(), time.Now().UnixNano())
	file, err := os.Create(filepath.Join(os.Getenv(coverageVariable), name))
	mustCover(err)

	saving := savingOutput{output: output, file: file}
	saving.save() // An empty file would be invalid.
	return saving
}

// savingOutput is the result of [coveredOutput].
type savingOutput struct {
	output io.Writer
	file   *os.File
}

func (s savingOutput) Write(text []byte) (int, error) {
	s.save()
	return s.output.Write(text)
}

func (s savingOutput) save() {
	var counters bytes.Buffer
	mustCover(coverage.WriteCounters(&counters))

	// Counters only grow, so this replaces the whole file.
	_, err := s.file.WriteAt(counters.Bytes(), 0)
	mustCover(err)
}

func mustCover(err error) {
	if err != nil {
		panic(fmt.Errorf("saving the coverage: %w", err))
	}
}
