package engine_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A laggingOperator replays the status that a real operator writes for one kind.
type laggingOperator struct {
	kind, plural, group string
	readyWhen           map[string]string
	// report writes the status of the object "main" for its current spec.
	report func(r *rig, healthy bool)
	// early says that the operator first repeats its healthy status for a new spec.
	early bool
	// failure is a part of the error about an unhealthy object.
	failure string
}

// reportAsArgoCD writes the status of an Application as Argo CD 3.4 does. It is no subresource.
func reportAsArgoCD(r *rig, healthy bool) {
	const id = "Application.argoproj.io/main"
	sync := map[bool]string{true: "Synced", false: "Unknown"}[healthy]
	r.editAs("argocd-application-controller", id, r.asJSON(fmt.Sprintf(
		"status: {health: {status: Healthy}, sync: {status: %s, comparedTo: {source: %s}}}", sync, canonical(r.field(id, "spec.source")))))
}

func reportAsApplicationSetController(r *rig, healthy bool) {
	truth := map[bool]string{true: "True", false: "False"}
	r.applyStatus("argocd-applicationset-controller", "ApplicationSet.argoproj.io/main", fmt.Sprintf(
		"{conditions: [{type: ErrorOccurred, status: %q}, {type: ResourcesUpToDate, status: %q}]}", truth[!healthy], truth[healthy]))
}

// reportAsPrometheusOperator writes the status as prometheus-operator 0.93 does. An unhealthy rollout has lost one of two pods.
func reportAsPrometheusOperator(r *rig, healthy bool) {
	const id = "Prometheus.monitoring.coreos.com/main"
	available, pods := "True", 2
	if !healthy {
		available, pods = "Degraded", 1
	}
	r.applyStatus("PrometheusOperator", id, fmt.Sprintf(`{paused: false, replicas: 2, availableReplicas: %[1]d, updatedReplicas: %[1]d,
  unavailableReplicas: %[2]d, conditions: [{type: Available, status: %[3]q, observedGeneration: %[4]d},
  {type: Reconciled, status: "True", observedGeneration: %[4]d}]}`, pods, 2-pods, available, r.mustLive(id).GetGeneration()))
}

// The real groups of these operators would disturb other tests.
func TestAnUpdateIsNotReadyOnAFormerStatus(t *testing.T) {
	testneed.Slow(t)
	t.Parallel()
	shared := newRigInOwnCluster(t)
	guide, err := os.ReadFile("../../templates/guides/waves-and-readiness.md.tmpl")
	shared.must(err)
	recipe := shared.offeredIn(string(guide), `"(Application\.argoproj\.io\S+)" = "(.+)"`)
	for _, o := range []laggingOperator{
		{"Application", "applications", "argoproj.io", map[string]string{recipe[0]: recipe[1]}, reportAsArgoCD, false, "the condition is not met"},
		{"ApplicationSet", "applicationsets", "argoproj.io", nil, reportAsApplicationSetController, false, "ErrorOccurred is True"},
		{"Prometheus", "prometheuses", "monitoring.coreos.com", nil, reportAsPrometheusOperator, true, "Available is Degraded"},
	} {
		t.Run(o.kind, func(t *testing.T) { o.story(shared.in(t)) })
	}
	t.Run("an Application without a condition", func(t *testing.T) { shared.in(t).applicationWithoutCondition() })
}

func (o laggingOperator) story(r *rig) {
	definition := strings.ReplaceAll(schemalessType(o.kind, o.group), strings.ToLower(o.kind)+"s", o.plural)
	if o.kind == "Application" {
		definition = strings.Replace(definition, "subresources: {status: {}}, ", "", 1)
	}
	manifest := func(label, revision string) string {
		return fmt.Sprintf("{apiVersion: %s/v1, kind: %s, metadata: {name: main, labels: {team: %s}}, spec: {source: {targetRevision: %s}}}",
			o.group, o.kind, label, revision)
	}
	r.apply("kubectl", definition)
	r.awaitSchema(manifest("a", "v1"))
	s := r.story(slug(o.kind), manifest("a", "v1"))
	s.mustApply()
	o.report(r, true)
	s.component.ReadyWhen = o.readyWhen
	isWatch := func(q request) bool {
		return strings.HasSuffix(q.path, "/"+o.plural) && strings.Contains(q.query, "watch=true")
	}

	// With the same spec, the apply does not wait at all.
	s.engine.Access().OperatorGrace = patience
	s.write(manifest("b", "v1"))
	r.wire.clear()
	s.mustApply()
	r.compare(0, len(r.wire.all(isWatch)))

	// If the status stays healthy, the end of the grace is no failure.
	s.engine.Access().OperatorGrace = 50 * time.Millisecond
	s.write(manifest("b", "v2"))
	if o.early {
		r.wire.onceBefore(isWatch, func() { o.report(r, true) })
	}
	s.mustApply()

	// The operator reports the failure when the provider waits for it.
	s.engine.Access().OperatorGrace, s.component.ReadyTimeout = patience, 8*time.Second
	s.write(manifest("b", "mistyped"))
	r.wire.onceBefore(isWatch, func() { o.report(r, o.early) })
	if o.early {
		// The rollout only begins when the provider has had the time to read that status.
		r.afterWatchBegins(isWatch, time.Second, func() { o.report(r, false) })
	}
	_, err := s.apply()
	r.wantError(err, o.failure)
}

// afterWatchBegins plays an operator that acts with a delay.
func (r *rig) afterWatchBegins(isWatch func(request) bool, delay time.Duration, do func()) {
	var once sync.Once
	var running sync.WaitGroup
	r.Cleanup(running.Wait)
	r.wire.mu.Lock()
	defer r.wire.mu.Unlock()
	r.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
		if isWatch(request{req.Method, req.URL.Path, req.URL.RawQuery}) {
			once.Do(func() {
				running.Add(1)
				time.AfterFunc(delay, func() { defer running.Done(); do() })
			})
		}
		return resp, nil
	}
}

func (r *rig) applicationWithoutCondition() {
	r.apply("kubectl", strings.Replace(schemalessType("Application", "argoproj.io"), "subresources: {status: {}}, ", "", 1))
	const id = "Application.argoproj.io/root"
	root := "{apiVersion: argoproj.io/v1, kind: Application, metadata: {name: root}, spec: {project: a, ignoreDifferences: [{group: '', kind: Secret}]}}"
	r.awaitSchema(root)
	s := r.story("root", root)
	s.mustApply()

	// Argo CD drops empty values under the field manager that also creates roles. That is no drift.
	r.editAs("argocd-application-controller", id,
		r.asJSON("{spec: {ignoreDifferences: [{kind: Secret}]}, status: {sync: {status: Unknown}, health: {status: Degraded}}}"))
	s.wantNothingToDo()

	r.engine.Access().OperatorGrace = patience
	s.write(strings.Replace(root, "project: a", "project: b", 1))
	r.wire.clear()
	s.mustApply()
	r.compare(0, len(r.wire.all(func(q request) bool {
		return strings.HasSuffix(q.path, "/applications") && strings.Contains(q.query, "watch=true")
	})))
}

func TestAnAutoscalerMayChangeBeforeItsTargetExists(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", workload("Deployment", "web", "")+webAutoscaler)
	s.mustApply()
	r.eventually("the controller has reported", func() bool { return r.field("HorizontalPodAutoscaler.autoscaling/web", "status.conditions") != nil })
	later := strings.Replace(workload("Deployment", "next", ""), "{name: next", "{annotations: {terraform-provider-component/apply-order: '1'}, name: next", 1)
	s.write(later + strings.Replace(webAutoscaler, "kind: Deployment, name: web", "kind: Deployment, name: next", 1))
	s.mustApply()
}
