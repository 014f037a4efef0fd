package connect

import (
	"context"
	"encoding/json"
	"os"
	"os/exec"
	"strings"
	"sync"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	authentication "k8s.io/client-go/pkg/apis/clientauthentication/v1"
	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/login"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// credentialPlugin explains the failures of the exec plugin of a configuration, if it has one.
//
// client-go connects a credential plugin to the stderr of the process, which Terraform does not show,
// and has no option to change that. So the provider runs a failed plugin once more to read its stderr.
type credentialPlugin struct {
	config *rest.Config

	mu sync.Mutex
	// lines are the stderr of the last run, which ended at the given time.
	lines []string
	ended time.Time
}

const (
	// stderrLasts is how long all failed requests share the output of one run.
	stderrLasts = time.Minute
	// pluginLimit ends a plugin that waits for a person.
	pluginLimit = 10 * time.Second
	// stderrLines and stderrWidth limit what an error quotes.
	stderrLines, stderrWidth = 10, 500
)

// stderr runs the plugin, and returns the last lines that it prints to stderr, masked and without empty ones. It
// returns nil if the configuration has no plugin.
func (p *credentialPlugin) stderr(ctx context.Context) []string {
	if p.config.ExecProvider == nil {
		return nil
	}

	p.mu.Lock()
	defer p.mu.Unlock()
	if time.Since(p.ended) < stderrLasts {
		// Many parallel requests fail for the same reason, and one run explains them all.
		return p.lines
	}

	output := p.mask(p.run(ctx))
	var lines []string
	for line := range strings.Lines(output) {
		letters := []rune(strings.TrimSpace(line))
		if len(letters) > stderrWidth {
			// Later masking finds only whole secrets, so no word is cut.
			start := string(letters[:stderrWidth])
			lines = append(lines, start[:strings.LastIndex(start, " ")+1]+"…")
		} else if len(letters) > 0 {
			lines = append(lines, string(letters))
		}
	}

	p.lines = lines[max(0, len(lines)-stderrLines):]
	p.ended = time.Now()
	return p.lines
}

// run runs the plugin as client-go does without a terminal, and returns its stderr.
func (p *credentialPlugin) run(ctx context.Context) string {
	ctx, cancel := context.WithTimeout(ctx, pluginLimit)
	defer cancel()

	var stderr strings.Builder
	command := exec.CommandContext(ctx, p.config.ExecProvider.Command, p.config.ExecProvider.Args...)
	command.Env = append(p.environment(), "KUBERNETES_EXEC_INFO="+p.execInfo())
	command.Stderr = &stderr
	// A child of the plugin, such as a browser, may keep stderr open. Wait only briefly for that.
	command.WaitDelay = time.Second
	_ = command.Run() // client-go has reported the exit code.
	return stderr.String()
}

// environment returns the variables of this process and then those of the plugin's configuration, as NAME=VALUE.
func (p *credentialPlugin) environment() []string {
	all := os.Environ()
	for _, variable := range p.config.ExecProvider.Env {
		all = append(all, variable.Name+"="+variable.Value)
	}
	return all
}

// execInfo returns the ExecCredential that a plugin gets in KUBERNETES_EXEC_INFO. The Go type of v1 also serves
// v1beta1, which has the same fields.
func (p *credentialPlugin) execInfo() string {
	request := authentication.ExecCredential{
		TypeMeta: metav1.TypeMeta{Kind: "ExecCredential", APIVersion: p.config.ExecProvider.APIVersion},
	}
	if cluster, err := rest.ConfigToExecCluster(p.config); err == nil && p.config.ExecProvider.ProvideClusterInfo {
		// With provideClusterInfo in the kubeconfig, the plugin also gets the server's address and CA.
		request.Spec.Cluster = &authentication.Cluster{}
		_ = authentication.Convert_clientauthentication_Cluster_To_v1_Cluster(cluster, request.Spec.Cluster, nil) // It only copies fields.
	}

	text, _ := json.Marshal(request) // The type has no values that JSON lacks.
	return string(text)
}

// mask returns a text without the credentials that the plugin was given, and without what looks like one.
func (p *credentialPlugin) mask(text string) string {
	var given redact.Redactor
	if plugin := p.config.ExecProvider; plugin != nil {
		// Bring variables and arguments into the form NAME=VALUE, so that the name tells which are credentials.
		settings := p.environment()
		for i, argument := range plugin.Args {
			// For example, "--token" and "abc" become "--token=abc".
			isFlagWithoutValue := strings.HasPrefix(argument, "-") && !strings.Contains(argument, "=")
			if i+1 < len(plugin.Args) && isFlagWithoutValue {
				argument += "=" + plugin.Args[i+1]
			}
			settings = append(settings, argument)
		}

		for _, setting := range settings {
			name, value, _ := strings.Cut(setting, "=")
			// PWD looks like the name of a password, but is the working directory.
			if redact.IsCredential(name) && name != "PWD" {
				given.Add([]any{value})
			}
		}
	}
	return login.Mask(given.Clean(text))
}
