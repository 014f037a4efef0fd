package config

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
)

func TestEKSReplacesTheCredentialsOfTheEnvironment(t *testing.T) {
	block := attributes{"cluster_name": "shop", "region": "eu-west-1", "role_arn": "arn:aws:iam::111122223333:role/a", "profile": "p"}
	have := settingsFrom(t, attributes{
		"kubernetes": attributes{"host": "h", "eks": block}, "cluster": []any{attributes{"name": "eu", "host": "h", "eks": block}},
	}, map[string]string{"KUBE_TOKEN": "t", "KUBE_USER": "u", "KUBE_PASSWORD": "p", "KUBE_CLIENT_CERT_DATA": "c", "KUBE_CLIENT_KEY_DATA": "k"})
	want := connect.Connection{
		Host: "h", EKS: &connect.EKS{ClusterName: "shop", Region: "eu-west-1", RoleARN: "arn:aws:iam::111122223333:role/a", Profile: "p"},
	}
	got := []connect.Connection{have.Cluster.Connection, have.Clusters["eu"].Config.Connection}
	if diff := cmp.Diff([]connect.Connection{want, want}, got); diff != "" {
		t.Error(diff)
	}
}

func TestValidateEKS(t *testing.T) {
	eks := attributes{"cluster_name": "shop"}
	exec := attributes{"api_version": "client.authentication.k8s.io/v1", "command": "c"}
	for name, test := range map[string]struct {
		block attributes
		says  string
	}{
		"a name is enough":          {attributes{"host": "h", "eks": eks}, ""},
		"the name can be unknown":   {attributes{"host": "h", "eks": attributes{"cluster_name": notKnown{}}}, ""},
		"the name is required":      {attributes{"host": "h", "eks": attributes{}}, "cluster_name: it is required"},
		"an ARN is no name":         {attributes{"host": "h", "eks": attributes{"cluster_name": "arn:aws:eks:x:1:cluster/a"}}, "not its ARN"},
		"a name is no role":         {attributes{"host": "h", "eks": attributes{"cluster_name": "a", "role_arn": "admin"}}, "role/NAME"},
		"a token contradicts it":    {attributes{"host": "h", "eks": eks, "token": "t"}, "and eks are both set"},
		"a program contradicts it":  {attributes{"host": "h", "eks": eks, "exec": exec}, "and eks are both set"},
		"in_cluster contradicts it": {attributes{"in_cluster": true, "eks": eks}, "and eks are both set"},
	} {
		t.Run(name, func(t *testing.T) {
			diags := Validate(t.Context(), providerConfig(t, attributes{"kubernetes": test.block}), func(string) string { return "" })
			if diags.HasError() != (test.says != "") || diags.HasError() && !strings.Contains(diags[0].Detail(), test.says) {
				t.Errorf("want %q, got %v", test.says, diags)
			}
		})
	}
}
