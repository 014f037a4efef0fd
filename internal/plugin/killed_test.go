package plugin

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/testcluster"
)

// withAnApply records a running apply of the component web, with the last renewal of its Lease. It returns a plugin
// for that namespace, and its output.
func withAnApply(t *testing.T, renewed time.Time) (*Plugin, *strings.Builder) {
	t.Helper()
	p, out, _ := counted(t, testcluster.Kubeconfig(t), "")
	p.Namespace = newNamespace(t, p.Access)
	rec := &record.Record{Namespace: p.Namespace, Name: "web", Phase: record.Processing, Reason: record.ReasonApplying}
	lease := &unstructured.Unstructured{}
	err := yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {namespace: %s, name: component.web},
spec: {holderIdentity: elsewhere, renewTime: %q}}`, p.Namespace, renewed.UTC().Format(metav1.RFC3339Micro)), lease)
	if err == nil {
		_, err = p.Access.Cluster.Create(t.Context(), cluster.LeaseType, lease, cluster.Persist)
	}
	if err := errors.Join(err, record.NewStore(p.Access.Cluster, p.Namespace, "web").Save(t.Context(), rec)); err != nil {
		t.Fatal(err)
	}
	return p, out
}

func TestAKilledApplyDoesNotCountAsRunning(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		renewed       time.Duration
		state, result string
	}{
		"its Lease is renewed":  {0, "Processing", "Applying"},
		"its Lease has expired": {time.Hour, "Interrupted", "Interrupted"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p, out := withAnApply(t, time.Now().Add(-test.renewed))
			if err := p.List(t.Context()); err != nil || !strings.Contains(out.String(), test.state) {
				t.Errorf("want the state %s; got %v\n%s", test.state, err, out)
			}
			out.Reset()
			if err := p.History(t.Context(), "web"); err != nil || !strings.Contains(out.String(), test.result) {
				t.Errorf("want the result %s; got %v\n%s", test.result, err, out)
			}
		})
	}
}

func TestAWatchEndsWhenNobodyRenewsTheLease(t *testing.T) {
	t.Parallel()
	// The clock of the other machine is ahead, so only the missing renewals tell.
	p, out := withAnApply(t, time.Now().Add(time.Hour))
	p.Access.Leases.Duration = time.Second
	err := p.Status(t.Context(), "web", StatusOptions{Watch: true, Timeout: time.Minute})
	if !errors.Is(err, ErrNotReady) || !strings.Contains(out.String(), "has stopped without a result") {
		t.Errorf("got %v\n%s", err, out)
	}
}
