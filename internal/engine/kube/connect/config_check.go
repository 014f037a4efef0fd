package connect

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
		// These options select entries of a kubeconfig.
		for _, option := range []struct{ name, value string }{
			{"config_context", c.Context},
			{"config_context_cluster", c.ContextCluster},
			{"config_context_auth_info", c.ContextAuthInfo},
		} {
			if option.value != "" {
				errs = append(errs, c.optionError(option.name,
					"it requires a kubeconfig: set config_path, config_paths or config_raw"))
			}
		}
	}

	errs = append(errs, c.checkSources(), c.checkConnection(c.Connection))
	return errors.Join(errs...)
}

// checkSources returns the contradictions between the sources of a connection: kubeconfig files, the text of a
// kubeconfig, and the pod. in_cluster also excludes a host and credentials.
func (c Config) checkSources() error {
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

// checkConnection returns the problems of conn, which is either the options of c or a part of its fallback.
func (c Config) checkConnection(conn Connection) error {
	return errors.Join(c.checkServer(conn), c.checkCredentials(conn), c.checkExec(conn.Exec), c.checkEKS(conn))
}

// checkServer returns the problems of the options that say how to reach and verify the API server.
func (c Config) checkServer(conn Connection) error {
	var errs []error
	if conn.Host != "" && !isServerURL(serverURL(conn.Host)) {
		errs = append(errs, c.optionError("host",
			"it must be a URL such as https://cluster.example:6443, or a host and a port"))
	}
	if conn.Insecure && conn.ClusterCACertificate != "" {
		errs = append(errs, c.contradiction("insecure", "cluster_ca_certificate",
			"insecure disables the check of the certificate"))
	}
	if conn.ClusterCACertificate != "" && !x509.NewCertPool().AppendCertsFromPEM([]byte(conn.ClusterCACertificate)) {
		errs = append(errs, c.optionError("cluster_ca_certificate", notPEM))
	}
	if conn.ProxyURL != "" {
		errs = append(errs, c.checkProxy(conn.ProxyURL))
	}
	return errors.Join(errs...)
}

// notPEM never quotes the text: it may be a key.
const notPEM = "it must be PEM-encoded. Decode base64 with base64decode(...), and read a file with file(...)"

// checkProxy accepts the schemes that client-go supports. The error does not quote the URL, which can have a password.
func (c Config) checkProxy(proxy string) error {
	parsed, err := url.Parse(proxy)
	if err == nil && parsed.Host != "" {
		switch parsed.Scheme {
		case "http", "https", "socks5":
			return nil
		}
	}
	return c.optionError("proxy_url", "the proxy must be a URL that begins with http://, https:// or socks5://")
}

// checkCredentials accepts the combinations that client-go accepts. So exec may stand beside other credentials, which
// client-go then prefers.
func (c Config) checkCredentials(conn Connection) error {
	errs := []error{c.checkBasicAuth(conn)}
	// White space around a token, such as the last line break of a file, is trimmed later.
	if strings.ContainsAny(strings.TrimSpace(conn.Token), " \t\r\n") {
		errs = append(errs, c.optionError("token", "it contains white space"))
	}

	switch {
	case conn.ClientCertificate != "" && conn.ClientKey == "":
		errs = append(errs, c.optionError("client_certificate", "it requires client_key"))
	case conn.ClientCertificate == "" && conn.ClientKey != "":
		errs = append(errs, c.optionError("client_key", "it requires client_certificate"))
	case conn.ClientCertificate != "":
		errs = append(errs, c.checkKeyPair(conn))
	}
	return errors.Join(errs...)
}

// checkBasicAuth checks the credentials of HTTP basic authentication.
func (c Config) checkBasicAuth(conn Connection) error {
	var errs []error
	switch {
	case conn.Username == "" && conn.Password == "":
		return nil
	case conn.Password == "":
		errs = append(errs, c.optionError("username", "it requires password"))
	case conn.Username == "":
		errs = append(errs, c.optionError("password", "it requires username"))
	}
	if conn.Token != "" {
		errs = append(errs, c.contradiction("username", "token", "set only one kind of credentials"))
	}
	return errors.Join(errs...)
}

// checkKeyPair returns an error unless the client's certificate and key fit together. If not, it looks for the usual
// mistake, a text that is not PEM, so that the error names the right option.
func (c Config) checkKeyPair(conn Connection) error {
	_, err := tls.X509KeyPair([]byte(conn.ClientCertificate), []byte(conn.ClientKey))
	switch {
	case err == nil:
		return nil
	case !strings.Contains(conn.ClientCertificate, "-----BEGIN "):
		return c.optionError("client_certificate", notPEM)
	case !strings.Contains(conn.ClientKey, "-----BEGIN "):
		return c.optionError("client_key", notPEM)
	default:
		return c.optionError("client_certificate", "it does not match %s: %v", c.origin("client_key"), err)
	}
}

// checkExec returns the problems of the block exec, which is nil if it is not configured.
func (c Config) checkExec(exec *Exec) error {
	if exec == nil {
		return nil
	}

	var errs []error
	accepted := []string{execv1.SchemeGroupVersion.String(), execv1beta1.SchemeGroupVersion.String()}
	switch {
	case exec.APIVersion == "":
		errs = append(errs, c.optionError("exec.api_version",
			"it is required and must be one of %s", strings.Join(accepted, ", ")))
	case exec.APIVersion != accepted[0] && exec.APIVersion != accepted[1]:
		errs = append(errs, c.optionError("exec.api_version",
			"%q is not one of %s", exec.APIVersion, strings.Join(accepted, ", ")))
	}
	if exec.Command == "" {
		errs = append(errs, c.optionError("exec.command", "it is required"))
	}
	return errors.Join(errs...)
}

// checkChosen returns the problems that only options and kubeconfig together show.
func (c Config) checkChosen(chosen entries) error {
	var errs []error
	server := chosen.cluster.Server
	switch {
	case !isServerURL(server):
		// Check has accepted the option host, so this server is from the kubeconfig.
		errs = append(errs, c.optionError(c.kubeconfigOption(), "the server of the cluster %q in the kubeconfig %s must be a URL such as "+
			"https://cluster.example:6443", chosen.clusterName, c.kubeconfigName()))
	case strings.HasPrefix(server, "http://") && c.Connection.hasCredentials():
		// client-go uses the credentials of a kubeconfig only with TLS, and drops them silently otherwise.
		errs = append(errs, c.optionError("host",
			"the server %s does not use https, so the credentials would not be sent to it", server))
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

// isServerURL reports whether a text is an HTTP or HTTPS URL with a host, and without a user or a query.
func isServerURL(text string) bool {
	server, err := url.Parse(text)
	if err != nil {
		return false
	}

	isHTTP := server.Scheme == "https" || server.Scheme == "http"
	hasUserOrQuery := server.User != nil || server.RawQuery != ""
	return isHTTP && server.Hostname() != "" && !hasUserOrQuery
}

// optionError returns an [*OptionError] about one option. Its text begins with where the option was written.
func (c Config) optionError(option, format string, args ...any) error {
	return &OptionError{Options: []string{option}, Text: c.origin(option) + ": " + fmt.Sprintf(format, args...)}
}

// contradiction returns the error for two options that exclude each other.
func (c Config) contradiction(first, second, why string) error {
	return &OptionError{
		Options: []string{first, second},
		Text:    fmt.Sprintf("%s and %s are both set: %s", c.origin(first), c.origin(second), why),
	}
}

// origin returns where the value of an option was written, such as an environment variable, or else its name.
func (c Config) origin(option string) string {
	if origin, ok := c.Origins[option]; ok {
		return origin
	}
	return option
}
