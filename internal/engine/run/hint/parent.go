package hint

import (
	"fmt"
	"os"
	"sync"
)

// process is what the system tells about a process. Each system has a function readProcess, which leaves
// empty what it cannot read.
type process struct {
	// arguments begin with the name of the program.
	arguments []string
	// started is the start time, in a unit of the system.
	started int64
}

// parent returns the process ID and the description of Terraform's process, which starts all its providers.
var parent = sync.OnceValues(func() (int, process) {
	id := os.Getppid()
	return id, readProcess(id)
})

// thisRun identifies the process of Terraform. The start time distinguishes it from an earlier process with
// the same ID.
func thisRun() string {
	id, terraform := parent()
	return fmt.Sprintf("%d-%d", id, terraform.started)
}

// uniqueRun is like [thisRun], but empty if the start time is unknown. In a container, each run can have the same ID.
func uniqueRun() string {
	if _, terraform := parent(); terraform.started == 0 {
		return ""
	}
	return thisRun()
}

// commandLine returns the command line of Terraform, or one empty text if that is unknown.
func commandLine() []string {
	if _, terraform := parent(); len(terraform.arguments) > 0 {
		return terraform.arguments
	}
	return []string{""}
}
