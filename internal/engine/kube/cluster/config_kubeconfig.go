package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// entries are the cluster and the user that a Config chooses. Without a
// kubeconfig both are empty.
type entries struct {
	clusterName string
	cluster     api.Cluster
	userName    string
	user        api.AuthInfo
}

// load reads the kubeconfig files. It returns nil if there are none.
func (c Config) load() (clientcmd.ConfigAccess, *api.Config, error) {
	// The default rules would read KUBECONFIG and the home directory.
	rules := &clientcmd.ClientConfigLoadingRules{}
	if c.ConfigRaw != "" {
		kubeconfig, err := clientcmd.Load([]byte(c.ConfigRaw))
		if err != nil {
			// The parser quotes the text, which contains credentials.
			return rules, nil, c.problem("config_raw", "it is not a valid kubeconfig (details are omitted, because they could contain credentials)")
		}
		return rules, kubeconfig, nil
	}
	if len(c.ConfigPaths) == 0 {
		return rules, nil, nil
	}
	var errs []error
	for _, path := range c.ConfigPaths {
		file, err := c.kubeconfigFile(path)
		errs = append(errs, err)
		rules.Precedence = append(rules.Precedence, file)
	}
	if err := errors.Join(errs...); err != nil {
		return rules, nil, err
	}
	kubeconfig, err := rules.Load()
	if err != nil {
		text, _, _ := strings.Cut(err.Error(), "; json parse error")
		return rules, nil, c.problem("config_paths", "it is not a valid kubeconfig: %s", text)
	}
	return rules, kubeconfig, nil
}

// kubeconfigFile makes the path of a kubeconfig absolute; "~" is the home
// directory.
func (c Config) kubeconfigFile(path string) (string, error) {
	file := path
	if file == "~" || strings.HasPrefix(filepath.ToSlash(file), "~/") {
		home, err := os.UserHomeDir()
		if err != nil {
			return "", c.problem("config_paths", "the ~ in %q cannot be resolved: %v", path, err)
		}
		file = filepath.Join(home, file[1:])
	}
	file, err := filepath.Abs(file)
	if err != nil {
		return "", c.problem("config_paths", "%v", err)
	}
	info, err := os.Stat(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", c.problem("config_paths", "the kubeconfig %q does not exist", file)
	case err != nil:
		return "", c.problem("config_paths", "%v", err)
	case info.IsDir():
		return "", c.problem("config_paths", "%q is a directory, not a kubeconfig", file)
	}
	return file, nil
}

// choose selects the cluster and the user of the kubeconfig.
func (c Config) choose(kubeconfig *api.Config) (entries, error) {
	chosen := entries{clusterName: "provider", userName: "provider"}
	if kubeconfig == nil {
		return chosen, nil
	}
	context, err := c.chooseContext(kubeconfig)
	if err != nil {
		return chosen, err
	}
	return chosen, errors.Join(
		c.chooseCluster(&chosen, context, kubeconfig),
		c.chooseUser(&chosen, context, kubeconfig),
	)
}

// chooseContext selects the context. It returns an empty one if there is none and the options
// provide everything that it would.
func (c Config) chooseContext(kubeconfig *api.Config) (*api.Context, error) {
	name := c.Context
	if name == "" {
		name = kubeconfig.CurrentContext
	}
	context, found := kubeconfig.Contexts[name]
	switch {
	case found:
		return context, nil
	case c.Context != "":
		return nil, c.missing("config_context", named("context", name), "contexts", namesOf(kubeconfig.Contexts))
	case name != "":
		return nil, c.missing(c.kubeconfigOption(), named("current-context", name), "contexts", namesOf(kubeconfig.Contexts))
	case c.ContextCluster != "" || c.Host != "":
		return &api.Context{}, nil
	default:
		return nil, c.missing(c.kubeconfigOption(), "current-context, so config_context must be set", "contexts", namesOf(kubeconfig.Contexts))
	}
}

func (c Config) chooseCluster(chosen *entries, context *api.Context, kubeconfig *api.Config) error {
	name := context.Cluster
	option := c.kubeconfigOption()
	if c.ContextCluster != "" {
		name = c.ContextCluster
		option = "config_context_cluster"
	}
	if name == "" && c.Host != "" {
		return nil
	}
	found, ok := kubeconfig.Clusters[name]
	if !ok {
		return c.missing(option, named("cluster", name), "clusters", namesOf(kubeconfig.Clusters))
	}
	if found.Server == "" && c.Host == "" {
		return c.problem(option, "the cluster %q of the kubeconfig %s has no server", name, c.files())
	}
	chosen.clusterName = name
	chosen.cluster = *found.DeepCopy()
	if found.Server != "" {
		chosen.cluster.Server = serverURL(found.Server)
	}
	return nil
}

// chooseUser selects the user. It leaves the user empty if the context has none, or if the options
// provide credentials.
func (c Config) chooseUser(chosen *entries, context *api.Context, kubeconfig *api.Config) error {
	name := context.AuthInfo
	option := c.kubeconfigOption()
	if c.ContextAuthInfo != "" {
		name = c.ContextAuthInfo
		option = "config_context_auth_info"
	}
	found, ok := kubeconfig.AuthInfos[name]
	replacedByOptions := c.ContextAuthInfo == "" && c.Connection.hasCredentials()
	switch {
	case ok:
		chosen.userName = name
		chosen.user = *found.DeepCopy()
	case name == "" || replacedByOptions:
		return nil
	default:
		return c.missing(option, named("user", name), "users", namesOf(kubeconfig.AuthInfos))
	}
	if chosen.user.Exec != nil {
		// A provider has no terminal for questions.
		chosen.user.Exec.InteractiveMode = api.NeverExecInteractiveMode
	}
	return nil
}

func (e *entries) hasCredentials() bool {
	u := e.user
	return u.Token != "" || u.TokenFile != "" || u.ClientCertificate != "" || len(u.ClientCertificateData) > 0 ||
		u.Username != "" || u.Password != "" || u.Exec != nil || u.AuthProvider != nil
}

// missing returns an error that lists what the kubeconfig has instead of the requested entry.
func (c Config) missing(option, wanted, kind string, have []string) error {
	if len(have) == 0 {
		have = []string{"none"}
	}
	return c.problem(option, "the kubeconfig %s has no %s; available %s: %s", c.files(), wanted, kind, strings.Join(have, ", "))
}

// files names the kubeconfig in messages.
func (c Config) files() string {
	if c.ConfigRaw != "" {
		return "of config_raw"
	}
	return strings.Join(c.ConfigPaths, ", ")
}

// kubeconfigOption returns the name of the option that provides the kubeconfig.
func (c Config) kubeconfigOption() string {
	if c.ConfigRaw != "" {
		return "config_raw"
	}
	return "config_paths"
}

// hasKubeconfig reports whether a kubeconfig is configured.
func (c Config) hasKubeconfig() bool { return len(c.ConfigPaths) > 0 || c.ConfigRaw != "" }

func named(kind, name string) string { return fmt.Sprintf("%s %q", kind, name) }

func namesOf[T any](entries map[string]T) []string { return slices.Sorted(maps.Keys(entries)) }
