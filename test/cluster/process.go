package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
)

// process is a running component.
type process struct {
	name    string
	logFile string
	cmd     *exec.Cmd
}

// processes contains the running components of a cluster. Each component writes to its own log
// file, and ends with this process. If a component ends, it is sent to exited.
type processes struct {
	programs programs
	logDir   string
	pipe     [2]*os.File // reading and writing end: see endWithParent
	running  []*process
	exited   chan *process
}

func newProcesses(programs programs, logDir string) (*processes, error) {
	reader, writer, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	return &processes{programs: programs, logDir: logDir, pipe: [2]*os.File{reader, writer}, exited: make(chan *process)}, nil
}

// lazyCollector makes the garbage collector of a component run less often, unless GOGC is set. A test
// cluster has few objects, so it has more memory than time.
const lazyCollector = "GOGC=400"

// oneThread is for all components but the API server. They mostly wait, and further threads would only look for work.
const oneThread = "GOMAXPROCS=1"

// start starts a component.
func (p *processes) start(name string, args []string) error {
	cmd, err := p.programs.command(name, args)
	if err != nil {
		return err
	}
	logFile := filepath.Join(p.logDir, name+".log")
	log, err := os.Create(logFile)
	if err != nil {
		return err
	}
	defer log.Close() // the component has its own descriptor
	cmd.Env = []string{lazyCollector}
	if name != "kube-apiserver" {
		cmd.Env = append(cmd.Env, oneThread)
	}
	cmd.Env = append(cmd.Env, withoutProxies(os.Environ())...)
	cmd.Stdout, cmd.Stderr = log, log
	cmd.ExtraFiles = []*os.File{p.pipe[0]}
	// In its own process group, a component does not get the signal of Ctrl-C in a terminal.
	// Otherwise, it would seem to have failed.
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("start %s: %w", name, err)
	}
	proc := &process{name: name, logFile: logFile, cmd: cmd}
	p.running = append(p.running, proc)
	go func() {
		_ = cmd.Wait() // the state is read from cmd.ProcessState
		p.exited <- proc
	}()
	return nil
}

// stop kills all components, and waits until they have ended. They need no orderly shutdown,
// because their data is deleted.
func (p *processes) stop() {
	for _, proc := range p.running {
		_ = proc.cmd.Process.Kill() // fails only for a process that has ended
	}
	for len(p.running) > 0 {
		p.forget(<-p.exited)
	}
	_ = p.pipe[1].Close()
	_ = p.pipe[0].Close()
}

// forget removes a process from the list of running ones.
func (p *processes) forget(ended *process) {
	for i, proc := range p.running {
		if proc == ended {
			p.running = append(p.running[:i], p.running[i+1:]...)
			return
		}
	}
}

// endError returns the error about a component that has ended unexpectedly.
func (p *processes) endError(ended *process) error {
	p.forget(ended)
	return fmt.Errorf("%s ended: %s. Its last log lines:\n%s",
		ended.name, ended.cmd.ProcessState, lastLines(ended.logFile, 15))
}

// lastLines returns the last lines of a text file, indented.
func lastLines(file string, count int) string {
	data, err := os.ReadFile(file)
	if err != nil {
		return "  " + err.Error()
	}
	lines := strings.Split(strings.TrimRight(string(data), "\n"), "\n")
	lines = lines[max(0, len(lines)-count):]
	return "  " + strings.Join(lines, "\n  ")
}
