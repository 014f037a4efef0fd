package config

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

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
	if us.Config.ConfigPaths[0] != "/us" || us.Config.Context != "x" || us.Config.Token != "" || us.Config.Fallback.Token != "" ||
		us.ID != "us-1" {
		t.Errorf("us is %+v", us)
	}
	if diff := cmp.Diff(&component.Reference{Kind: "Secret", Namespace: "vc", Name: "kubeconfig", Key: "kubeconfig"}, vc.Secret); diff != "" ||
		vc.ConfigError != nil {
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
