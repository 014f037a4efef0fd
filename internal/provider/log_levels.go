package provider

import (
	"cmp"
	"os"
	"strings"
)

// LimitLogs makes the libraries of the provider write only log lines that Terraform keeps. By
// default, they write thousands of lines per resource, and Terraform drops them.
func LimitLogs() {
	for name, level := range logLevels(os.Getenv) {
		_ = os.Setenv(name, level)
	}
}

// logLevels returns the environment variables that give the libraries the log level at which Terraform keeps
// the lines of providers. It leaves out those that the user has set.
func logLevels(env func(string) string) map[string]string {
	level := strings.ToUpper(cmp.Or(env("TF_LOG_PROVIDER"), env("TF_LOG"), "OFF"))
	if level == "JSON" {
		level = "TRACE" // TF_LOG=JSON means all lines, in another format.
	}

	levels := map[string]string{}
	for _, name := range []string{"TF_LOG_SDK", "TF_LOG_SDK_PROTO", "TF_LOG_SDK_FRAMEWORK", "TF_LOG_PROVIDER_COMPONENT"} {
		// TF_LOG_SDK also sets the two variables that begin with its name.
		setByUser := env(name) != "" || (env("TF_LOG_SDK") != "" && strings.HasPrefix(name, "TF_LOG_SDK"))
		if !setByUser {
			levels[name] = level
		}
	}
	return levels
}
