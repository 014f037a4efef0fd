package hint

import (
	"slices"
	"strings"
)

// IsDestroying reports whether Terraform was started to destroy the configuration.
//
// Before a destroy, Terraform plans the configuration as it is. It uses nothing of that plan, but stops at its errors,
// such as an upgrade that the API server refuses. The protocol does not say what a plan is for, so this function reads
// the command line of the parent process. If the system hides that, the user needs -refresh=false to destroy a broken
// configuration.
func IsDestroying() bool { return destroys(commandLine()) }

// IsCommandKnown reports whether the system shows the command line of Terraform. If it does not,
// [IsDestroying] is always false.
func IsCommandKnown() bool { return commandLine()[0] != "" }

// IsApplyingSavedPlan reports whether Terraform was started with a saved plan, so that it only repeats plans.
func IsApplyingSavedPlan() bool { return appliesSavedPlan(commandLine()) }

// appliesSavedPlan reports whether a command line is terraform apply with a file. line begins with the program.
// It misses a file that follows an unknown option, because the file may be the value of that option.
func appliesSavedPlan(line []string) bool {
	// The command can follow global options such as -chdir. Its index is 0 if the line has no command.
	command := slices.IndexFunc(line[1:], func(argument string) bool { return !strings.HasPrefix(argument, "-") }) + 1
	// Find the last argument that is not empty.
	last := len(line) - 1
	for last > 0 && line[last] == "" {
		last--
	}

	isApply := command != 0 && line[command] == "apply"
	endsWithFile := last != command && !strings.HasPrefix(line[last], "-")
	if !isApply || !endsWithFile {
		return false
	}

	// In "apply -var-file stage.tfvars", the file is the value of an option. It is a plan in "apply -input=false plan",
	// and after a boolean option, as in "apply -no-color plan".
	before := line[last-1]
	followsBareOption := strings.HasPrefix(before, "-") && !strings.Contains(before, "=")
	booleanOptions := []string{"auto-approve", "no-color", "json", "compact-warnings"}
	return !followsBareOption || slices.Contains(booleanOptions, strings.TrimLeft(before, "-"))
}

// destroys reports whether a command line is terraform destroy, or has the option -destroy.
func destroys(line []string) bool {
	arguments := line[1:]
	// The command can follow global options such as -chdir.
	command := slices.IndexFunc(arguments, func(argument string) bool { return !strings.HasPrefix(argument, "-") })
	if command >= 0 && arguments[command] == "destroy" {
		return true
	}
	return hasOption(arguments, "destroy")
}

// hasOption reports whether a boolean option is among the arguments.
func hasOption(arguments []string, name string) bool {
	spellings := []string{"-" + name, "--" + name, "-" + name + "=true", "--" + name + "=true"}
	return slices.ContainsFunc(arguments, func(argument string) bool {
		return slices.Contains(spellings, argument)
	})
}
