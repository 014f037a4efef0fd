package provider

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/provider"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// A block cluster has its own connection, and the environment is that of the main cluster.
func TestClusterSettings(t *testing.T) {
	env := map[string]string{"KUBE_CONFIG_PATH": "/main", "KUBE_TOKEN": "main-token", "KUBE_CTX": "main"}
	have := settingsFrom(t, attributes{"cluster": []any{
		attributes{"name": "eu", "host": "https://eu", "token": "eu-token"},
		attributes{"name": "us", "config_path": "/us", "config_context": "x", "cluster_id": "us-1"},
		attributes{"name": "vc", "kube_config_secret": attributes{"namespace": "vc", "name": "kubeconfig"}},
		attributes{"name": "later", "host": notKnown{}},
		attributes{"name": "none"},
	}}, env)
	eu, us, vc := have.Clusters["eu"], have.Clusters["us"], have.Clusters["vc"]
	if eu.Config.Host != "https://eu" || eu.Config.Token != "eu-token" || len(eu.Config.ConfigPaths) > 0 || eu.Config.Name != "eu" {
		t.Errorf("eu is %+v", eu)
	}
	if us.Config.ConfigPaths[0] != "/us" || us.Config.Context != "x" || us.Config.Token != "" || us.Config.Fallback.Token != "" || us.ID != "us-1" {
		t.Errorf("us is %+v", us)
	}
	if diff := cmp.Diff(&component.Reference{Kind: "Secret", Namespace: "vc", Name: "kubeconfig", Key: "kubeconfig"}, vc.Secret); diff != "" || vc.ConfigError != nil {
		t.Errorf("vc: %s %v", diff, vc.ConfigError)
	}
	if diff := cmp.Diff([]string{`cluster["later"].host`}, have.Clusters["later"].Unknown); diff != "" {
		t.Error(diff)
	}
	if err := have.Clusters["none"].ConfigError; err == nil || !strings.Contains(err.Error(), `the cluster "none" has no connection`) {
		t.Errorf("none: %v", err)
	}
	if have.Cluster.Token != "main-token" || len(have.Unknown) > 0 {
		t.Errorf("the main cluster is %+v, unknown %v", have.Cluster, have.Unknown)
	}
}

// What a cluster does not know yet concerns its own components; what the provider does not know yet all of them.
func TestWhatIsUnknownAboutACluster(t *testing.T) {
	clusters := []any{
		attributes{"name": "eu", "host": "h"},
		attributes{"name": "later", "host": notKnown{}},
		attributes{"name": "vc", "kube_config_secret": attributes{"namespace": "vc", "name": "kubeconfig"}},
	}
	for name, test := range map[string]struct {
		config attributes
		want   map[string]string
	}{
		"a cluster": {attributes{"cluster": clusters}, map[string]string{"": "", "eu": "", "later": `cluster["later"].host`, "vc": ""}},
		"the main cluster": {
			attributes{"cluster": clusters, "kubernetes": attributes{"host": notKnown{}}},
			map[string]string{"": "kubernetes.host", "eu": "", "later": `cluster["later"].host`, "vc": "kubernetes.host"},
		},
		"an option of the provider": {
			attributes{"cluster": clusters, "field_manager": notKnown{}},
			map[string]string{"": "field_manager", "eu": "field_manager", "later": `cluster["later"].host field_manager`, "vc": "field_manager"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := &providerData{settings: settingsFrom(t, test.config, nil)}
			for cluster, want := range test.want {
				if have := strings.Join(c.unknown(cluster), " "); have != want {
					t.Errorf("of %q unknown is %q, want %q", cluster, have, want)
				}
			}
		})
	}
}

// The error about an unknown cluster lists the existing ones.
func TestNoSuchCluster(t *testing.T) {
	c := &providerData{settings: settingsFrom(t, attributes{"cluster": []any{attributes{"name": "eu", "host": "h"}, attributes{"name": "us", "host": "h"}}}, nil)}
	_, err := c.engineOf(t.Context(), "ue")
	if err == nil || !strings.Contains(err.Error(), `blocks for these clusters: eu, us.`) {
		t.Errorf("the error is %v", err)
	}
	c = &providerData{settings: settingsFrom(t, attributes{}, nil)}
	if _, err = c.engineOf(t.Context(), "eu"); err == nil || !strings.Contains(err.Error(), "no block cluster.") {
		t.Errorf("the error is %v", err)
	}
}

func TestValidateClusters(t *testing.T) {
	at := func(i int, name string) path.Path { return path.Root("cluster").AtListIndex(i).AtName(name) }
	secret := attributes{"namespace": "a", "name": "b"}
	for name, test := range map[string]struct {
		clusters []any
		want     []path.Path
	}{
		"two clusters":           {[]any{attributes{"name": "a", "host": "h"}, attributes{"name": "b", "config_path": "/x"}}, nil},
		"the same name":          {[]any{attributes{"name": "a", "host": "h"}, attributes{"name": "a", "host": "h"}}, []path.Path{at(1, "name")}},
		"no connection":          {[]any{attributes{"name": "a"}}, []path.Path{at(0, "name")}},
		"a contradiction":        {[]any{attributes{"name": "a", "in_cluster": true, "host": "h"}}, []path.Path{at(0, "in_cluster")}},
		"two kubeconfigs":        {[]any{attributes{"name": "a", "config_raw": "x", "config_path": "/x"}}, []path.Path{at(0, "config_raw")}},
		"a Secret and a host":    {[]any{attributes{"name": "a", "kube_config_secret": secret, "host": "h"}}, []path.Path{at(0, "kube_config_secret")}},
		"a Secret without name":  {[]any{attributes{"name": "a", "kube_config_secret": attributes{"namespace": "a"}}}, []path.Path{at(0, "kube_config_secret")}},
		"an empty token":         {[]any{attributes{"name": "a", "host": "h", "token": ""}}, []path.Path{at(0, "token")}},
		"what is not known yet":  {[]any{attributes{"name": "a", "host": notKnown{}, "token": ""}}, nil},
		"a command without exec": {[]any{attributes{"name": "a", "host": "h", "exec": attributes{"command": "c"}}}, []path.Path{at(0, "exec").AtName("api_version")}},
	} {
		t.Run(name, func(t *testing.T) {
			var resp provider.ValidateConfigResponse
			req := provider.ValidateConfigRequest{Config: providerConfig(t, attributes{"cluster": test.clusters})}
			newProvider("test", &Shutdown{}).ValidateConfig(t.Context(), req, &resp)
			var have []path.Path
			for _, d := range resp.Diagnostics.Errors() {
				have = append(have, d.(interface{ Path() path.Path }).Path())
			}
			if diff := cmp.Diff(test.want, have); diff != "" {
				t.Errorf("%s\n%v", diff, resp.Diagnostics)
			}
		})
	}
}
