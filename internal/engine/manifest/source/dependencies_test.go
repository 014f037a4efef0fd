package source

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/google/go-cmp/cmp"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/repo"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// repository serves charts, given by their files, as Helm repositories do.
func repository(t *testing.T, charts ...map[string]string) string {
	t.Helper()
	folder := t.TempDir()
	for _, files := range charts {
		loaded, err := loader.Load(write(t, files))
		if err != nil {
			t.Fatal(err)
		}
		if _, err := chartutil.Save(loaded, folder); err != nil {
			t.Fatal(err)
		}
	}
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	t.Cleanup(server.Close)
	index, err := repo.IndexDirectory(folder, server.URL)
	if err != nil {
		t.Fatal(err)
	}
	if err := index.WriteFile(filepath.Join(folder, "index.yaml"), 0o600); err != nil {
		t.Fatal(err)
	}
	return server.URL
}

func library(version string) map[string]string {
	return map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: lib, version: " + version + "}", "templates/lib.yaml": "# version " + version,
	}
}

// dependent is a chart that depends on the chart lib.
func dependent(repository, constraint string) map[string]string {
	return map[string]string{
		"Chart.yaml": "apiVersion: v2\nname: app\nversion: 1.0.0\ndependencies:\n- {name: lib, version: \"" + constraint + "\", repository: \"" +
			repository + "\"}\n",
	}
}

func TestDependencyUpdate(t *testing.T) {
	// Nothing of the machine may decide about it.
	t.Setenv("HOME", t.TempDir())
	load := func(t *testing.T, folder string) (map[string]string, *Artifact) {
		t.Helper()
		artifact, err := complete(t.Context(), HelmChart{Path: folder}, ".", Downloader{})
		if err != nil {
			t.Fatal(err)
		}
		return read(t, artifact), artifact
	}
	fetchedVersion := func(files map[string]string) string {
		for name, content := range files {
			if name == "charts/lib/templates/lib.yaml" {
				return content
			}
		}
		return ""
	}

	t.Run("what a repository has is fetched, in the newest version that the constraint allows", func(t *testing.T) {
		url := repository(t, library("1.1.0"), library("1.4.0"), library("2.0.0"))
		folder := write(t, dependent(url, "^1.0.0"))
		files, artifact := load(t, folder)
		if got := fetchedVersion(files); got != "# version 1.4.0" {
			t.Errorf("fetched %q of %q", got, slices.Sorted(maps.Keys(files)))
		}
		if entries, err := os.ReadDir(folder); err != nil || len(entries) != 1 {
			t.Errorf("the folder of the chart was written to: %v, %v", entries, err)
		}
		forget()
		if _, again := load(t, folder); again.Digest != artifact.Digest {
			t.Error("it has another digest when it is fetched again")
		}
	})

	t.Run("a lock decides about the version", func(t *testing.T) {
		url := repository(t, library("1.1.0"), library("1.9.0"))
		lock := "dependencies:\n- {name: lib, repository: \"" + url + "\", version: 1.1.0}\ndigest: sha256:0\ngenerated: \"2026-01-01T00:00:00Z\"\n"
		stale := map[string]string{"Chart.yaml": dependent(url, "^2.0.0")["Chart.yaml"], "Chart.lock": lock}
		_, err := complete(t.Context(), HelmChart{Path: write(t, stale)}, ".", Downloader{})
		wantError(t, err, "Chart.lock is out of sync")
		same := dependent(url, "^1.0.0")
		same["Chart.lock"] = lock
		files, _ := load(t, write(t, same))
		if got := fetchedVersion(files); got != "# version 1.1.0" {
			t.Errorf("fetched %q", got)
		}
	})

	t.Run("a folder next to the chart is read", func(t *testing.T) {
		parent := t.TempDir()
		for name, files := range map[string]map[string]string{"lib": library("1.0.0"), "app": dependent("file://../lib", "1.0.0")} {
			if err := os.Rename(write(t, files), filepath.Join(parent, name)); err != nil {
				t.Fatal(err)
			}
		}
		files, artifact := load(t, filepath.Join(parent, "app"))
		if got := fetchedVersion(files); got != "# version 1.0.0" {
			t.Errorf("fetched %q", got)
		}
		forget()
		if _, again := load(t, filepath.Join(parent, "app")); again.Digest != artifact.Digest {
			t.Error("it has another digest when it is read again")
		}
	})

	t.Run("what is there is not fetched", func(t *testing.T) {
		files := dependent("http://127.0.0.1:1", "^1.0.0")
		for name, content := range library("1.2.0") {
			files["charts/lib/"+name] = content
		}
		got, _ := load(t, write(t, files))
		if diff := cmp.Diff(files, got); diff != "" {
			t.Error(diff)
		}
	})

	t.Run("a repository gets the credentials of its block registry", func(t *testing.T) {
		open, err := url.Parse(repository(t, library("1.1.0")))
		if err != nil {
			t.Fatal(err)
		}
		behind := httputil.NewSingleHostReverseProxy(open)
		guarded := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if _, password, _ := r.BasicAuth(); password != "open sesame" {
				w.WriteHeader(http.StatusUnauthorized)
				return
			}
			behind.ServeHTTP(w, r)
		}))
		t.Cleanup(guarded.Close)
		chart := HelmChart{Path: write(t, dependent(guarded.URL, "^1.0.0"))}
		_, err = complete(t.Context(), chart, ".", Downloader{})
		wantError(t, err, "the dependency lib of chart", "401", "registry block")
		access := Downloader{Registries: Registries{{URL: guarded.URL, Username: "ali", Password: "open sesame", PassCredentials: true}}}
		if _, err := complete(t.Context(), chart, ".", access); err != nil {
			t.Error(err)
		}
	})

	t.Run("an interrupt ends the fetch", func(t *testing.T) {
		asked := make(chan struct{})
		silent := httptest.NewServer(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
			close(asked)
			<-r.Context().Done()
		}))
		t.Cleanup(silent.Close)
		ctx, cancel := context.WithCancel(t.Context())
		go func() {
			<-asked
			cancel()
		}()
		_, err := complete(ctx, HelmChart{Path: write(t, dependent(silent.URL, "^1.0.0"))}, ".", Downloader{})
		if !errors.Is(err, context.Canceled) {
			t.Errorf("got %v", err)
		}
	})

	t.Run("what cannot be fetched is an error", func(t *testing.T) {
		_, err := complete(t.Context(), HelmChart{Path: write(t, dependent("http://127.0.0.1:1", "^1.0.0"))}, ".", Downloader{})
		wantError(t, err, "the dependency lib of chart", "cannot be fetched", "127.0.0.1:1")
		url := repository(t, library("1.1.0"))
		_, err = complete(t.Context(), HelmChart{Path: write(t, dependent(url, "^3.0.0"))}, ".", Downloader{})
		wantError(t, err, "the dependency lib of chart", "1.1.0")
		_, err = complete(t.Context(), HelmChart{Path: write(t, dependent("@nowhere", "^3.0.0"))}, ".", Downloader{})
		wantError(t, err, "the repository @nowhere is unknown on this machine")
	})
}

// complete returns the chart in a folder of a source, with its dependencies.
func complete(ctx context.Context, from Source, folder string, access Downloader) (*Artifact, error) {
	artifact, err := from.Load(ctx)
	if err != nil {
		return nil, err
	}
	selection, err := Select(ctx, artifact, component.SourceNeeds{Charts: []string{folder}}, access)
	if err != nil {
		return nil, err
	}
	return &Artifact{FS: selection.FS, Digest: selection.Digest}, nil
}

// subchartFiles lists the files of the subcharts that Helm loads from a folder.
func subchartFiles(t *testing.T, folder string) []string {
	t.Helper()
	loaded, err := loader.Load(folder)
	if err != nil {
		t.Fatal(err)
	}
	var names []string
	for _, inner := range loaded.Dependencies() {
		for _, file := range slices.Concat(inner.Templates, inner.Files) {
			names = append(names, inner.Name()+" "+inner.Metadata.Version+" "+file.Name)
		}
	}
	slices.Sort(names)
	return names
}

func TestDependenciesAreThoseOfHelm(t *testing.T) {
	withoutLogins(t)
	old := library("1.0.0")
	old["scripts/init.sh"], old["templates/old.yaml"] = "init", "# old"
	name, stale := packaged(t, old)
	run(t, ".", "helm3", "repo", "add", "team", repository(t, old, library("1.1.0"), library("2.0.0")))
	for title, dependencies := range map[string]string{
		"a new version":           `{name: lib, version: 2.0.0, repository: "@team"}`,
		"a lock inside the range": `{name: lib, version: 1.x, repository: "@team"}`,
		"two versions": `{name: lib, alias: a, version: "*", repository: "@team"}, ` +
			`{name: lib, alias: b, version: 1.1.0, repository: "@team"}`,
		"one version twice": `{name: lib, alias: a, version: 2.x, repository: "@team"}, ` +
			`{name: lib, alias: b, version: 2.x, repository: "@team"}`,
		"a folder, ignored inside": `{name: lib, version: 3.0.0, repository: "file://../lib"}`,
	} {
		t.Run(title, func(t *testing.T) {
			folder := write(t, map[string]string{
				"app/Chart.yaml": "{apiVersion: v2, name: app, version: 1.0.0, dependencies: [" + dependencies + "]}", "app/.helmignore": "scripts/",
				"lib/Chart.yaml": library("3.0.0")["Chart.yaml"], "lib/scripts/init.sh": "init",
			})
			run(t, folder, "helm3", "dependency", "update", "app")
			texts, err := Directory{folder}.Texts(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			maps.DeleteFunc(texts, func(name, _ string) bool { return isBelow(name, "app/charts") })
			texts["app/charts/"+name] = string(stale)
			built, err := complete(t.Context(), Files(texts), "app", Downloader{})
			if err != nil {
				t.Fatal(err)
			}
			got := read(t, built)
			delete(got, "app/.helmignore")
			if diff := cmp.Diff(subchartFiles(t, filepath.Join(folder, "app")), subchartFiles(t, filepath.Join(write(t, got), "app"))); diff != "" {
				t.Error(diff)
			}
		})
	}
}

func TestDependenciesStayInsideTheSource(t *testing.T) {
	outside := write(t, library("1.0.0"))
	for _, target := range []string{filepath.ToSlash(outside), "/" + filepath.Base(outside), "../" + filepath.Base(outside)} {
		_, err := complete(t.Context(), Directory{write(t, dependent("file://"+target, "1.0.0"))}, ".", Downloader{})
		wantError(t, err, "is outside the source")
	}
}

func TestWhenHelmignoreApplies(t *testing.T) {
	loaded, err := loader.Load(write(t, map[string]string{"Chart.yaml": chartYAML, "init.sh": "init"}))
	if err != nil {
		t.Fatal(err)
	}
	loaded.Files = append(loaded.Files, &chart.File{Name: ".helmignore", Data: []byte("*.sh")})
	folder := t.TempDir()
	if _, err := chartutil.Save(loaded, folder); err != nil {
		t.Fatal(err)
	}
	files := serving(t, httptest.NewServer, http.FileServer(http.Dir(folder)))
	checkout := zipped(t, zipEntry{name: "app/Chart.yaml", content: chartYAML}, zipEntry{name: "app/init.sh", content: "init"}, zipEntry{
		name: "app/.helmignore", content: "*.sh",
	})
	for address, want := range map[string]string{files.URL + "/app-1.2.3.tgz": "init", served(t, checkout): ""} {
		if built, err := complete(t.Context(), HTTP{URL: address}, "app", Downloader{}); err != nil || read(t, built)["app/init.sh"] != want {
			t.Errorf("%s: want %q, error %v", address, want, err)
		}
	}
	_, err = complete(t.Context(), Files{"Chart.yaml": chartYAML, ".helmignore": "a/**"}, ".", Downloader{})
	wantError(t, err, ".helmignore: double-star (**) syntax is not supported")
}

func TestWhichVersionOfADependencyIsWanted(t *testing.T) {
	const team, other = "https://team.example", "https://other.example"
	entry := func(name, version, repository string) string {
		return fmt.Sprintf("{name: %s, version: %q, repository: %q}", name, version, repository)
	}
	for name, c := range map[string]struct {
		wanted, locked string
		isPresent      bool
		want           string
	}{
		"the lock has it":            {entry("lib", "1.x", team), entry("lib", "1.1.0", team), false, "1.1.0"},
		"any version will do":        {entry("lib", "", team), entry("lib", "1.1.0", team), false, "1.1.0"},
		"the lock resolves an alias": {entry("lib", "1.x", "@team"), entry("lib", "1.1.0", team), false, "1.1.0"},
		"the lock has another chart": {entry("lib", "1.x", team), entry("db", "1.1.0", team), false, ""},
		"it has another repository":  {entry("lib", "1.x", team), entry("lib", "1.1.0", other), false, ""},
		"it has another version":     {entry("lib", "1.x", team), entry("lib", "2.0.0", team), false, ""},
		"then charts/ may have it":   {entry("lib", "1.x", team), entry("lib", "2.0.0", team), true, "1.x"},
		"a chart is listed twice": {
			entry("lib", "1.x", team) + "," + entry("lib", "1.x", team), entry("lib", "1.1.0", team) + "," + entry("lib", "1.2.0", team), false, "1.1.0 1.2.0",
		},
	} {
		files := fstest.MapFS{
			"Chart.yaml": {Data: []byte("dependencies: [" + c.wanted + "]")},
			"Chart.lock": {Data: []byte("dependencies: [" + c.locked + "]")},
		}
		var present []subchart
		if c.isPresent {
			present = []subchart{{chartVersion: chartVersion{"lib", "1.3.0"}}}
		}

		wanted, err := wantedDependencies(files, ".", present)
		var versions []string
		for _, dependency := range wanted {
			versions = append(versions, dependency.Version)
		}
		if got := strings.Join(versions, " "); got != c.want || (err != nil) != (c.want == "") {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
}

func TestWhichSubchartsAChartGets(t *testing.T) {
	const lib = "{name: lib, version: 1.0.0, repository: 'file://../lib'}"
	for name, c := range map[string]struct {
		dependency string
		// inCharts is the folder and the Chart.yaml of a subchart that the chart has.
		inCharts    [2]string
		want, fails string
	}{
		"it is fetched":                {dependency: lib, want: "lib/Chart.yaml lib/fetched"},
		"the chart has it":             {dependency: lib, inCharts: [2]string{"own", "{name: lib, version: 1.0.0}"}, want: "own/Chart.yaml"},
		"it has another version":       {dependency: lib, inCharts: [2]string{"old", "{name: lib, version: 0.9.0}"}, want: "lib/Chart.yaml lib/fetched"},
		"Helm ignores that folder":     {dependency: lib, inCharts: [2]string{"_old", "{name: lib, version: 1.0.0}"}, want: "_old/Chart.yaml lib/Chart.yaml lib/fetched"},
		"an unlisted one has its name": {dependency: lib, inCharts: [2]string{"lib", "{name: db, version: 1.0.0}"}, want: "lib-other/Chart.yaml lib-other/fetched lib/Chart.yaml"},
		"a subchart is malformed":      {dependency: lib, inCharts: [2]string{"old", "["}, fails: "charts/old"},
		"the folder has another one":   {dependency: "{name: db, repository: 'file://../lib'}", fails: "does not contain the chart db"},
		"the folder is too old":        {dependency: "{name: lib, version: 2.x, repository: 'file://../lib'}", fails: "has version 1.0.0"},
		"its name is a path":           {dependency: "{name: a/lib, repository: 'file://../lib'}", fails: "its name is not valid"},
		"its name leads upwards":       {dependency: "{name: '..', repository: 'file://../lib'}", fails: "its name is not valid"},
		"it has no repository":         {dependency: "{name: lib}", fails: "has no repository"},
	} {
		t.Run(name, func(t *testing.T) {
			files := Files{"app/Chart.yaml": "dependencies: [" + c.dependency + "]", "lib/Chart.yaml": "{name: lib, version: 1.0.0}", "lib/fetched": ""}
			if folder := c.inCharts[0]; folder != "" {
				files["app/charts/"+folder+"/Chart.yaml"] = c.inCharts[1]
			}
			built, err := complete(t.Context(), files, "app", Downloader{})
			wantOutcome(t, err, c.fails)
			if err != nil {
				return
			}
			if got := strings.ReplaceAll(strings.Join(filesIn(t, built.FS)[1:], " "), "app/charts/", ""); got != c.want {
				t.Errorf("got %q", got)
			}
		})
	}
}
