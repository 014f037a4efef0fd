package source

import (
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/test/servers/registry"
)

func TestChartReferences(t *testing.T) {
	const web, oci = "https://charts.example/stable", "oci://registry.example:5000/charts"
	folder := write(t, map[string]string{
		"app/Chart.yaml": "", "charts/app/Chart.yaml": "",
		"repositories.yaml": "repositories: [{name: team, url: '" + web + "'}, {name: charts, url: 'https://other.example'}]",
	})
	t.Chdir(folder)
	t.Setenv("HELM_REPOSITORY_CONFIG", filepath.Join(folder, "repositories.yaml"))
	inWeb := RepositoryChart{Repository: web, Name: "app", Version: "1.0.0"}
	inOCI := RepositoryChart{Repository: oci, Name: "app", Version: "1.0.0"}
	for name, test := range map[string]struct {
		repository, name, version string
		want                      Source
	}{
		"a repository wins over a folder":    {web, "app", "1.0.0", inWeb},
		"spaces do not count":                {web, " app\n", " 1.0.0\n", inWeb},
		"the name of a repository":           {"team", "app", "1.0.0", inWeb},
		"a repository before the name":       {"", "team/app", "1.0.0", inWeb},
		"a registry":                         {oci, "app", "1.0.0", inOCI},
		"a registry in the name":             {"", oci + "/app", "1.0.0", inOCI},
		"a part of the registry in the name": {"oci://registry.example:5000/", "charts/app", "1.0.0", inOCI},
		"a tag":                              {"", oci + "/app:1.0.0", "", inOCI},
		"a tag after a repository":           {oci, "app:1.0.0", "1.0.0", inOCI},
		"a digest": {"", oci + "/app@sha256:0", "",
			RepositoryChart{Repository: oci, Name: "app", Digest: "sha256:0"}},
		"an archive":                             {"", web + "/app.tgz", "1.0.0", HTTP{URL: web + "/app.tgz", Chart: true}},
		"a folder":                               {"", "app", "", HelmChart{Path: "app"}},
		"a path ignores repository and version":  {web, "./app", "9.9.9", HelmChart{Path: "./app"}},
		"a folder as the repository":             {"./charts", "app", "", HelmChart{Path: "./charts/app"}},
		"a folder wins over a repository name":   {"", "charts/app", "", HelmChart{Path: "charts/app"}},
		"an archive in a bucket":                 {"", "s3://team/app.tgz", "", HTTP{URL: "s3://team/app.tgz", Chart: true}},
		"a path with a backslash":                {web, `.\app`, "", HelmChart{Path: `.\app`}},
		"a hidden folder":                        {web, ".app", "", HelmChart{Path: ".app"}},
		"a relative path ignores the repository": {web, "charts/app", "", HelmChart{Path: "charts/app"}},
		"an absolute path need not exist":        {"", filepath.Join(folder, "none"), "", HelmChart{Path: filepath.Join(folder, "none")}},
		"spaces around a repository":             {" " + web + "\n", "app", "1.0.0", inWeb},
	} {
		t.Run(name, func(t *testing.T) {
			got := ChartReference{Repository: test.repository, Name: test.name, Version: test.version}.Source()
			if diff := cmp.Diff(test.want, got, cmp.AllowUnexported(Downloader{}, RepositoryChart{}, HTTP{})); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
	for want, reference := range map[string]ChartReference{
		`chart "shop" has no repository`:          {Name: "shop"},
		`chart "./shop" does not exist`:           {Name: "./shop"},
		`Helm has no repository "charts.example"`: {Repository: "charts.example", Name: "app"},
		"does not name a chart":                   {Name: "oci://registry.example"},
		`but version is "2.0.0"`:                  {Name: oci + "/app:1.0.0", Version: "2.0.0"},
		`but "./app" is a local chart`:            {Name: "./app", Verify: Verify{Keyring: "keys"}},
		`app.tgz" is a local chart or an archive`: {Name: web + "/app.tgz", Verify: Verify{Keyring: "keys"}},
	} {
		_, err := reference.Source().Load(t.Context())
		wantError(t, err, want)
	}
}

func TestVersionOfAChartReference(t *testing.T) {
	t.Setenv("DOCKER_CONFIG", t.TempDir())
	web, server := pages(t, httptest.NewServer, nil).URL, httptest.NewServer(registry.New("", ""))
	t.Cleanup(server.Close)
	oci := "oci://" + strings.TrimPrefix(server.URL, "http://") + "/charts"
	push(t, oci, "1.0.0")
	push(t, oci, "1.1.0+build")
	access := Downloader{Registries: Registries{{URL: oci, PlainHTTP: true}}}
	first, err := RepositoryChart{Repository: oci, Name: "page", Version: "1.0.0", Access: access}.Resolve(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for name, test := range map[string]struct {
		from Fetched
		want string
	}{
		"the latest of a repository":        {RepositoryChart{Repository: web, Name: "page"}, "1.1.0+build"},
		"the latest of a registry":          {RepositoryChart{Repository: oci, Name: "page"}, "1.1.0+build"},
		"a version without its build":       {RepositoryChart{Repository: web, Name: "page", Version: "1.1.0"}, "1.1.0+build"},
		"the installed one of a repository": {RepositoryChart{Repository: web, Name: "page", Installed: "1.0.0"}, "1.0.0"},
		"the installed one of a registry":   {RepositoryChart{Repository: oci, Name: "page", Installed: "1.0.0"}, "1.0.0"},
		"a range ignores the installed one": {RepositoryChart{Repository: web, Name: "page", Version: "*", Installed: "1.0.0"},
			"1.1.0+build"},
		"so does a digest": {RepositoryChart{Repository: oci, Name: "page", Digest: first.Digest, Installed: "1.1.0+build"},
			"1.0.0"},
		"an archive": {HTTP{URL: web + "/page-1.0.0.tgz", Chart: true}, "1.0.0"},
	} {
		t.Run(name, func(t *testing.T) {
			artifact, err := test.from.With(access).Load(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			got := read(t, artifact)["templates/page.yaml"]
			if !artifact.Chart || artifact.Revision != test.want || got != "version: "+test.want {
				t.Errorf("revision %s with %q, want the chart %s", artifact.Revision, got, test.want)
			}
		})
	}
	_, err = RepositoryChart{Repository: oci, Name: "page", Version: "2.0.0", Digest: first.Digest, Access: access}.Load(t.Context())
	wantError(t, err, "contains a different chart: page 1.0.0")
	_, err = HTTP{URL: web + "/index.yaml", Chart: true}.Load(t.Context())
	wantError(t, err, "index.yaml")
	signed := Downloader{Registries: Registries{{URL: web, RequireSignature: true}}}
	_, err = HTTP{URL: web + "/page-1.0.0.tgz", Chart: true, Access: signed}.Load(t.Context())
	wantError(t, err, "require_signature")
}

func TestAReferenceToARegistryNeedsTheNameOfAChart(t *testing.T) {
	for _, name := range []string{"oci://r.example", "oci://r.example/charts/", "oci://r.example/charts/:1.0.0"} {
		_, err := ChartReference{Name: name}.locate()
		wantError(t, err, "does not name a chart")
	}
}
