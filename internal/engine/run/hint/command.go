package hint

import (
	"fmt"
	"os"
	"slices"
	"strings"
)

// IsDestroying reports whether Terraform was started to destroy the configuration. Before it does,
// it plans the configuration as it is. It uses nothing of that plan, but ends with the errors in it,
// such as an upgrade that the API server refuses. The protocol does not say what a plan is for, so
// the command line of the parent process does. Only Linux shows that. Elsewhere, a broken
// configuration is destroyed with -refresh=false.
func IsDestroying() bool { return destroys(commandLine()) }

// commandLine returns the command line of the parent process, if that is known.
func commandLine() []string {
	text, err := os.ReadFile(fmt.Sprintf("/proc/%d/cmdline", os.Getppid()))
	if err != nil {
		return []string{""}
	}
	return strings.Split(string(text), "\x00")
}

// destroys reports whether a command line is terraform destroy, or has the option -destroy.
func destroys(line []string) bool {
	arguments := line[1:]
	command := slices.IndexFunc(arguments, func(argument string) bool { return !strings.HasPrefix(argument, "-") })
	if command >= 0 && arguments[command] == "destroy" {
		return true
	}
	return hasOption(arguments, "destroy")
}

// hasOption reports whether a boolean option is among the arguments.
func hasOption(arguments []string, name string) bool {
	return slices.ContainsFunc(arguments, func(argument string) bool {
		return slices.Contains([]string{"-" + name, "--" + name, "-" + name + "=true", "--" + name + "=true"}, argument)
	})
}
