// Package testcluster provides a Kubernetes cluster for tests. It starts the program in
// test/cluster, which runs a real control plane on this machine.
package testcluster

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	// KubeconfigEnv is the environment variable with the kubeconfig of a running cluster, which the
	// tests of all packages share.
	KubeconfigEnv = "COMPONENT_TEST_KUBECONFIG"

	// BinaryEnv is the environment variable with the path of the cluster program. The default is
	// bin/cluster in the root of the repository.
	BinaryEnv = "COMPONENT_TEST_CLUSTER_BINARY"
)

// Kubeconfig returns the path of a kubeconfig for the shared cluster. If [KubeconfigEnv] is not
// set, the first test of the process starts a cluster, which ends with the process. Each test uses
// its own namespaces, and its own names for objects without a namespace.
func Kubeconfig(tb testing.TB) string {
	tb.Helper()
	testneed.Acceptance(tb)
	path, err := shared()
	if err != nil {
		tb.Fatal(err)
	}
	return path
}

// shared returns the kubeconfig of the shared cluster. The cluster notices when this process ends,
// and then ends, too.
var shared = sync.OnceValues(func() (string, error) {
	if path := os.Getenv(KubeconfigEnv); path != "" {
		if _, err := os.Stat(path); err != nil {
			return "", fmt.Errorf("%s: %w", KubeconfigEnv, err)
		}
		return path, nil
	}
	cluster, err := start()
	if err != nil {
		return "", err
	}
	return cluster.kubeconfig, nil
})

// Start starts a cluster for one test, and returns the path of its kubeconfig. The cluster ends
// with the test.
func Start(tb testing.TB) string {
	tb.Helper()
	testneed.Acceptance(tb)
	cluster, err := start()
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := cluster.stop(); err != nil {
			tb.Error(err)
		}
	})
	return cluster.kubeconfig
}

// running is a cluster that this process has started.
type running struct {
	kubeconfig string
	cmd        *exec.Cmd
	stderr     bytes.Buffer
	ended      chan struct{} // closed when the program has ended
}

// start starts a cluster, and waits until it is ready.
func start() (*running, error) {
	program, err := binary()
	if err != nil {
		return nil, err
	}

	c := &running{cmd: exec.Command(program, "start"), ended: make(chan struct{})}
	// The cluster must not inherit the descriptors of this process, because go test waits until
	// they are closed.
	c.cmd.Stderr = &c.stderr
	reader, writer := io.Pipe()
	c.cmd.Stdout = writer
	if err := c.cmd.Start(); err != nil {
		return nil, fmt.Errorf("start the test cluster: %w", err)
	}
	go func() {
		_ = c.cmd.Wait() // the error only contains the exit code
		_ = writer.Close()
		close(c.ended)
	}()

	c.kubeconfig, err = awaitReady(reader)
	if err != nil {
		_ = c.stop() // the first error is more useful
		return nil, fmt.Errorf("start the test cluster: %w\n%s", err, c.stderr.Bytes())
	}

	// Wait only returns after all output was read.
	go io.Copy(io.Discard, reader) //nolint:errcheck // nothing can fail
	return c, nil
}

// awaitReady reads the output of the program until the cluster is ready. The program itself has a
// time limit.
func awaitReady(stdout io.Reader) (kubeconfig string, err error) {
	lines := bufio.NewScanner(stdout)
	for lines.Scan() {
		if path, ok := strings.CutPrefix(lines.Text(), "KUBECONFIG="); ok {
			kubeconfig = path
		}
		if lines.Text() == "ready" {
			return kubeconfig, nil
		}
	}
	return "", errors.New("the program ended before the cluster was ready")
}

// stop ends the cluster, and waits until all its processes have ended.
func (c *running) stop() error {
	if err := c.cmd.Process.Signal(syscall.SIGTERM); err != nil && !errors.Is(err, os.ErrProcessDone) {
		return fmt.Errorf("stop the test cluster: %w", err)
	}

	select {
	case <-c.ended:
	case <-time.After(30 * time.Second):
		_ = c.cmd.Process.Kill() // its children end with it
		<-c.ended
		return errors.New("stop the test cluster: it did not end within 30s and was killed")
	}

	if !c.cmd.ProcessState.Success() {
		return fmt.Errorf("the test cluster has failed: %s", c.stderr.Bytes())
	}
	return nil
}

// binary returns the path of the cluster program.
func binary() (string, error) {
	if path := os.Getenv(BinaryEnv); path != "" {
		return path, nil
	}

	root, err := repositoryRoot()
	if err != nil {
		return "", err
	}
	path := filepath.Join(root, "bin", "cluster")
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("the test cluster is not built (%w): run `make cluster` first", err)
	}
	return path, nil
}

// repositoryRoot returns the nearest folder above the working directory with the go.mod of the main
// module.
func repositoryRoot() (string, error) {
	const module = "module github.com/kubewave/terraform-provider-component\n"
	dir, err := os.Getwd()
	if err != nil {
		return "", err
	}
	for {
		data, err := os.ReadFile(filepath.Join(dir, "go.mod"))
		if err == nil && bytes.Contains(data, []byte(module)) {
			return dir, nil
		}
		parent := filepath.Dir(dir)
		if parent == dir {
			return "", errors.New("no folder above the working directory contains the go.mod of terraform-provider-component")
		}
		dir = parent
	}
}
