// Command corpus fetches the public files of the test corpus at their commits, adds the project's own files,
// and records what Helm and kustomize print for them. Run it in the root of the repository. It needs git, helm3
// and kustomize. internal/testcorpus/SOURCES.md describes the result.
package main

import (
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/testcorpus"
)

func main() {
	server := flag.String("server", "https://github.com", "`URL` of the git server or its mirror")
	find := flag.Bool("find", false, "only print the folder of the corpus that the tests use")
	flag.Parse()
	if err := run(*server, *find); err != nil {
		fmt.Fprintln(os.Stderr, "corpus:", err)
		os.Exit(1)
	}
}

func run(server string, find bool) error {
	if find {
		folder, err := testcorpus.Find()
		if err != nil {
			return fmt.Errorf("run make corpus, or %w", err)
		}
		fmt.Println(folder)
		return nil
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()
	own, err := testcorpus.OwnFiles()
	if err != nil {
		return err
	}
	return assemble(ctx, own, server, testcorpus.Fetched, os.Stdout)
}

// entry is an item of index.json.
type entry struct {
	Sources []source
	Builds  []build
}

// build is a command of Helm or kustomize, and the file for its output.
type build struct {
	Command  []string
	Expected string
	// Error is not empty if the command must fail.
	Error string
}

// programs maps the commands of the index to the programs of scripts/neighbours.
var programs = map[string]string{"helm": "helm3", "kustomize": "kustomize"}

// readIndex returns the sources and the builds of all entries.
func readIndex(own fs.FS) (all entry, err error) {
	text, err := fs.ReadFile(own, "corpus/index.json")
	if err != nil {
		return all, err
	}
	var entries []entry
	if err := json.Unmarshal(text, &entries); err != nil {
		return all, fmt.Errorf("index.json: %w", err)
	}
	for _, e := range entries {
		all.Sources, all.Builds = append(all.Sources, e.Sources...), append(all.Builds, e.Builds...)
	}
	return all, nil
}

// assemble writes the folders corpus and corpus-expected into target. It replaces them only when both are complete.
func assemble(ctx context.Context, own fs.FS, server, target string, log io.Writer) error {
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			return fmt.Errorf("run make neighbours first: %w", err)
		}
	}
	all, err := readIndex(own)
	if err != nil {
		return err
	}
	partial := filepath.Join(target, "partial")
	defer os.RemoveAll(partial)
	if err := errors.Join(os.RemoveAll(partial), os.CopyFS(partial, own)); err != nil {
		return err
	}
	if err := fetchAll(ctx, server, all.Sources, filepath.Join(partial, "corpus"), log); err != nil {
		return err
	}
	var problems []error
	for _, b := range all.Builds {
		problems = append(problems, b.record(ctx, partial))
	}
	if err := errors.Join(problems...); err != nil {
		return err
	}
	for _, name := range []string{"corpus-expected", "corpus"} {
		folder := filepath.Join(target, name)
		if err := errors.Join(os.RemoveAll(folder), os.Rename(filepath.Join(partial, name), folder)); err != nil {
			return err
		}
	}
	_, err = fmt.Fprintln(log, "The corpus is in", filepath.Join(target, "corpus"))
	return err
}

// record writes the reference output. The index itself has that of builds which fail.
func (b build) record(ctx context.Context, folder string) error {
	if len(b.Command) == 0 || b.Expected == "" || b.Error != "" {
		return nil
	}
	objects, err := output(ctx, filepath.Join(folder, "corpus"), programs[b.Command[0]], b.Command[1:]...)
	if err != nil {
		return err
	}
	return writeFile(filepath.Join(folder, "corpus-expected", b.Expected), objects)
}

// output runs a program in a folder, and returns what it prints.
func output(ctx context.Context, folder, program string, arguments ...string) ([]byte, error) {
	var messages strings.Builder
	command := exec.CommandContext(ctx, program, arguments...)
	command.Dir, command.Stderr = folder, &messages
	command.Env = append(command.Environ(), "GIT_TERMINAL_PROMPT=0", "GIT_LFS_SKIP_SMUDGE=1", "KUBECONFIG="+os.DevNull)
	text, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w\n%s", strings.Join(command.Args, " "), err, &messages)
	}
	return text, nil
}

func writeFile(name string, content []byte) error {
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		return err
	}
	return os.WriteFile(name, content, 0o644)
}
