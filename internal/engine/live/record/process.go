package record

import (
	"errors"
	"os"
	"strconv"
	"strings"
	"syscall"

	"github.com/kubewave/terraform-provider-component/internal/linux"
)

// Holder names this process in records and Leases, such as "host, process 123".
func Holder() string { return Hostname() + ProcessInfix + strconv.Itoa(os.Getpid()) }

// ProcessInfix separates the host from the number of the process in a holder.
const ProcessInfix = ", process "

// RunInfix separates the process from the number of the run in the holder of a Lease.
const RunInfix = ", run "

// Hostname returns the name of this host.
func Hostname() string {
	host, err := os.Hostname()
	if err != nil {
		return "unknown host"
	}
	return host
}

// IsRunning reports whether a holder is a process of this host that is still running.
func IsRunning(holder string) bool {
	_, process, _ := strings.Cut(holder, ProcessInfix)
	pid, err := strconv.Atoi(process)
	if err != nil || !isOnThisHost(holder) {
		return false
	}

	found, err := os.FindProcess(pid)
	if err != nil {
		// On Windows, this fails if the process has ended, but also if we may not open it.
		return errors.Is(err, os.ErrPermission)
	}
	defer func() { _ = found.Release() }()

	// Signal 0 only tests whether the process exists. Other errors do not mean that it has ended: Windows cannot
	// send this signal, and no user can send it to the processes of another.
	return !errors.Is(found.Signal(syscall.Signal(0)), os.ErrProcessDone)
}

// isOnThisHost reports whether a holder is or was a process of this host.
func isOnThisHost(holder string) bool {
	host, _, ok := strings.Cut(holder, ProcessInfix)
	return ok && host == Hostname()
}

// ProcessSpace identifies the PID namespace. Containers may share a host name although their
// process numbers mean different processes.
func ProcessSpace() string {
	link, err := os.Readlink("/proc/self/ns/pid")
	if err != nil || !linux.IsAvailable() {
		// Only Linux has PID namespaces.
		return "0"
	}
	// The link reads like "pid:[4026531836]".
	return strings.Trim(link, "pid:[]")
}
