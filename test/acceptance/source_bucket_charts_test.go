package acceptance

import (
	"fmt"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"helm.sh/helm/v3/pkg/repo"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/servers/bucket"
)

// Releases from both clouds are taken over and upgraded, and further components are installed beside them.
func TestAccChartsInBuckets(t *testing.T) {
	testneed.Slow(t)
	m := newMigration(t, helmProvider3)
	buckets := t.TempDir()
	amazon, google := httptest.NewServer(bucket.Cloud{Folder: buckets}), httptest.NewServer(bucket.Cloud{Folder: buckets, Google: true})
	t.Cleanup(amazon.Close)
	t.Cleanup(google.Close)
	m.publish("app", "1.0.0")
	m.publish("app", "1.1.0+b")
	for name, base := range map[string]string{"amazon": "s3://amazon/charts", "google": "gs://google/charts", "relative": ""} {
		m.copyRepository(filepath.Join(buckets, name, "charts"), base)
	}
	const each = `for_each = { a = "s3://amazon", b = "s3://relative", c = "gs://google", d = "gs://relative" }`

	// Only helm_release needs a plugin. This one reads the folders of the buckets.
	m.file("plugins/buckets/plugin.yaml", "{name: buckets, version: 1.0.0, downloaders: [{command: get, protocols: [s3, gs]}]}")
	m.file("plugins/buckets/get", "#!/bin/sh\ncat \""+buckets+"/${4#*://}\"\n")
	if err := os.Chmod(filepath.Join(m.path, "plugins/buckets/get"), 0o700); err != nil {
		t.Fatal(err)
	}
	loggedOut := m.dir.With(bucket.Environment(t, amazon.URL, google.URL)...)
	m.dir = loggedOut.With("HELM_PLUGINS=" + filepath.Join(m.path, "plugins"))
	m.connect()
	m.file("main.tf", `resource "helm_release" "app" {
  `+each+`
  name       = "old-${each.key}"
  namespace  = "NAMESPACE"
  repository = "${each.value}/charts"
  chart      = "app"
  version    = "1.0.0"
}
`)
	m.install()
	m.dir = loggedOut.With(bucket.Logins()...)
	m.takeOver(4)

	// Amazon still gets the login of the machine, and Google that of the blocks.
	m.dir = m.dir.With("GOOGLE_OAUTH_ACCESS_TOKEN=expired")
	token := fmt.Sprintf("token = %q", bucket.BearerToken)
	m.replace("helm.tf", `provider "component" {`,
		"provider \"component\" {\n"+registryBlock("gs://google", token)+"\n"+registryBlock("gs://relative/charts", token))
	m.replace("main.tf", `"1.0.0"`, `"~1.1"`)
	m.file("new.tf", `resource "component" "new" {
  `+each+`
  name      = "new-${each.key}"
  namespace = "NAMESPACE"
  source    = { helm_chart = { repository = "${each.value}/charts", name = "app", version = "1.1.0+b" } }
}
`)
	said := m.apply()
	for _, name := range []string{"old-a", "old-b", "old-c", "old-d", "new-a", "new-b", "new-c", "new-d"} {
		if got := m.field("Deployment.apps/NAMESPACE/"+name, "spec", "template", "metadata", "annotations", "chart"); got != "app-1.1.0+b" {
			t.Errorf("%s runs %v", name, got)
		}
	}
	state, err := os.ReadFile(filepath.Join(m.path, "terraform.tfstate"))
	if err != nil {
		t.Fatal(err)
	}
	for _, secret := range []string{bucket.SecretKey, bucket.SessionToken, bucket.BearerToken} {
		m.expectNoLeak("what it says", said, secret)
		m.expectNoLeak("the state", string(state), secret)
	}
}

// copyRepository copies the published charts to a folder. The URLs in its index begin with base.
func (m *migration) copyRepository(folder, base string) {
	m.Helper()
	if err := os.CopyFS(folder, os.DirFS(m.charts)); err != nil {
		m.Fatal(err)
	}
	index, err := repo.IndexDirectory(folder, base)
	if err == nil {
		err = index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600)
	}
	if err != nil {
		m.Fatal(err)
	}
}
