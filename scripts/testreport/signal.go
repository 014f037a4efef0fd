package main

import (
	"fmt"
	"os"
	"os/exec"
	"path"
	"strconv"
	"strings"
	"syscall"
)

// stopTests ends the go test that writes to this command. The test program of a package prints the stacks
// of all its goroutines first.
func stopTests(pkg string) error {
	// The shell that runs the pipeline is the parent of both sides.
	processes, err := descendants(os.Getppid())
	if err != nil {
		return err
	}
	for _, p := range processes {
		isTest := strings.Contains(p.command, ".test -test.")
		switch {
		case strings.Contains(p.command, "/"+path.Base(pkg)+".test -test."):
			p.signal(syscall.SIGQUIT)
		case isTest:
			p.signal(syscall.SIGKILL)
		case strings.HasPrefix(p.command, "go test "), strings.Contains(p.command, "/go test "):
			p.signal(syscall.SIGINT) // it passes on the output, but starts no further package
		}
	}
	return nil
}

type process struct {
	id      int
	command string
}

func (p process) signal(signal os.Signal) {
	if found, err := os.FindProcess(p.id); err == nil {
		_ = found.Signal(signal) // it may have ended
	}
}

// descendants returns all processes below one, parents before their children.
func descendants(root int) ([]process, error) {
	table, err := exec.Command("ps", "-A", "-ww", "-o", "pid=", "-o", "ppid=", "-o", "args=").Output()
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	children := map[string][]process{}
	for line := range strings.Lines(string(table)) {
		columns := strings.Fields(line)
		if len(columns) < 3 {
			continue
		}
		if id, err := strconv.Atoi(columns[0]); err == nil {
			children[columns[1]] = append(children[columns[1]], process{id, strings.Join(columns[2:], " ")})
		}
	}
	found := children[strconv.Itoa(root)]
	for i := 0; i < len(found); i++ {
		found = append(found, children[strconv.Itoa(found[i].id)]...)
	}
	return found, nil
}
