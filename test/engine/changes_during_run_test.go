package engine_test

import (
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const neverReady = `
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: d}
spec:
  selector: {matchLabels: {app: d}}
  template:
    metadata: {labels: {app: d}, annotations: {cluster.test/fail: not-ready}}
    spec: {containers: [{name: c, image: registry.example/d:1}]}
`

const onlyX = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {k: v}}"

// Another Terraform state may go on with an installation that was never
// finished. A component that was Ready once is somebody's, also when its last
// update failed.
func TestOnlyAnUnfinishedInstallationIsResumed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", onlyX)
	s.mustApply()
	s.write(onlyX + neverReady)
	s.component.ReadyTimeout = time.Second
	if _, err := s.apply(); err == nil {
		t.Fatal("the update does not fail")
	}
	_, err := r.story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}").apply()
	r.wantError(err, "The component already exists", "terraform import")
}

// What a resumed installation has applied and no longer wants is pruned: the
// plan says so.
func TestAResumedInstallationNamesWhatItPrunes(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", onlyX+neverReady)
	s.component.ReadyTimeout = time.Second
	if _, err := s.apply(); err == nil {
		t.Fatal("the create does not fail")
	}
	again := r.story("c", "{apiVersion: v1, kind: ConfigMap, metadata: {name: y}}")
	said := text(again.mustPlan().Checked.Warnings)
	for _, part := range []string{"will be resumed", "The apply prunes them", "   ConfigMap/NAMESPACE/x", "   Deployment.apps/NAMESPACE/d"} {
		if !strings.Contains(said, r.place(part)) {
			t.Errorf("the plan does not say %q:\n%s", r.place(part), said)
		}
	}
	if strings.Contains(said, "nothing is destroyed") {
		t.Errorf("the plan says something wrong:\n%s", said)
	}
	again.mustApply()
	if r.live("ConfigMap/x") != nil || r.live("Deployment.apps/d") != nil {
		t.Error("what was pruned is there")
	}
}

// An apply adopts nothing that the plan showed as ours.
func TestAnApplyAdoptsNothingThatThePlanShowedAsOurs(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", onlyX)
	s.mustApply()
	s.write(strings.ReplaceAll(onlyX, "k: v", "k: w"))
	approved := s.mustPlan().Preview.Planned.Objects
	r.remove("ConfigMap/x")
	r.create("{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {foreign: v}}")
	_, err := s.execute(t.Context(), approved)
	r.wantError(err, "Object no longer belongs to the component", "ConfigMap/NAMESPACE/x", "The object was not changed")
	// A new plan announces it.
	if said := text(s.mustPlan().Checked.Warnings); !strings.Contains(said, "1 existing object will be adopted") {
		t.Errorf("the plan does not announce the adoption:\n%s", said)
	}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/x data": map[string]any{"k": "w"}})
}

// Whoever writes to an object while it is planned does not make its defaults look
// as if they went.
func TestAnObjectThatChangesDuringThePlanIsLookedAtAgain(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const service = "{apiVersion: v1, kind: Service, metadata: {name: s}, spec: {selector: {app: s}, ports: [{port: 80}]}}"
	r.create(strings.Replace(service, "port: 80", "port: 80, name: http", 1))
	written := false
	r.wire.onceBefore(func(q request) bool { return q.method == http.MethodPut && q.dryRun() }, func() {
		written = true
		r.edit("Service/s", `{"metadata":{"annotations":{"other.example/seen":"now"}}}`)
	})
	said := text(r.story("c", service).mustPlan().Checked.Warnings)
	if !written {
		t.Error("nobody wrote to the object in between")
	}
	if !strings.Contains(said, `.spec.ports`) || strings.Contains(said, "sessionAffinity") {
		t.Errorf("the plan says what does not happen:\n%s", said)
	}
}

// An object that somebody deletes while it is planned is created again.
func TestAnObjectThatGoesDuringThePlanIsCreated(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", onlyX)
	s.mustApply()
	s.write(strings.ReplaceAll(onlyX, "k: v", "k: w"))
	gone := false
	r.wire.onceBefore(func(q request) bool { return q.dryRun() && strings.HasSuffix(q.path, "/configmaps/x") }, func() {
		gone = true
		r.remove("ConfigMap/x")
	})
	s.mustPlan()
	if !gone {
		t.Error("nobody deleted the object in between")
	}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/x data": map[string]any{"k": "w"}})
}

// Kubernetes deletes a finished Job after a while, and the Job may need some time to go.
func TestAFinishedJobThatGoesIsDone(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	const job = "{apiVersion: batch/v1, kind: Job, metadata: {name: j}, spec: {ttlSecondsAfterFinished: 3600, " +
		"template: {spec: {restartPolicy: Never, containers: [{name: c, image: job}]}}}}\n---\n"
	s := r.story("c", job+onlyX)
	s.mustApply()
	r.edit("Job.batch/j", `{"metadata": {"finalizers": ["example.org/hold"]}}`)
	r.remove("Job.batch/j")
	s.wantNothingToDo()
	s.write(job + strings.ReplaceAll(onlyX, "k: v", "k: w"))
	s.mustApply()
	if r.mustLive("Job.batch/j").GetDeletionTimestamp() == nil {
		t.Error("the Job has run again")
	}
	r.edit("Job.batch/j", `{"metadata": {"finalizers": null}}`)
	s.wantNothingToDo()
}

// What is masked as a whole hides no value that goes.
func TestWhatGoesFromAMaskedMapIsNamed(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", onlyX)
	s.component.SensitiveFields = component.FieldPaths{"*": {"/data"}}
	s.mustApply()
	r.edit("ConfigMap/x", `{"data":{"theirs":"S3cret"}}`)
	s.write(strings.ReplaceAll(onlyX, "k: v", "k: w"))
	said := text(s.mustPlan().Checked.Warnings)
	if !strings.Contains(said, ".data.theirs: (sensitive) -> (removed)") || strings.Contains(said, "S3cret") {
		t.Errorf("the plan says:\n%s", said)
	}
	s.mustApply()
	r.wantFields(map[string]any{"ConfigMap/x data": map[string]any{"k": "w"}})
}

// The lists of one plan are answered at different times. So it can see an object, but no longer its type or Namespace.
func TestAnObjectIsNotKeptWithoutItsTypeOrNamespace(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct{ manifests, host, hostList, content, contentList string }{
		"type": {
			widgetsDefinition + "\n---\n{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}}",
			"CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP", "/customresourcedefinitions", "Widget.GROUP/NAMESPACE/w", "/widgets",
		},
		"Namespace": {
			"{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-own}}\n---\n" + configMap("x, namespace: NAMESPACE-own"),
			"Namespace/NAMESPACE-own", "/namespaces", "ConfigMap/NAMESPACE-own/x", "-own/configmaps",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", test.manifests)
			s.mustApply()
			s.write(test.manifests + "\n---\n" + onlyX)
			approved := s.mustPlan().Preview.Planned.Objects

			listed := make(chan struct{})
			contentIsListed := sync.OnceFunc(func() { close(listed) })
			s.wire.after = func(req *http.Request, resp *http.Response) (*http.Response, error) {
				if strings.HasSuffix(req.URL.Path, test.contentList) {
					contentIsListed()
				}
				return resp, nil
			}
			s.wire.onceBefore(func(q request) bool { return strings.HasSuffix(q.path, test.hostList) }, func() {
				<-listed
				s.remove(test.host)
				s.eventually("the deletion ends", func() bool { return s.live(test.host) == nil })
			})
			s.unannounced = []string{s.place(test.host), s.place(test.content)}
			if _, err := s.execute(s.Context(), approved); err != nil {
				t.Fatal(err)
			}
			s.mustLive(test.content)
			s.wantNothingToDo()
		})
	}
}
