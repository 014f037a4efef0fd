package config

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/test/support/tfvalue"
)

type (
	attributes = tfvalue.Attributes
	notKnown   = tfvalue.Unknown
)

// providerConfig makes a configuration of the provider.
func providerConfig(t *testing.T, config attributes) tfsdk.Config {
	t.Helper()
	schema := Schema()
	return tfsdk.Config{Schema: schema, Raw: tfvalue.Raw(t, schema.Type().TerraformType(t.Context()), config)}
}

// settingsFrom reads a configuration with an environment.
func settingsFrom(t *testing.T, config attributes, env map[string]string) *Settings {
	t.Helper()
	have, diags := Read(t.Context(), providerConfig(t, config), func(name string) string { return env[name] })
	if diags.HasError() {
		t.Fatal(diags)
	}
	return have
}

func TestSettingsDefaults(t *testing.T) {
	want := &Settings{
		OnUnreachable:          UnreachableIsError,
		PlanDetails:            DetailsOfChanges,
		AnnotationPrefix:       "terraform-provider-component",
		FieldManager:           "terraform-provider-component",
		ReclaimedFieldManagers: []string{"kubectl"},
		AdoptedFieldManagers:   []string{"helm", "Terraform", "kustomize-controller", "argocd-controller"},
		MaxConcurrentRequests:  16,
		Cluster:                connect.Config{Origins: map[string]string{}},
	}
	if diff := cmp.Diff(want, settingsFrom(t, attributes{}, nil)); diff != "" {
		t.Error(diff)
	}
}

func TestSettingsTopLevel(t *testing.T) {
	have := settingsFrom(t, attributes{
		"annotation_prefix": "example.com", "field_manager": "fm", "cluster_id": "blue", "max_concurrent_requests": 4,
		"reclaimed_field_managers": []any{}, "adopted_field_managers": []any{"helm"},
		"readiness_rules": "kstatus", "ready_when": map[string]any{"A.b": "true"}, "failed_when": map[string]any{"A.b": "false"},
	}, nil)
	want := &Settings{
		OnUnreachable: UnreachableIsError, PlanDetails: DetailsOfChanges,
		AnnotationPrefix: "example.com", FieldManager: "fm", ClusterID: "blue", MaxConcurrentRequests: 4,
		ReclaimedFieldManagers: []string{}, AdoptedFieldManagers: []string{"helm"},
		Readiness: component.Readiness{ReadyWhen: map[string]string{"A.b": "true"}, FailedWhen: map[string]string{"A.b": "false"}, KstatusOnly: true},
	}
	if diff := cmp.Diff(want, have, cmpopts.IgnoreFields(Settings{}, "Cluster")); diff != "" {
		t.Error(diff)
	}
}

// Each option that is a text, alone: from the block, from the environment, and
// from both.
func TestEveryTextOption(t *testing.T) {
	for _, option := range textOptions() {
		t.Run(option.name, func(t *testing.T) {
			env := map[string]string{option.env: "environment"}
			block := attributes{option.name: "block"}
			// What an option needs in order to mean something.
			base := map[string]string{}
			if option.inKubeconfig {
				base["KUBE_CONFIG_PATH"], env["KUBE_CONFIG_PATH"] = "/a", "/a"
			}
			for _, test := range []struct {
				name, want string
				block      any
				env        map[string]string
				refused    bool
			}{
				{"in the block", "block", block, base, false},
				{"in the environment", "environment", nil, env, false},
				{"in both", "block", block, env, false},
				{"in neither", "", nil, base, false},
				{"null in the block", "environment", attributes{option.name: nil}, env, false},
				{"empty in the block", "", attributes{option.name: ""}, env, true},
			} {
				have := settingsFrom(t, attributes{"kubernetes": test.block}, test.env)
				if value := *option.field(&have.Cluster); value != test.want {
					t.Errorf("%s: %q, want %q", test.name, value, test.want)
				}
				if test.refused != (have.ConfigError != nil) {
					t.Errorf("%s: error %v", test.name, have.ConfigError)
				}
				if fromEnv := test.want == "environment"; fromEnv != (have.Cluster.Origins[option.name] == "the environment variable "+option.env) {
					t.Errorf("%s: origins %v", test.name, have.Cluster.Origins)
				}
			}
			unknown := settingsFrom(t, attributes{"kubernetes": attributes{option.name: notKnown{}}}, env)
			if diff := cmp.Diff([]string{"kubernetes." + option.name}, unknown.Unknown); diff != "" {
				t.Error(diff)
			}
			if diff := cmp.Diff(connect.Config{}, unknown.Cluster); diff != "" {
				t.Errorf("an unknown option was replaced: %s", diff)
			}
		})
	}
}

func TestUnknown(t *testing.T) {
	tests := map[string]struct {
		config attributes
		want   []string
	}{
		"everything is known": {attributes{"kubernetes": attributes{"host": "h"}}, nil},
		"the block":           {attributes{"kubernetes": notKnown{}}, []string{"kubernetes"}},
		"a part of a list":    {attributes{"kubernetes": attributes{"config_paths": []any{"/a", notKnown{}}}}, []string{"kubernetes.config_paths"}},
		"a part of exec": {attributes{"kubernetes": attributes{"exec": attributes{"command": "c", "args": []any{notKnown{}}}}},
			[]string{"kubernetes.exec"}},
		"insecure": {attributes{"kubernetes": attributes{"insecure": notKnown{}}}, []string{"kubernetes.insecure"}},
		"several": {
			attributes{
				"kubernetes": attributes{"token": notKnown{}}, "annotation_prefix": notKnown{}, "field_manager": notKnown{}, "cluster_id": notKnown{},
				"max_concurrent_requests": notKnown{}, "reclaimed_field_managers": notKnown{}, "adopted_field_managers": []any{notKnown{}},
			},
			[]string{
				"adopted_field_managers", "annotation_prefix", "cluster_id", "field_manager", "kubernetes.token", "max_concurrent_requests",
				"reclaimed_field_managers",
			},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			have := settingsFrom(t, test.config, map[string]string{"KUBE_HOST": "ambient"})
			if diff := cmp.Diff(test.want, have.Unknown); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// The block beats the environment also where two options say the same thing.
func TestBlockAndEnvironment(t *testing.T) {
	exec := attributes{"api_version": "v", "command": "c", "args": []any{"a", ""}, "env": map[string]any{"K": "V"}}
	wantExec := &connect.Exec{APIVersion: "v", Command: "c", Args: []string{"a", ""}, Env: map[string]string{"K": "V"}}
	credentials := map[string]string{"KUBE_TOKEN": "t", "KUBE_CLIENT_CERT_DATA": "c", "KUBE_CLIENT_KEY_DATA": "k"}
	tests := map[string]struct {
		block any
		env   map[string]string
		want  connect.Config
	}{
		"config_path": {attributes{"config_path": "/a"}, nil, connect.Config{ConfigPaths: []string{"/a"}}},
		"config_path beats both variables": {
			attributes{"config_path": "/a"}, map[string]string{"KUBE_CONFIG_PATH": "/b", "KUBE_CONFIG_PATHS": "/c"}, connect.Config{
				ConfigPaths: []string{"/a"},
			},
		},
		"config_paths beats both variables": {
			attributes{"config_paths": []any{"/a", "/b"}}, map[string]string{"KUBE_CONFIG_PATH": "/c", "KUBE_CONFIG_PATHS": "/d"},
			connect.Config{ConfigPaths: []string{"/a", "/b"}},
		},
		"KUBE_CONFIG_PATH":  {nil, map[string]string{"KUBE_CONFIG_PATH": "/a"}, connect.Config{ConfigPaths: []string{"/a"}}},
		"KUBE_CONFIG_PATHS": {nil, map[string]string{"KUBE_CONFIG_PATHS": strings.ReplaceAll("/a::/b", ":", string(os.PathListSeparator))}, connect.Config{ConfigPaths: []string{"/a", "/b"}}},
		"both variables that say the same": {
			nil, map[string]string{"KUBE_CONFIG_PATH": "/a", "KUBE_CONFIG_PATHS": "/a"}, connect.Config{ConfigPaths: []string{"/a"}},
		},
		"KUBECONFIG is not read": {nil, map[string]string{"KUBECONFIG": "/a"}, connect.Config{}},
		"a host gets no kubeconfig of the environment": {
			attributes{"host": "h"}, map[string]string{"KUBE_CONFIG_PATH": "/a", "KUBE_CTX": "c", "KUBE_CTX_CLUSTER": "c", "KUBE_CTX_AUTH_INFO": "u"},
			connect.Config{Connection: connect.Connection{Host: "h"}},
		},
		"an empty host gets none either": {attributes{"host": ""}, map[string]string{"KUBE_CONFIG_PATH": "/a", "KUBE_HOST": "h"}, connect.Config{}},
		"a host gets the other options of the environment": {
			attributes{"host": "h"}, map[string]string{"KUBE_TOKEN": "t", "KUBE_CLUSTER_CA_CERT_DATA": "ca"},
			connect.Config{Connection: connect.Connection{Host: "h", Token: "t", ClusterCACertificate: "ca"}},
		},
		"a kubeconfig of the environment is overridden by it": {
			nil, map[string]string{"KUBE_CONFIG_PATH": "/a", "KUBE_HOST": "h", "KUBE_TOKEN": "t", "KUBE_CTX": "c"},
			connect.Config{ConfigPaths: []string{"/a"}, Context: "c", Connection: connect.Connection{Host: "h", Token: "t"}},
		},
		"a kubeconfig of the block is only completed by it": {
			attributes{"config_path": "/a"}, map[string]string{
				"KUBE_HOST": "h", "KUBE_TOKEN": "t", "KUBE_CTX": "c", "KUBE_PROXY_URL": "p", "KUBE_INSECURE": "true",
			},
			connect.Config{ConfigPaths: []string{"/a"}, Context: "c", Fallback: connect.Connection{Token: "t", ProxyURL: "p", Insecure: true}},
		},
		"options of the block override its kubeconfig": {
			attributes{"config_path": "/a", "host": "h", "token": "t"}, map[string]string{"KUBE_TOKEN": "x"},
			connect.Config{ConfigPaths: []string{"/a"}, Connection: connect.Connection{Host: "h", Token: "t"}},
		},
		"exec": {attributes{"exec": exec}, nil, connect.Config{Connection: connect.Connection{Exec: wantExec}}},
		"exec beats other credentials of the environment": {
			attributes{"exec": exec}, credentials, connect.Config{Connection: connect.Connection{Exec: wantExec}},
		},
		"a token beats a certificate of the environment": {
			attributes{"token": "x"}, credentials, connect.Config{Connection: connect.Connection{Token: "x"}},
		},
		"a certificate beats a token of the environment, which may bring its key": {
			attributes{"client_certificate": "x"}, credentials, connect.Config{Connection: connect.Connection{ClientCertificate: "x", ClientKey: "k"}},
		},
		"a user beats a token of the environment": {
			attributes{"username": "me", "password": "p"}, map[string]string{"KUBE_TOKEN": "t"}, connect.Config{
				Connection: connect.Connection{Username: "me", Password: "p"},
			},
		},
		"a token beats a user of the environment": {
			attributes{"token": "x"}, map[string]string{"KUBE_USER": "me", "KUBE_PASSWORD": "p"}, connect.Config{
				Connection: connect.Connection{Token: "x"},
			},
		},
		"insecure":      {attributes{"insecure": true}, nil, connect.Config{Connection: connect.Connection{Insecure: true}}},
		"KUBE_INSECURE": {nil, map[string]string{"KUBE_INSECURE": "1"}, connect.Config{Connection: connect.Connection{Insecure: true}}},
		"insecure = false beats KUBE_INSECURE": {
			attributes{"insecure": false}, map[string]string{"KUBE_INSECURE": "true", "KUBE_CLUSTER_CA_CERT_DATA": "ca"},
			connect.Config{Connection: connect.Connection{ClusterCACertificate: "ca"}},
		},
		"insecure beats an authority of the environment": {
			attributes{"insecure": true}, map[string]string{"KUBE_CLUSTER_CA_CERT_DATA": "ca"}, connect.Config{
				Connection: connect.Connection{Insecure: true},
			},
		},
		"an authority beats KUBE_INSECURE": {
			attributes{"cluster_ca_certificate": "ca"}, map[string]string{"KUBE_INSECURE": "true"},
			connect.Config{Connection: connect.Connection{ClusterCACertificate: "ca"}},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			have := settingsFrom(t, attributes{"kubernetes": test.block}, test.env)
			if diff := cmp.Diff(test.want, have.Cluster, cmpopts.IgnoreFields(connect.Config{}, "Origins"), cmpopts.EquateEmpty()); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestConfigError(t *testing.T) {
	tests := map[string]struct {
		block any
		env   map[string]string
		want  string
	}{
		"config_path and config_paths": {
			attributes{"config_path": "/a", "config_paths": []any{"/b"}}, nil,
			"config_path and config_paths are both set: remove one of them",
		},
		"variables that contradict each other": {
			nil, map[string]string{"KUBE_CONFIG_PATH": "/a", "KUBE_CONFIG_PATHS": "/b"},
			"the environment variables KUBE_CONFIG_PATH and KUBE_CONFIG_PATHS are different: unset one of them",
		},
		"a variable that is no truth value": {
			nil, map[string]string{"KUBE_INSECURE": "perhaps"}, `the environment variable KUBE_INSECURE must be true or false, got "perhaps"`,
		},
		"every option that is set but empty": {
			attributes{"token": "", "config_path": ""}, nil,
			"the option config_path is empty: set a value, or null to use the default\n" +
				"the option token is empty: set a value, or null to use the default",
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			have := settingsFrom(t, attributes{"kubernetes": test.block}, test.env)
			if have.ConfigError == nil {
				t.Fatal("no error")
			}
			if diff := cmp.Diff(test.want, have.ConfigError.Error()); diff != "" {
				t.Error(diff)
			}
		})
	}
}
