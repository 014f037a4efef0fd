package connect

import (
	"errors"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	// Users of kubeconfig files that authenticate with auth-provider "oidc".
	_ "k8s.io/client-go/plugin/pkg/client/auth/oidc"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/client-go/tools/clientcmd/api"
)

// UserAgent names this provider in the audit log of the API server.
const UserAgent = "terraform-provider-component"

// Config says how to reach an API server. The zero value configures nothing. It may contain secrets
// and is never printed.
type Config struct {
	// ConfigPaths are kubeconfig files. Several are merged: the first one
	// that sets a name wins.
	ConfigPaths []string
	// ConfigRaw is the text of a kubeconfig, instead of files.
	ConfigRaw string
	// InCluster uses the service account of the pod in which the process runs, and its API server.
	InCluster bool
	// Context, ContextCluster and ContextAuthInfo select entries of the kubeconfig; the default is
	// its current context.
	Context         string
	ContextCluster  string
	ContextAuthInfo string

	// Connection takes precedence over the kubeconfig.
	Connection
	// Fallback fills in what neither Connection nor the kubeconfig sets. It holds the settings of
	// the environment, which therefore cannot change a cluster that the configuration names.
	Fallback Connection

	// Name is the name of the cluster in messages; empty for the main cluster.
	Name string
	// Origins says where the values of options were written, if that is not the option itself.
	// Messages mention it.
	Origins map[string]string
}

// Connection holds the options that do not need a kubeconfig. Certificates and keys are PEM texts.
type Connection struct {
	// Host is a URL, or host and port, which means https.
	Host                 string
	ClusterCACertificate string
	Insecure             bool
	TLSServerName        string
	ProxyURL             string

	// The credentials: any of them replaces all those of the kubeconfig's
	// user, so that no request carries two identities.
	Token             string
	Username          string
	Password          string
	ClientCertificate string
	ClientKey         string
	Exec              *Exec
	EKS               *EKS
}

// Exec is a program that prints credentials. It runs again when they expire, and never has a
// terminal.
type Exec struct {
	APIVersion string
	Command    string
	Args       []string
	Env        map[string]string
}

// IsEmpty reports whether the configuration has neither a source of a connection nor credentials. The fallback does
// not count.
func (c Config) IsEmpty() bool {
	return !c.hasKubeconfig() && !c.InCluster && c.Host == "" && !c.hasCredentials()
}

// Secrets returns the values of the configuration that must not be printed. It reads no file, so it lacks the
// credentials in the files of ConfigPaths.
func (c Config) Secrets() []string {
	all := []string{c.Token, c.Password, c.ClientKey, c.Fallback.Token, c.Fallback.Password, c.Fallback.ClientKey}

	for _, proxy := range []string{c.ProxyURL, c.Fallback.ProxyURL} {
		if parsed, err := url.Parse(proxy); err == nil && parsed.User != nil {
			password, _ := parsed.User.Password()
			all = append(all, password)
		}
	}

	if c.Exec != nil {
		all = slices.AppendSeq(all, maps.Values(c.Exec.Env))
	}
	// [Config.REST] reports a kubeconfig that cannot be parsed, without quoting it.
	if kubeconfig, err := clientcmd.Load([]byte(c.ConfigRaw)); err == nil {
		all = append(all, secretsIn(kubeconfig)...)
	}

	return slices.DeleteFunc(all, func(text string) bool { return text == "" })
}

// secretsIn returns the tokens, passwords and keys in a kubeconfig, and the environment of its credential plugins.
func secretsIn(kubeconfig *api.Config) []string {
	var all []string
	for _, user := range kubeconfig.AuthInfos {
		all = append(all, user.Token, user.Password, string(user.ClientKeyData))
		if user.Exec != nil {
			for _, variable := range user.Exec.Env {
				all = append(all, variable.Value)
			}
		}
	}
	return all
}

// OptionError is a problem of one or more options of a [Config]. Its text
// names them, and where they were written.
type OptionError struct {
	// Options are named as in the provider's block kubernetes; the first one
	// is the one to edit.
	Options []string
	Text    string
}

func (e *OptionError) Error() string { return e.Text }

// ErrNotConfigured is the error if a [Config] does not name a cluster. Callers know how their users
// can configure one.
var ErrNotConfigured = errors.New("no cluster is configured")

// REST returns the client configuration. It makes no network call and reports all problems
// together. The result always names a server; client-go's default, localhost, is never used.
func (c Config) REST() (*rest.Config, error) {
	if !c.hasKubeconfig() && !c.InCluster && c.Host == "" {
		// Nothing names a server.
		return nil, errors.Join(ErrNotConfigured, c.Check())
	}

	rules, kubeconfig, err := c.loadKubeconfig()
	if err := errors.Join(c.Check(), err); err != nil {
		return nil, err
	}

	// Begin with the cluster and the user of the kubeconfig, or with those of the pod. Check has refused both
	// together.
	chosen, err := c.chooseEntries(kubeconfig)
	if c.InCluster {
		chosen, err = c.podEntries(podFiles)
	}
	if err != nil {
		return nil, err
	}

	// The options take precedence over these entries. The environment only fills in what is still unset, and only that
	// part of it is checked.
	chosen.override(c.Connection)
	fallback := chosen.keepUnset(c.Fallback, c.hasCredentials())
	chosen.override(fallback)
	if err := errors.Join(c.checkConnection(fallback), c.checkChosen(chosen)); err != nil {
		return nil, err
	}

	config, err := chosen.restConfig(rules)
	if err == nil && c.EKS != nil {
		// A kubeconfig cannot express this login, so a transport adds the token to each request.
		config.Wrap(newRenewedToken(c.EKS.token).wrap)
	}
	return config, err
}

// restConfig passes the chosen entries to clientcmd, as a kubeconfig with a single context.
func (e entries) restConfig(rules clientcmd.ConfigAccess) (*rest.Config, error) {
	const only = "component"
	kubeconfig := api.NewConfig()
	kubeconfig.Clusters[e.clusterName] = &e.cluster
	kubeconfig.AuthInfos[e.userName] = &e.user
	kubeconfig.Contexts[only] = &api.Context{Cluster: e.clusterName, AuthInfo: e.userName}

	builder := clientcmd.NewNonInteractiveClientConfig(*kubeconfig, only, &clientcmd.ConfigOverrides{}, rules)
	config, err := builder.ClientConfig()
	if err != nil {
		return nil, fmt.Errorf("the configuration of the cluster cannot be used: %w", err)
	}

	Tune(config)
	return config, nil
}

// Tune sets the options that all connections have in common.
func Tune(config *rest.Config) {
	config.UserAgent = UserAgent
	// The API server limits the rate itself (priority and fairness).
	config.QPS = -1
	// A timeout would also end watches. boundRequests limits all other requests.
	config.Timeout = 0
}

// override replaces the settings from the kubeconfig with those options of a connection that are set.
func (e *entries) override(c Connection) {
	if c.Host != "" {
		e.cluster.Server = serverURL(c.Host)
		// The name in the certificate belonged to the server that is replaced.
		e.cluster.TLSServerName = ""
	}
	if c.Insecure || c.ClusterCACertificate != "" {
		// Either option replaces both settings, because client-go refuses a CA together with insecure.
		e.cluster.InsecureSkipTLSVerify = c.Insecure
		e.cluster.CertificateAuthority = ""
		e.cluster.CertificateAuthorityData = []byte(c.ClusterCACertificate)
	}
	if c.TLSServerName != "" {
		e.cluster.TLSServerName = c.TLSServerName
	}
	if c.ProxyURL != "" {
		e.cluster.ProxyURL = c.ProxyURL
	}
	if c.hasCredentials() {
		e.setCredentials(c)
	}
}

// keepUnset returns a connection without the options that the entries already set. loggedIn means that the provider's
// options have credentials. The entries do not show that for a login to EKS.
func (e *entries) keepUnset(c Connection, loggedIn bool) Connection {
	if e.cluster.Server != "" {
		c.Host = ""
	}
	// Insecure and the CA are one decision: how to verify the server.
	hasCA := e.cluster.CertificateAuthority != "" || len(e.cluster.CertificateAuthorityData) > 0
	if e.cluster.InsecureSkipTLSVerify || hasCA {
		c.Insecure = false
		c.ClusterCACertificate = ""
	}
	if e.cluster.TLSServerName != "" {
		c.TLSServerName = ""
	}
	if e.cluster.ProxyURL != "" {
		c.ProxyURL = ""
	}
	// Credentials are never mixed from two places.
	if loggedIn || e.hasCredentials() {
		c.Token = ""
		c.Username = ""
		c.Password = ""
		c.ClientCertificate = ""
		c.ClientKey = ""
		c.Exec = nil
	}
	return c
}

// setCredentials replaces all credentials with those of the connection. The impersonation of the
// kubeconfig's user stays, since it restricts permissions.
func (e *entries) setCredentials(c Connection) {
	e.user = api.AuthInfo{
		Impersonate:           e.user.Impersonate,
		ImpersonateUID:        e.user.ImpersonateUID,
		ImpersonateGroups:     e.user.ImpersonateGroups,
		ImpersonateUserExtra:  e.user.ImpersonateUserExtra,
		Token:                 strings.TrimSpace(c.Token),
		Username:              c.Username,
		Password:              c.Password,
		ClientCertificateData: []byte(c.ClientCertificate),
		ClientKeyData:         []byte(c.ClientKey),
		Exec:                  c.Exec.config(),
	}
}

// hasCredentials reports whether any option for a login is set, even if it is incomplete.
func (c Connection) hasCredentials() bool {
	return c.Token != "" || c.Username != "" || c.Password != "" || c.ClientCertificate != "" || c.ClientKey != "" ||
		c.Exec != nil || c.EKS != nil
}

// config returns the exec entry of a kubeconfig's user, or nil if no plugin is configured.
func (e *Exec) config() *api.ExecConfig {
	if e == nil {
		return nil
	}

	config := &api.ExecConfig{
		APIVersion:      e.APIVersion,
		Command:         e.Command,
		Args:            e.Args,
		InteractiveMode: api.NeverExecInteractiveMode,
	}
	for name, value := range e.Env {
		config.Env = append(config.Env, api.ExecEnvVar{Name: name, Value: value})
	}
	// client-go shares the credentials of equal configurations, so the order must be stable.
	slices.SortFunc(config.Env, func(a, b api.ExecEnvVar) int { return strings.Compare(a.Name, b.Name) })
	return config
}
