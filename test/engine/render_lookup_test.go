package engine_test

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// TestKubeconfigLookups: a template reaches the server of a kubeconfig that it
// brings only if the component allows it.
func TestKubeconfigLookups(t *testing.T) {
	var requests atomic.Int64
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		requests.Add(1)
		http.NotFound(w, r)
	}))
	defer server.Close()
	kubeconfig := fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: a, contexts: [{name: a, context: {cluster: a, user: a}}], `+
		`clusters: [{name: a, cluster: {server: \"%s/what-a-secret-holds\"}}], users: [{name: a, user: {}}]}`, server.URL)
	c := component.Component{Name: "a", Namespace: "a", Content: component.Content{
		Source: source.Files{
			".component-config.yaml": "",
			"a.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: '{{ lookupWithKubeConfig \"v1\" \"Secret\" \"a\" \"b\" \"" +
				kubeconfig +
				"\" | toJson }}'}\n",
		},
	}}
	_, err := engine.Offline(engine.Options{}).Render(t.Context(), c)
	if err == nil || !strings.Contains(err.Error(), "set allow_kubeconfig_lookups = true") || requests.Load() > 0 {
		t.Errorf("the server got %d requests, and the error is %v", requests.Load(), err)
	}
	c.AllowKubeconfigLookups = true
	if _, err := engine.Offline(engine.Options{}).Render(t.Context(), c); requests.Load() == 0 {
		t.Errorf("the server got no request although that is allowed: %v", err)
	}
}

// The templates of a service account must not get the provider's permissions in the main cluster.
func TestLocalLookupOfAServiceAccountStaysInItsCluster(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	// Both engines reach the same server. The wire has only the requests of the main one.
	other, err := engine.New(connect.Config{ConfigPaths: []string{r.kubeconfigFile()}}, r.engine, engine.Options{})
	r.must(err)
	isLookup := func(q request) bool { return strings.HasSuffix(q.path, "/configmaps/settings") }
	s := r.story("c", `{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, `+
		`data: {k: '{{ localLookup "v1" "ConfigMap" "NAMESPACE" "settings" | len }}'}}`)
	s.component.Values = map[string]any{"a": "b"}
	s.engine = other
	_, err = s.plan()
	r.must(err)
	if len(r.wire.all(isLookup)) == 0 {
		t.Error("without a service account, the main cluster was not asked")
	}

	r.wire.clear()
	s.engine, err = other.As(r.namespace, "nobody")
	r.must(err)
	_, err = s.plan()
	r.wantError(err, "localLookup", "nobody", "configmaps")
	if asked := r.wire.all(isLookup); len(asked) > 0 {
		t.Errorf("with a service account, the main cluster got %v", asked)
	}
}

// What a template must look up may be brought by another resource of the run.
func TestMustLookupOfWhatComesLater(t *testing.T) {
	t.Parallel()
	var r *rig
	var come sync.Once
	r = newRigWith(t, engine.Options{Settings: session.Options{Progress: func(_ context.Context, said string) {
		if strings.Contains(said, "waiting for Widget that a template looks up") {
			come.Do(func() {
				crd, _, _ := strings.Cut(crdAndInstance, "---")
				r.create(crd)
				r.create("{apiVersion: GROUP/v1, kind: Widget, metadata: {name: ours}, spec: {size: 3}}")
			})
		}
	}}})
	const app = `{apiVersion: v1, kind: ConfigMap, metadata: {name: app}, ` +
		`data: {size: '{{ (mustLookup "GROUP/v1" "Widget" "NAMESPACE" "ours").spec.size }}'}}`
	s := r.story("c", app)
	s.component.Values = map[string]any{"a": "b"}
	_, err := s.plan()
	if missing := new(fault.MissingInputError); !errors.As(err, &missing) {
		t.Errorf("the plan fails: %v", err)
	}
	r.wantError(err,
		`files["all.yaml"], line 1: mustLookup: Widget "ours" of GROUP/v1 does not exist in namespace "NAMESPACE". Create it, or add`)
	if _, err := s.execute(t.Context(), nil); err != nil {
		t.Fatal(full(err))
	}
	s.wantNothingToDo()
	r.wantFields(map[string]any{"ConfigMap/app data.size": "3"})

	s.write(strings.Replace(app, "GROUP/v1\" \"Widget", "v1\" \"Servise", 1))
	_, err = s.plan()
	if missing := new(fault.MissingInputError); errors.As(err, &missing) {
		t.Errorf("nothing can bring the kind, but the plan says %v", err)
	}
	r.wantError(err, `Servise "ours" of v1 does not exist`)
}

// A lookup finds nothing if the same run creates the object later. The plan says so, in whatever order
// the components are planned.
func TestLookupsOfWhatTheRunCreates(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const lookups = `{apiVersion: v1, kind: Service, metadata: {name: own}, spec: {ports: [{port: 80}]}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: reader}
data:
  own: {{ dig "spec" "clusterIP" "" (lookup "v1" "Service" "NAMESPACE" "own") | quote }}
  other: {{ dig "data" "k" "" (lookup "v1" "ConfigMap" "NAMESPACE" "other") | quote }}
  nobody: {{ dig "data" "k" "" (lookup "v1" "ConfigMap" "NAMESPACE" "nobody") | quote }}
`
	reader, other := r.story("reader", ""), r.story("other", configMap("other"))
	reader.component.Source = source.HelmChart{
		Path: r.chart(map[string]string{"Chart.yaml": "{apiVersion: v2, name: reader, version: 1.0.0}", "templates/all.yaml": lookups}),
	}
	foreign := r.place(" ConfigMap/NAMESPACE/other   component NAMESPACE/other writes it")
	for title, order := range map[string][]*story{"reader will need a second apply": {reader, other}, "reader are not known yet": {other, reader}} {
		beginRun(order...)
		said := toldBy(order[0].mustPlan()) + toldBy(order[1].mustPlan())
		if !strings.Contains(said, title) || strings.Contains(said, "own   component") || strings.Count(said, foreign) != 1 ||
			strings.Contains(said, "nobody") {
			t.Errorf("want %q:\n%s", title, said)
		}
	}
	other.mustApply()
	beginRun(other, reader)
	if said := toldBy(other.mustPlan()) + toldBy(reader.mustPlan()); said != "" {
		t.Errorf("everything exists, but the plan says:\n%s", said)
	}
}

func TestLookupsOfOneObjectInSeveralVersions(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(`{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: web},
  spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}}`)
	r.chartOf("app", valueOf(`{{ range list "v9" "v1" "v2" }}`+
		`[{{ (lookup (print "autoscaling/" .) "HorizontalPodAutoscaler" "NAMESPACE" "web").apiVersion }}]{{ end }}`)).mustApply()
	r.wantFields(map[string]any{"ConfigMap/app data.v": "[][autoscaling/v1][autoscaling/v2]"})
}
