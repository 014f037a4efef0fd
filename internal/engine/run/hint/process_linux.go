package hint

import (
	"bytes"
	"fmt"
	"os"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/linux"
)

// readProcess reads the command line and the start time of a process from /proc. What it cannot read stays empty.
func readProcess(id int) (p process) {
	if !linux.IsAvailable() {
		// A test build does without /proc, to cover the systems that hide these facts.
		return p
	}

	// Each argument ends with a zero byte.
	if line, _ := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", id)); len(line) > 0 {
		p.arguments = strings.Split(strings.TrimSuffix(string(line), "\x00"), "\x00")
	}

	stat, _ := os.ReadFile(fmt.Sprintf("/proc/%d/stat", id))
	// The name of the program is in parentheses, and may itself contain spaces and parentheses.
	const startTime = 19 // among the fields after the name
	afterName := stat[bytes.LastIndexByte(stat, ')')+1:]
	if fields := strings.Fields(string(afterName)); len(fields) > startTime {
		p.started, _ = strconv.ParseInt(fields[startTime], 10, 64)
	}
	return p
}
