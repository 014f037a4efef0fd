package provider

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/provider/config"
)

func settingsFrom(t *testing.T, options attributes) *config.Settings {
	t.Helper()
	have, diags := config.Read(t.Context(), providerConfig(t, options), func(string) string { return "" })
	if diags.HasError() {
		t.Fatal(diags)
	}
	return have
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
			c := &providerData{settings: settingsFrom(t, test.config)}
			for cluster, want := range test.want {
				if have := strings.Join(c.unknownOptions(cluster), " "); have != want {
					t.Errorf("of %q unknown is %q, want %q", cluster, have, want)
				}
			}
		})
	}
}

// The error about an unknown cluster lists the existing ones.
func TestNoSuchCluster(t *testing.T) {
	c := &providerData{settings: settingsFrom(t,
		attributes{"cluster": []any{attributes{"name": "eu", "host": "h"}, attributes{"name": "us", "host": "h"}}})}
	_, err := c.engineOf(t.Context(), "ue")
	if err == nil || !strings.Contains(err.Error(), `blocks for these clusters: eu, us.`) {
		t.Errorf("the error is %v", err)
	}
	c = &providerData{settings: settingsFrom(t, attributes{})}
	if _, err = c.engineOf(t.Context(), "eu"); err == nil || !strings.Contains(err.Error(), "no cluster block.") {
		t.Errorf("the error is %v", err)
	}
}
