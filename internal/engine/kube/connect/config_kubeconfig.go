package connect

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

// entries are the cluster and the user that a Config chooses, as a kubeconfig has them. Without a kubeconfig, both
// begin empty, and the options fill them.
type entries struct {
	clusterName string
	cluster     api.Cluster
	userName    string
	user        api.AuthInfo
}

// loadKubeconfig parses ConfigRaw, or merges the files of ConfigPaths. The kubeconfig is nil if neither is set. The
// first result tells client-go which files were read.
func (c Config) loadKubeconfig() (clientcmd.ConfigAccess, *api.Config, error) {
	// The default rules would read KUBECONFIG and the home directory.
	rules := &clientcmd.ClientConfigLoadingRules{}
	if c.ConfigRaw != "" {
		kubeconfig, err := clientcmd.Load([]byte(c.ConfigRaw))
		if err != nil {
			// The parser quotes the text, which contains credentials.
			return rules, nil, c.optionError("config_raw",
				"it is not a valid kubeconfig (details are omitted, because they could contain credentials)")
		}
		return rules, kubeconfig, nil
	}
	if len(c.ConfigPaths) == 0 {
		return rules, nil, nil
	}

	var errs []error
	// client-go would skip a file that does not exist, so each is checked first.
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
		// For a file that is no YAML mapping, client-go appends the names of its Go types. Leave these out.
		text, _, _ := strings.Cut(err.Error(), "; json parse error")
		// If two users have the same name, it appends all users with their tokens.
		text, _, _ = strings.Cut(text, " in list: ")
		return rules, nil, c.optionError("config_paths", "it is not a valid kubeconfig: %s", text)
	}
	return rules, kubeconfig, nil
}

// kubeconfigFile returns the absolute path of a kubeconfig, in which "~" is the home directory. It fails if there is
// no such file.
func (c Config) kubeconfigFile(path string) (string, error) {
	file := path
	if file == "~" || strings.HasPrefix(filepath.ToSlash(file), "~/") {
		home, err := os.UserHomeDir()
		if err != nil {
			return "", c.optionError("config_paths", "the ~ in %q cannot be resolved: %v", path, err)
		}
		file = filepath.Join(home, file[1:])
	}
	file, err := filepath.Abs(file)
	if err != nil {
		return "", c.optionError("config_paths", "%v", err)
	}

	info, err := os.Stat(file)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return "", c.optionError("config_paths", "the kubeconfig %q does not exist", file)
	case err != nil:
		return "", c.optionError("config_paths", "%v", err)
	case info.IsDir():
		return "", c.optionError("config_paths", "%q is a directory, not a kubeconfig", file)
	}
	return file, nil
}

// chooseEntries selects the cluster and the user of the kubeconfig. Without one, the entries have only names.
func (c Config) chooseEntries(kubeconfig *api.Config) (entries, error) {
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

// chooseContext returns the context that config_context names, or else the kubeconfig's current context.
func (c Config) chooseContext(kubeconfig *api.Config) (*api.Context, error) {
	name := c.Context
	if name == "" {
		name = kubeconfig.CurrentContext
	}

	// A name that is given must exist, so those errors come before the case that needs no context.
	context, found := kubeconfig.Contexts[name]
	switch {
	case found:
		return context, nil
	case c.Context != "":
		return nil, c.missingEntryError("config_context",
			describeEntry("context", name), "contexts", namesOf(kubeconfig.Contexts))
	case name != "":
		return nil, c.missingEntryError(c.kubeconfigOption(),
			describeEntry("current-context", name), "contexts", namesOf(kubeconfig.Contexts))
	case c.ContextCluster != "" || c.Host != "":
		// No context is named, but the options say which cluster to use.
		return &api.Context{}, nil
	default:
		return nil, c.missingEntryError(c.kubeconfigOption(),
			"current-context, so config_context must be set", "contexts", namesOf(kubeconfig.Contexts))
	}
}

// chooseCluster copies into chosen the cluster that config_context_cluster names, or else that of the context.
func (c Config) chooseCluster(chosen *entries, context *api.Context, kubeconfig *api.Config) error {
	// option is where the name comes from, and so what an error tells the user to edit.
	name := context.Cluster
	option := c.kubeconfigOption()
	if c.ContextCluster != "" {
		name = c.ContextCluster
		option = "config_context_cluster"
	}
	if name == "" && c.Host != "" {
		// The option host stands in for the cluster.
		return nil
	}

	found, ok := kubeconfig.Clusters[name]
	if !ok {
		return c.missingEntryError(option, describeEntry("cluster", name), "clusters", namesOf(kubeconfig.Clusters))
	}
	if found.Server == "" && c.Host == "" {
		return c.optionError(option, "the cluster %q of the kubeconfig %s has no server", name, c.kubeconfigName())
	}

	chosen.clusterName = name
	chosen.cluster = *found.DeepCopy()
	if found.Server != "" {
		chosen.cluster.Server = serverURL(found.Server)
	}
	return nil
}

// chooseUser copies into chosen the user that config_context_auth_info names, or else that of the context.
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
		// The context has no user. Or its user is missing, which does not matter beside the options' credentials.
		return nil
	default:
		return c.missingEntryError(option, describeEntry("user", name), "users", namesOf(kubeconfig.AuthInfos))
	}

	if chosen.user.Exec != nil {
		// A provider has no terminal for questions.
		chosen.user.Exec.InteractiveMode = api.NeverExecInteractiveMode
	}
	return nil
}

// hasCredentials reports whether the chosen user has any way to log in.
func (e *entries) hasCredentials() bool {
	u := e.user
	return u.Token != "" || u.TokenFile != "" || u.ClientCertificate != "" || len(u.ClientCertificateData) > 0 ||
		u.Username != "" || u.Password != "" || u.Exec != nil || u.AuthProvider != nil
}

// missingEntryError returns an error that lists what the kubeconfig has instead of the wanted entry.
func (c Config) missingEntryError(option, wanted, kind string, have []string) error {
	if len(have) == 0 {
		have = []string{"none"}
	}
	return c.optionError(option,
		"the kubeconfig %s has no %s; available %s: %s", c.kubeconfigName(), wanted, kind, strings.Join(have, ", "))
}

// kubeconfigName names the kubeconfig in messages.
func (c Config) kubeconfigName() string {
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

// describeEntry names an entry of a kubeconfig in a message, such as: context "prod".
func describeEntry(kind, name string) string { return fmt.Sprintf("%s %q", kind, name) }

func namesOf[T any](entries map[string]T) []string { return slices.Sorted(maps.Keys(entries)) }
