package cluster

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"strings"

	execv1 "k8s.io/client-go/pkg/apis/clientauthentication/v1"
	execv1beta1 "k8s.io/client-go/pkg/apis/clientauthentication/v1beta1"
)

// Check returns all problems that can be found in the options alone, each as an [*OptionError]. It reads
// no file and makes no network call. It does not check the fallback, because the kubeconfig decides which
// of those options are used.
func (c Config) Check() error {
	var errs []error
	if !c.hasKubeconfig() {
		for _, option := range []struct{ name, value string }{
			{"config_context", c.Context},
			{"config_context_cluster", c.ContextCluster},
			{"config_context_auth_info", c.ContextAuthInfo},
		} {
			if option.value != "" {
				errs = append(errs, c.problem(option.name, "it requires a kubeconfig: set config_path, config_paths or config_raw"))
			}
		}
	}
	errs = append(errs, c.checkOrigin(), c.checkConnection(c.Connection))
	return errors.Join(errs...)
}

// checkOrigin returns the contradictions between the options that say where the connection is
// described.
func (c Config) checkOrigin() error {
	var errs []error
	if c.ConfigRaw != "" && len(c.ConfigPaths) > 0 {
		errs = append(errs, c.contradiction("config_raw", "config_paths", "set only one of them"))
	}
	if !c.InCluster {
		return errors.Join(errs...)
	}
	const why = "in_cluster uses the service account and the API server of the pod"
	for _, other := range []struct {
		option string
		set    bool
	}{
		{"config_paths", len(c.ConfigPaths) > 0},
		{"config_raw", c.ConfigRaw != ""},
		{"host", c.Host != ""},
		{"token", c.Token != ""},
		{"username", c.Username != ""},
		{"client_certificate", c.ClientCertificate != ""},
		{"exec", c.Exec != nil},
		{"eks", c.EKS != nil},
	} {
		if other.set {
			errs = append(errs, c.contradiction("in_cluster", other.option, why))
		}
	}
	return errors.Join(errs...)
}

func (c Config) checkConnection(n Connection) error {
	return errors.Join(c.checkServer(n), c.checkCredentials(n), c.checkExec(n.Exec), c.checkEKS(n))
}

func (c Config) checkServer(n Connection) error {
	var errs []error
	if n.Host != "" && !isServer(serverURL(n.Host)) {
		errs = append(errs, c.problem("host", "it must be a URL such as https://cluster.example:6443, or a host and a port"))
	}
	if n.Insecure && n.ClusterCACertificate != "" {
		errs = append(errs, c.contradiction("insecure", "cluster_ca_certificate", "insecure disables the check of the certificate"))
	}
	if n.ClusterCACertificate != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(n.ClusterCACertificate)) {
		errs = append(errs, c.problem("cluster_ca_certificate", notPEM))
	}
	if n.ProxyURL != "" {
		errs = append(errs, c.checkProxy(n.ProxyURL))
	}
	return errors.Join(errs...)
}

// notPEM never quotes the text: it may be a key.
const notPEM = "it must be PEM-encoded. Decode base64 with base64decode(...), and read a file with file(...)"

func (c Config) checkProxy(proxy string) error {
	parsed, err := url.Parse(proxy)
	if err == nil && parsed.Host != "" {
		switch parsed.Scheme {
		case "http", "https", "socks5":
			return nil
		}
	}
	return c.problem("proxy_url", "the proxy must be a URL that begins with http://, https:// or socks5://")
}

// checkCredentials accepts the combinations that client-go accepts. That prefers all other credentials to exec.
func (c Config) checkCredentials(n Connection) error {
	errs := []error{c.checkUser(n)}
	if strings.ContainsAny(strings.TrimSpace(n.Token), " \t\r\n") {
		errs = append(errs, c.problem("token", "it contains white space"))
	}
	switch {
	case n.ClientCertificate != "" && n.ClientKey == "":
		errs = append(errs, c.problem("client_certificate", "it requires client_key"))
	case n.ClientCertificate == "" && n.ClientKey != "":
		errs = append(errs, c.problem("client_key", "it requires client_certificate"))
	case n.ClientCertificate != "":
		errs = append(errs, c.checkKeyPair(n))
	}
	return errors.Join(errs...)
}

// checkUser checks the credentials of HTTP basic authentication.
func (c Config) checkUser(n Connection) error {
	var errs []error
	switch {
	case n.Username == "" && n.Password == "":
		return nil
	case n.Password == "":
		errs = append(errs, c.problem("username", "it requires password"))
	case n.Username == "":
		errs = append(errs, c.problem("password", "it requires username"))
	}
	if n.Token != "" {
		errs = append(errs, c.contradiction("username", "token", "set only one kind of credentials"))
	}
	return errors.Join(errs...)
}

func (c Config) checkKeyPair(n Connection) error {
	_, err := tls.X509KeyPair([]byte(n.ClientCertificate), []byte(n.ClientKey))
	switch {
	case err == nil:
		return nil
	case !strings.Contains(n.ClientCertificate, "-----BEGIN "):
		return c.problem("client_certificate", notPEM)
	case !strings.Contains(n.ClientKey, "-----BEGIN "):
		return c.problem("client_key", notPEM)
	default:
		return c.problem("client_certificate", "it does not match %s: %v", c.origin("client_key"), err)
	}
}

func (c Config) checkExec(exec *Exec) error {
	if exec == nil {
		return nil
	}
	var errs []error
	accepted := []string{execv1.SchemeGroupVersion.String(), execv1beta1.SchemeGroupVersion.String()}
	switch {
	case exec.APIVersion == "":
		errs = append(errs, c.problem("exec.api_version", "it is required and must be one of %s", strings.Join(accepted, ", ")))
	case exec.APIVersion != accepted[0] && exec.APIVersion != accepted[1]:
		errs = append(errs, c.problem("exec.api_version", "%q is not one of %s", exec.APIVersion, strings.Join(accepted, ", ")))
	}
	if exec.Command == "" {
		errs = append(errs, c.problem("exec.command", "it is required"))
	}
	return errors.Join(errs...)
}

// checkChosen returns the problems that only options and kubeconfig together show.
func (c Config) checkChosen(chosen entries) error {
	var errs []error
	server := chosen.cluster.Server
	switch {
	case !isServer(server):
		errs = append(errs, c.problem(c.kubeconfigOption(), "the server of the cluster %q in the kubeconfig %s must be a URL such as "+
			"https://cluster.example:6443", chosen.clusterName, c.files()))
	case strings.HasPrefix(server, "http://") && c.Connection.hasCredentials():
		errs = append(errs, c.problem("host", "the server %s does not use https, so the credentials would not be sent to it", server))
	}
	if chosen.cluster.ProxyURL != "" {
		errs = append(errs, c.checkProxy(chosen.cluster.ProxyURL))
	}
	return errors.Join(errs...)
}

// serverURL adds https:// to a host without a scheme. client-go would use http and send no
// credentials.
func serverURL(host string) string {
	if strings.Contains(host, "://") {
		return host
	}
	return "https://" + host
}

func isServer(text string) bool {
	server, err := url.Parse(text)
	if err != nil {
		return false
	}

	isHTTP := server.Scheme == "https" || server.Scheme == "http"
	hasUserOrQuery := server.User != nil || server.RawQuery != ""
	return isHTTP && server.Hostname() != "" && !hasUserOrQuery
}

// problem returns the problem of one option.
func (c Config) problem(option, format string, args ...any) error {
	return &OptionError{Options: []string{option}, Text: c.origin(option) + ": " + fmt.Sprintf(format, args...)}
}

// contradiction returns the error for two options that exclude each other.
func (c Config) contradiction(first, second, why string) error {
	return &OptionError{
		Options: []string{first, second},
		Text:    fmt.Sprintf("%s and %s are both set: %s", c.origin(first), c.origin(second), why),
	}
}

// origin returns where the value of an option was written.
func (c Config) origin(option string) string {
	if origin, ok := c.Origins[option]; ok {
		return origin
	}
	return option
}
