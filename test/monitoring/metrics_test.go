package monitoring_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/textparse"
	"github.com/prometheus/prometheus/promql"
	"k8s.io/apimachinery/pkg/util/wait"
)

// patience is how long the test waits for a situation.
const patience = 2 * time.Minute

// metrics is a running kube-state-metrics.
type metrics struct {
	*testing.T
	url, namespace string
}

// startMetrics builds kube-state-metrics and runs it until the test ends.
func startMetrics(t *testing.T, w *workspace, arguments []string) *metrics {
	t.Helper()
	program := filepath.Join(t.TempDir(), "kube-state-metrics")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "k8s.io/kube-state-metrics/v2").CombinedOutput(); err != nil {
		t.Fatalf("build: %v\n%s", err, out)
	}
	port := freePort(t)
	cmd := exec.CommandContext(t.Context(), program, append(arguments, "--kubeconfig="+w.kubeconfig,
		"--host=127.0.0.1", "--port="+port, "--telemetry-host=127.0.0.1", "--telemetry-port="+freePort(t))...)
	var said strings.Builder
	cmd.Stdout, cmd.Stderr = &said, &said
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Wait() // the context of the test has ended it
		if t.Failed() {
			t.Log(said.String())
		}
	})
	return &metrics{t, "http://127.0.0.1:" + port + "/metrics", w.namespace}
}

func freePort(t *testing.T) string {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer listener.Close()
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	return port
}

// await returns the metrics as soon as they show a situation: the phases of components, and the available and wanted
// pods of the Deployments with the same names, such as "Ready 1/2".
func (m *metrics) await(want map[string]string) []promql.Sample {
	m.Helper()
	var samples []promql.Sample
	var got map[string]string
	var problem error // kube-state-metrics may still be starting
	err := wait.PollUntilContextTimeout(m.Context(), 100*time.Millisecond, patience, true, func(ctx context.Context) (bool, error) {
		samples, problem = m.scrape(ctx)
		if problem == nil {
			got = situation(samples, m.namespace)
		}
		return problem == nil && maps.Equal(got, want), nil
	})
	if err != nil {
		m.Fatalf("waited in vain for a situation: %v, %v (-want +got):\n%s", err, problem, cmp.Diff(want, got))
	}
	return samples
}

// scrape reads all metrics.
func (m *metrics) scrape(ctx context.Context) ([]promql.Sample, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, m.url, nil)
	if err != nil {
		return nil, err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return nil, err
	}
	defer resp.Body.Close()
	text, err := io.ReadAll(resp.Body)
	if err != nil {
		return nil, err
	}
	parser, err := textparse.New(text, resp.Header.Get("Content-Type"), nil, textparse.ParserOptions{})
	if err != nil {
		return nil, err
	}
	var samples []promql.Sample
	for {
		entry, err := parser.Next()
		if errors.Is(err, io.EOF) {
			return samples, nil
		}
		if err != nil {
			return nil, err
		}
		if entry == textparse.EntrySeries {
			var sample promql.Sample
			parser.Labels(&sample.Metric)
			_, _, sample.F = parser.Series()
			samples = append(samples, sample)
		}
	}
}

// situation reads the situation of a namespace from the metrics, without the rules that are to be tested.
func situation(samples []promql.Sample, namespace string) map[string]string {
	phases, wanted, available := map[string]string{}, map[string]float64{}, map[string]float64{}
	for _, sample := range samples {
		get := sample.Metric.Get
		if get("namespace") != namespace {
			continue
		}
		switch get(model.MetricNameLabel) {
		case "kube_secret_annotations":
			phases[strings.TrimPrefix(get("secret"), "component.")] = get("annotation_terraform_provider_component_phase")
		case "kube_deployment_spec_replicas":
			wanted[get("deployment")] = sample.F
		case "kube_deployment_status_replicas_available":
			available[get("deployment")] = sample.F
		}
	}
	found := map[string]string{}
	for name, phase := range phases {
		if phase != "" && name != "component-monitoring" {
			found[name] = fmt.Sprintf("%s %v/%v", phase, available[name], wanted[name])
		}
	}
	return found
}
