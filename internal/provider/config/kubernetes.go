package config

import (
	"errors"
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// kubernetesBlock is the provider's "kubernetes" block. It is an object and not a struct with fields, because each
// option can be unknown, and because most options are handled in the same way.
type kubernetesBlock struct{ types.Object }

// textOption is an option of type string.
type textOption struct {
	// env is the environment variable that stands in for the option.
	name, env   string
	description string
	sensitive   bool
	// inKubeconfig means that the option selects an entry of a kubeconfig.
	inKubeconfig bool
	// alternatives are options with the same purpose, such as another kind of login. If the block sets one of them,
	// the environment variable is ignored.
	alternatives []string
	// field returns where the value goes.
	field func(*connect.Config) *string
}

func textOptions() []textOption {
	return []textOption{
		{
			name:         "config_context",
			env:          "KUBE_CTX",
			inKubeconfig: true,
			description:  "Name of the kubeconfig context to use. Default: the current context.",
			field:        func(c *connect.Config) *string { return &c.Context },
		},
		{
			name:         "config_context_cluster",
			env:          "KUBE_CTX_CLUSTER",
			inKubeconfig: true,
			description:  "Name of the kubeconfig cluster to use, instead of the context's cluster.",
			field:        func(c *connect.Config) *string { return &c.ContextCluster },
		},
		{
			name:         "config_context_auth_info",
			env:          "KUBE_CTX_AUTH_INFO",
			inKubeconfig: true,
			description:  "Name of the kubeconfig user to use, instead of the context's user.",
			field:        func(c *connect.Config) *string { return &c.ContextAuthInfo },
		},
		{
			name:         "host",
			env:          "KUBE_HOST",
			alternatives: []string{"config_path", "config_paths"},
			description:  "URL of the API server, or host and port for `https`. It replaces the server in the kubeconfig.",
			field:        func(c *connect.Config) *string { return &c.Host },
		},
		{
			name:        "cluster_ca_certificate",
			env:         "KUBE_CLUSTER_CA_CERT_DATA",
			description: "PEM-encoded CA certificates for the API server.",
			field:       func(c *connect.Config) *string { return &c.ClusterCACertificate },
		},
		{
			name:        "tls_server_name",
			env:         "KUBE_TLS_SERVER_NAME",
			description: "Host name to expect in the server's certificate. Default: the host name of the server.",
			field:       func(c *connect.Config) *string { return &c.TLSServerName },
		},
		{
			name:        "proxy_url",
			env:         "KUBE_PROXY_URL",
			sensitive:   true,
			description: "URL of a proxy for all requests to the API server. It starts with `http://`, `https://` or `socks5://`.",
			field:       func(c *connect.Config) *string { return &c.ProxyURL },
		},
		{
			name:         "token",
			env:          "KUBE_TOKEN",
			sensitive:    true,
			alternatives: []string{"username", "password", "client_certificate", "client_key", "exec", "eks"},
			description: "Bearer token. It replaces all credentials in the kubeconfig. If it can expire before the apply ends, use " +
				"`eks` or `exec` instead.",
			field: func(c *connect.Config) *string { return &c.Token },
		},
		{
			name:         "username",
			env:          "KUBE_USER",
			alternatives: []string{"token", "client_certificate", "client_key", "exec", "eks"},
			description: "User name for HTTP basic authentication, for example with a proxy in front of the API server. It requires " +
				"`password`.",
			field: func(c *connect.Config) *string { return &c.Username },
		},
		{
			name:         "password",
			env:          "KUBE_PASSWORD",
			sensitive:    true,
			alternatives: []string{"token", "client_certificate", "client_key", "exec", "eks"},
			description:  "Password for HTTP basic authentication.",
			field:        func(c *connect.Config) *string { return &c.Password },
		},
		{
			name:         "client_certificate",
			env:          "KUBE_CLIENT_CERT_DATA",
			alternatives: []string{"token", "username", "password", "exec", "eks"},
			description:  "PEM-encoded client certificate. It requires `client_key`.",
			field:        func(c *connect.Config) *string { return &c.ClientCertificate },
		},
		{
			name:         "client_key",
			env:          "KUBE_CLIENT_KEY_DATA",
			sensitive:    true,
			alternatives: []string{"token", "username", "password", "exec", "eks"},
			description:  "PEM-encoded key of the client certificate.",
			field:        func(c *connect.Config) *string { return &c.ClientKey },
		},
	}
}

// kubernetesSchema returns a block and not an attribute, because Terraform ignores misspelt keys of
// nested attributes. The provider would then use the wrong cluster.
func kubernetesSchema() schema.SingleNestedBlock {
	return schema.SingleNestedBlock{
		MarkdownDescription: "Connection to the main cluster. Set a kubeconfig (`config_path`, `config_paths` or `config_raw`), a `host` " +
			"with credentials, or `in_cluster`. You can combine a kubeconfig with a `host` and other credentials. The provider ignores " +
			"`KUBECONFIG`. See the guide \"Connect to clusters\".",
		Attributes: connectionAttributes(describeVariable),
		Blocks:     map[string]schema.Block{"exec": execSchema(), "eks": eksSchema()},
	}
}

// connectionAttributes returns the options of a connection. describeEnv returns the sentence about the environment
// variable of an option, or nothing for a block to which the environment does not apply.
func connectionAttributes(describeEnv func(string) string) map[string]schema.Attribute {
	attributes := map[string]schema.Attribute{
		"config_path": schema.StringAttribute{
			Optional: true,
			MarkdownDescription: strings.TrimSpace("Path of a kubeconfig file. `~` is the home directory. You cannot combine it with " +
				"`config_paths`. " + describeEnv("KUBE_CONFIG_PATH")),
		},
		"config_paths": schema.ListAttribute{
			Optional:    true,
			ElementType: types.StringType,
			MarkdownDescription: strings.TrimSpace("Paths of kubeconfig files to merge. If several files set the same name, the " +
				"first one takes precedence. You cannot combine it with `config_path`. " + describeEnv("KUBE_CONFIG_PATHS")),
		},
		"config_raw": schema.StringAttribute{
			Optional:            true,
			Sensitive:           true,
			MarkdownDescription: "Content of a kubeconfig, instead of a path. You cannot combine it with `config_path` or `config_paths`.",
		},
		"in_cluster": schema.BoolAttribute{
			Optional: true,
			MarkdownDescription: "If `true`, the provider uses the service account of the pod in which Terraform runs. You cannot " +
				"combine it with a kubeconfig, `host` or credentials. Default: `false`.",
		},
		"insecure": schema.BoolAttribute{
			Optional: true,
			MarkdownDescription: strings.TrimSpace("If `true`, the provider accepts any certificate of the server. You cannot combine it " +
				"with `cluster_ca_certificate`. Default: `false`. " + describeEnv("KUBE_INSECURE")),
		},
	}

	for _, option := range textOptions() {
		attributes[option.name] = schema.StringAttribute{
			Optional:            true,
			Sensitive:           option.sensitive,
			MarkdownDescription: strings.TrimSpace(option.description + " " + describeEnv(option.env)),
		}
	}
	return attributes
}

// execSchema has no required attributes, because Terraform would require them even without the
// block. The engine checks them instead.
func execSchema() schema.SingleNestedBlock {
	return schema.SingleNestedBlock{
		MarkdownDescription: "Program that prints credentials, as in a kubeconfig. It runs again when they expire, also during an apply, " +
			"and never has a terminal. It does not run if `token`, `username` or `client_certificate` is set.",
		Attributes: map[string]schema.Attribute{
			"api_version": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "API version of the program's output: `client.authentication.k8s.io/v1` or " +
					"`client.authentication.k8s.io/v1beta1`. It is required.",
			},
			"command": schema.StringAttribute{
				Optional:            true,
				MarkdownDescription: "Name or path of the program. The provider searches `PATH`. It is required.",
			},
			"args": schema.ListAttribute{
				Optional:            true,
				ElementType:         types.StringType,
				MarkdownDescription: "Arguments of the program.",
			},
			"env": schema.MapAttribute{
				Optional:            true,
				Sensitive:           true,
				ElementType:         types.StringType,
				MarkdownDescription: "Environment variables for the program, in addition to those of Terraform.",
			},
		},
	}
}

// describeVariable returns the sentence that names the environment variable in the description of an option.
func describeVariable(variable string) string {
	if variable == "KUBE_CONFIG_PATHS" {
		return "Environment variable: " + wording.Code(variable) + ", a list as in `PATH`."
	}
	return "Environment variable: " + wording.Code(variable) + "."
}

// config merges the block with the KUBE_* environment variables. The block always takes precedence. Origins notes
// which values come from a variable, so that errors can name it.
func (b kubernetesBlock) config(getenv func(string) string) (connect.Config, error) {
	config := connect.Config{Origins: map[string]string{}}
	errs := []error{b.checkEmptyOptions(), b.selectKubeconfigs(&config, getenv)}

	// envTarget gets the values of environment variables. In config, they override a kubeconfig. If the block has a
	// kubeconfig or in_cluster, they go to fallback instead, which only fills in what that leaves open. So a stray
	// KUBE_HOST cannot redirect the provider to another cluster.
	fallback := connect.Config{}
	envTarget := &config
	if b.hasKubeconfig() || b.isTrue("in_cluster") {
		envTarget = &fallback
	}

	if b.isSet("config_raw") {
		config.ConfigRaw = b.text("config_raw")
	}
	config.InCluster = b.isTrue("in_cluster")

	for _, option := range textOptions() {
		value := getenv(option.env)
		// The first match wins, so the variable is only used if the block has neither the option nor an alternative.
		switch {
		case b.isSet(option.name):
			*option.field(&config) = b.text(option.name)
			continue
		case value == "" || slices.ContainsFunc(option.alternatives, b.isSet):
			continue
		case !option.inKubeconfig:
			// A setting of the connection itself, such as KUBE_HOST or KUBE_TOKEN.
			*option.field(envTarget) = value
		case len(config.ConfigPaths) > 0 || config.ConfigRaw != "":
			// A variable such as KUBE_CTX selects an entry of a kubeconfig. Without a kubeconfig, it is ignored.
			*option.field(&config) = value
		}
		config.Origins[option.name] = variableOrigin(option.env)
	}

	errs = append(errs, b.mergeInsecure(&config, envTarget, getenv))
	config.Exec = b.exec()
	config.EKS = b.eks()
	config.Fallback = fallback.Connection
	return config, errors.Join(errs...)
}

// selectKubeconfigs sets config.ConfigPaths from the block or, if that names no cluster, from the environment.
func (b kubernetesBlock) selectKubeconfigs(config *connect.Config, getenv func(string) string) error {
	envPath := getenv("KUBE_CONFIG_PATH")
	envPaths := getenv("KUBE_CONFIG_PATHS")

	// The first four cases are those of the block, which takes precedence over the environment. In each group, the
	// error for two competing settings comes first. Two variables with the same value do not compete.
	switch {
	case b.isSet("config_path") && b.isSet("config_paths"):
		return b.optionError("config_path", "config_path and config_paths are both set: remove one of them")
	case b.isSet("config_path"):
		config.ConfigPaths = []string{b.text("config_path")}
		config.Origins["config_paths"] = "config_path"
	case b.isSet("config_paths"):
		config.ConfigPaths = values.StringsOr(b.option("config_paths").(types.List), nil)
	case b.isSet("host"), b.isSet("config_raw"), b.isTrue("in_cluster"):
		// A kubeconfig from the environment has credentials for another host.
	case envPath != "" && envPaths != "" && envPath != envPaths:
		return b.optionError("config_path",
			"the environment variables KUBE_CONFIG_PATH and KUBE_CONFIG_PATHS are different: unset one of them")
	case envPath != "":
		config.ConfigPaths = []string{envPath}
		config.Origins["config_paths"] = variableOrigin("KUBE_CONFIG_PATH")
	case envPaths != "":
		// A list such as "$UNSET:/a/config" has an empty entry.
		config.ConfigPaths = slices.DeleteFunc(filepath.SplitList(envPaths), func(path string) bool { return path == "" })
		config.Origins["config_paths"] = variableOrigin("KUBE_CONFIG_PATHS")
	}
	return nil
}

// mergeInsecure merges the option insecure with KUBE_INSECURE, whose value goes to envTarget. insecure cannot be
// combined with a CA certificate. If the block sets one of the two, the other one from the environment does not
// count.
func (b kubernetesBlock) mergeInsecure(config, envTarget *connect.Config, getenv func(string) string) error {
	if b.isSet("insecure") {
		config.Insecure = b.option("insecure").(types.Bool).ValueBool()
		if config.Insecure && !b.isSet("cluster_ca_certificate") {
			// Drop the certificate from KUBE_CLUSTER_CA_CERT_DATA, if there is one.
			config.ClusterCACertificate = ""
		}
		return nil
	}

	const env = "KUBE_INSECURE"
	value := getenv(env)
	if value == "" || b.isSet("cluster_ca_certificate") {
		return nil
	}
	insecure, err := strconv.ParseBool(value)
	if err != nil {
		return b.optionError("insecure", "%s must be true or false, got %q", variableOrigin(env), value)
	}

	envTarget.Insecure = insecure
	config.Origins["insecure"] = variableOrigin(env)
	return nil
}

// exec reads the nested "exec" block. It returns nil if the configuration has none.
func (b kubernetesBlock) exec() *connect.Exec {
	block, ok := b.option("exec").(types.Object)
	if !ok || block.IsNull() {
		return nil
	}

	attributes := block.Attributes()
	exec := &connect.Exec{
		APIVersion: attributes["api_version"].(types.String).ValueString(),
		Command:    attributes["command"].(types.String).ValueString(),
		Args:       values.StringsOr(attributes["args"].(types.List), nil),
		Env:        map[string]string{},
	}
	for name, value := range attributes["env"].(types.Map).Elements() {
		exec.Env[name] = value.(types.String).ValueString()
	}
	return exec
}

// checkEmptyOptions returns an error for each option that is set but empty. The environment does not
// replace such an option, because a value that is empty by mistake would select another cluster.
func (b kubernetesBlock) checkEmptyOptions() error {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(b.Attributes())) {
		if isEmpty(b.option(name)) && !b.isUnusedCredential(name) {
			errs = append(errs, b.optionError(name, "the option %s is empty: set a value, or null to use the default", name))
		}
	}
	return errors.Join(errs...)
}

// isUnusedCredential reports whether an option is an empty credential in a block that has a host and another login.
// That is no mistake: the providers of clouds return empty strings for the kinds of credentials that a cluster does
// not use.
func (b kubernetesBlock) isUnusedCredential(name string) bool {
	has := func(name string) bool { return b.isSet(name) && !isEmpty(b.option(name)) }

	credentials := []string{"token", "username", "password", "client_certificate", "client_key"}
	isEmptyCredential := slices.Contains(credentials, name) && b.text(name) == ""
	logins := []string{"exec", "eks", "token", "username", "client_certificate"}
	return isEmptyCredential && has("host") && slices.ContainsFunc(logins, has)
}

// isEmpty reports whether a value is an empty text, an empty list, or a list with an empty text.
func isEmpty(value attr.Value) bool {
	switch value := value.(type) {
	case types.String:
		return !value.IsNull() && !value.IsUnknown() && strings.TrimSpace(value.ValueString()) == ""
	case types.List:
		return !value.IsNull() && !value.IsUnknown() &&
			(len(value.Elements()) == 0 || slices.ContainsFunc(value.Elements(), isEmptyOrNull))
	default:
		return false
	}
}

func isEmptyOrNull(value attr.Value) bool { return value.IsNull() || isEmpty(value) }

// hasKubeconfig reports whether the block sets a kubeconfig.
func (b kubernetesBlock) hasKubeconfig() bool {
	return b.isSet("config_path") || b.isSet("config_paths") || b.isSet("config_raw")
}

func (b kubernetesBlock) isTrue(name string) bool {
	value, ok := b.option(name).(types.Bool)
	return ok && value.ValueBool()
}

// option returns the value of an option or a nested block. It is nil if the block is absent, or has no such option.
func (b kubernetesBlock) option(name string) attr.Value { return b.Attributes()[name] }

func (b kubernetesBlock) text(name string) string {
	return b.option(name).(types.String).ValueString()
}

// isSet reports whether the configuration sets an option, such as "host". For an option of a nested block, such as
// "exec.command", it reports whether that block exists.
func (b kubernetesBlock) isSet(name string) bool {
	name, _, _ = strings.Cut(name, ".")
	value := b.option(name)
	return value != nil && !value.IsNull()
}

func (b kubernetesBlock) optionError(option, format string, args ...any) error {
	return &connect.OptionError{Options: []string{option}, Text: fmt.Sprintf(format, args...)}
}

// variableOrigin names an environment variable as the origin of a value, for messages.
func variableOrigin(name string) string { return "the environment variable " + name }
