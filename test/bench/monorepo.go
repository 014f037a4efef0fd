package main

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"sync/atomic"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

const (
	monorepoFiles = 50_000
	monorepoBytes = 300 << 20
	// monorepoBudget is the memory of the provider and its renderer in bytes.
	monorepoBudget = 500_000_000
)

var monorepoPlans = []struct {
	name      string
	downloads int64
}{{"first", 1}, {"second", 0}}

// measureMonorepo plans a component in a small folder of a large repository.
func (b *bench) measureMonorepo(ctx context.Context) (table, error) {
	t := table{
		title: "A large repository",
		text: "The git repository has 50,000 files with 300 MiB of random content, and the component uses one\n" +
			"manifest of it. Each plan asks the server for its branches, which does not count as a download.",
		header: []string{"Plan", "Time", "Peak memory", "Budget", "Downloads", "Budget"},
		labels: 1,
	}
	written := sync.OnceValue(func() error { return writeMonorepo(ctx, filepath.Join(b.dir, "monorepo.git")) })
	found, err := b.repeat(ctx, experiment{"a large repository", func(ctx context.Context) (sample, error) {
		if err := written(); err != nil {
			return nil, err
		}
		return b.planMonorepo(ctx)
	}})
	if err != nil {
		return t, err
	}
	for _, p := range monorepoPlans {
		peak, count := found[0][p.name+": memory"], found[0][p.name+": downloads"]
		t.rows = append(t.rows, []string{
			p.name, seconds(found[0].time(p.name + ": time")), megabytes(peak), budget(megabytes(monorepoBudget), peak <= monorepoBudget),
			fmt.Sprint(count), budget(fmt.Sprint(p.downloads), count <= p.downloads),
		})
	}
	return t, nil
}

// planMonorepo starts with empty caches, and plans twice.
func (b *bench) planMonorepo(ctx context.Context) (sample, error) {
	var downloads atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			downloads.Add(1)
		}
		gitserver.Handler(b.dir).ServeHTTP(w, r)
	}))
	defer server.Close()
	w, err := b.newWorkspace(component.header(b.kubeconfig, b.cluster.newNamespace()) + fmt.Sprintf(`
resource "component" "bench" {
  name      = "bench"
  namespace = local.namespace
  source    = { git = { url = "%s/monorepo.git", branch = "main" } }
  path      = "deploy"
}
`, server.URL))
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(w.path) // its cache is large
	measured := sample{}
	for _, p := range monorepoPlans {
		stop := watchProviders()
		took, err := w.run(ctx, "plan")
		measured[p.name+": time"], measured[p.name+": memory"], measured[p.name+": downloads"] = int64(took), stop().memory, downloads.Swap(0)
		if err != nil {
			return nil, err
		}
	}
	return measured, nil
}

func writeMonorepo(ctx context.Context, folder string) error {
	if output, err := gitserver.Command(ctx, "init", "--bare", "--initial-branch=main", folder).CombinedOutput(); err != nil {
		return fmt.Errorf("git init: %w: %s", err, output)
	}
	stream, into := io.Pipe()
	defer stream.Close()
	go func() { _ = into.CloseWithError(writeCommit(bufio.NewWriter(into))) }()
	command := gitserver.Command(ctx, "-C", folder, "-c", "core.compression=0", "fast-import", "--depth=0")
	command.Stdin = stream
	if output, err := command.CombinedOutput(); err != nil {
		return fmt.Errorf("git fast-import: %w: %s", err, output)
	}
	return nil
}

// writeCommit writes the input of git fast-import. The writer keeps its first error until the end.
func writeCommit(out *bufio.Writer) error {
	add := func(name string, content []byte) {
		_, _ = fmt.Fprintf(out, "M 100644 inline %s\ndata %d\n%s\n", name, len(content), content)
	}
	_, _ = out.WriteString("commit refs/heads/main\ncommitter Test <test@example.com> 0 +0000\ndata 0\n")
	add("deploy/app.yaml", []byte("{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}"))
	random, content := rand.NewChaCha8([32]byte{}), make([]byte, monorepoBytes/monorepoFiles)
	for i := range monorepoFiles {
		_, _ = random.Read(content)
		add(fmt.Sprintf("services/%d/%d.bin", i/50, i), content)
	}
	return out.Flush()
}
