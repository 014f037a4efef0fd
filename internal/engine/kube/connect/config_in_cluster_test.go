package connect

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A pod is reached by what Kubernetes puts into it; its token is read from the file again and again.
func TestThePodsOwnAccount(t *testing.T) {
	files := t.TempDir()
	certificate, _ := keyPair(t)
	for name, content := range map[string]string{"token": "pod-token", "ca.crt": certificate} {
		if err := os.WriteFile(filepath.Join(files, name), []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("KUBERNETES_SERVICE_HOST", "fd00::1")
	t.Setenv("KUBERNETES_SERVICE_PORT", "6443")
	chosen, err := Config{InCluster: true}.podEntries(files)
	if err != nil {
		t.Fatal(err)
	}
	rest, err := chosen.restConfig(nil)
	if err != nil {
		t.Fatal(err)
	}
	if rest.Host != "https://[fd00::1]:6443" || rest.BearerTokenFile != filepath.Join(files, "token") || rest.CAFile == "" {
		t.Errorf("the connection is %s, %s, %s", rest.Host, rest.BearerTokenFile, rest.CAFile)
	}
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	if _, err := (Config{InCluster: true}).podEntries(files); err == nil || !strings.Contains(err.Error(), "does not run in a pod") {
		t.Errorf("the error is %v", err)
	}
}

// What no text may show of a connection.
func TestSecretsOfAConnection(t *testing.T) {
	config := Config{
		ConfigRaw:  "apiVersion: v1\nkind: Config\nusers: [{name: a, user: {token: raw-token, password: raw-password}}]",
		Connection: Connection{Host: "h", Token: "a-token", ClientKey: "a-key", ProxyURL: "http://me:proxy-password@proxy:1", Exec: &Exec{Env: map[string]string{"A": "exec-value"}}},
		Fallback:   Connection{Token: "fallback-token"},
	}
	have := strings.Join(config.Secrets(), " ")
	for _, secret := range []string{"raw-token", "raw-password", "a-token", "a-key", "proxy-password", "exec-value", "fallback-token"} {
		if !strings.Contains(have, secret) {
			t.Errorf("%s is not known", secret)
		}
	}
}
