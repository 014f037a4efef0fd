package config

import (
	"os"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/path"
)

// Validate points at options of the configuration only: an environment
// that is wrong does not fail what needs no cluster.
func TestValidateConfig(t *testing.T) {
	for _, option := range textOptions() {
		t.Setenv(option.env, "")
	}
	t.Setenv("KUBE_CONFIG_PATH", "/a")
	t.Setenv("KUBE_CONFIG_PATHS", "/b")
	t.Setenv("KUBE_INSECURE", "perhaps")

	at := func(name string) path.Path { return path.Root("kubernetes").AtName(name) }
	exec := attributes{"api_version": "client.authentication.k8s.io/v1", "command": "c"}
	tests := map[string]struct {
		kubernetes any
		want       []path.Path
	}{
		"no block":                       {nil, nil},
		"an empty block":                 {attributes{}, nil},
		"a host":                         {attributes{"host": "https://h"}, nil},
		"a file that does not exist":     {attributes{"config_path": "/nowhere"}, nil},
		"options that are set but empty": {attributes{"host": "", "token": " "}, []path.Path{at("host"), at("token")}},
		"a list that is empty":           {attributes{"config_paths": []any{}}, []path.Path{at("config_paths")}},
		"a list of nothing":              {attributes{"config_paths": []any{"/a", ""}}, []path.Path{at("config_paths")}},
		"config_path and config_paths":   {attributes{"config_path": "/a", "config_paths": []any{"/b"}}, []path.Path{at("config_path")}},
		"token and exec":                 {attributes{"host": "h", "token": "t", "exec": exec}, nil},
		"empty credentials beside exec":  {attributes{"host": "h", "client_certificate": "", "client_key": "", "exec": exec}, nil},
		"an empty user beside a token":   {attributes{"host": "h", "username": "", "password": "", "token": "t"}, nil},
		"only empty credentials":         {attributes{"host": "h", "token": ""}, []path.Path{at("token")}},
		"a certificate without a key":    {attributes{"host": "h", "client_certificate": "c"}, []path.Path{at("client_certificate")}},
		"exec without a command": {attributes{"host": "h", "exec": attributes{"api_version": "client.authentication.k8s.io/v1"}},
			[]path.Path{at("exec").AtName("command")}},
		"a context without a kubeconfig":  {attributes{"host": "h", "config_context": "c"}, []path.Path{at("config_context")}},
		"a host that is no URL":           {attributes{"host": "https://"}, []path.Path{at("host")}},
		"what is wrong beside an unknown": {attributes{"host": notKnown{}, "token": ""}, nil},
		"a block that is unknown":         {notKnown{}, nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			diags := Validate(t.Context(), providerConfig(t, attributes{"kubernetes": test.kubernetes}), os.Getenv)
			var have []path.Path
			for _, d := range diags.Errors() {
				have = append(have, d.(interface{ Path() path.Path }).Path())
			}
			if diff := cmp.Diff(test.want, have); diff != "" {
				t.Errorf("%s\n%v", diff, diags)
			}
		})
	}
}

func TestValidateClusters(t *testing.T) {
	at := func(i int, name string) path.Path { return path.Root("cluster").AtListIndex(i).AtName(name) }
	secret := attributes{"namespace": "a", "name": "b"}
	for name, test := range map[string]struct {
		clusters []any
		want     []path.Path
	}{
		"two clusters":    {[]any{attributes{"name": "a", "host": "h"}, attributes{"name": "b", "config_path": "/x"}}, nil},
		"the same name":   {[]any{attributes{"name": "a", "host": "h"}, attributes{"name": "a", "host": "h"}}, []path.Path{at(1, "name")}},
		"no connection":   {[]any{attributes{"name": "a"}}, []path.Path{at(0, "name")}},
		"a contradiction": {[]any{attributes{"name": "a", "in_cluster": true, "host": "h"}}, []path.Path{at(0, "in_cluster")}},
		"two kubeconfigs": {[]any{attributes{"name": "a", "config_raw": "x", "config_path": "/x"}}, []path.Path{at(0, "config_raw")}},
		"a Secret and a host": {[]any{attributes{"name": "a", "kube_config_secret": secret, "host": "h"}},
			[]path.Path{at(0, "kube_config_secret")}},
		"a Secret without name": {[]any{attributes{"name": "a", "kube_config_secret": attributes{"namespace": "a"}}},
			[]path.Path{at(0, "kube_config_secret")}},
		"an empty token":        {[]any{attributes{"name": "a", "host": "h", "token": ""}}, []path.Path{at(0, "token")}},
		"what is not known yet": {[]any{attributes{"name": "a", "host": notKnown{}, "token": ""}}, nil},
		"a command without exec": {[]any{attributes{"name": "a", "host": "h", "exec": attributes{"command": "c"}}},
			[]path.Path{at(0, "exec").AtName("api_version")}},
	} {
		t.Run(name, func(t *testing.T) {
			diags := Validate(t.Context(), providerConfig(t, attributes{"cluster": test.clusters}), os.Getenv)
			var have []path.Path
			for _, d := range diags.Errors() {
				have = append(have, d.(interface{ Path() path.Path }).Path())
			}
			if diff := cmp.Diff(test.want, have); diff != "" {
				t.Errorf("%s\n%v", diff, diags)
			}
		})
	}
}
