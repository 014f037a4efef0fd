package engine_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

const eraseManagers = `{"metadata": {"managedFields": [{}]}}`

func TestARemovedFieldGoesAfterManagersWereErased(t *testing.T) {
	t.Parallel()
	const id, anySpec = "Widget.GROUP/main", "x-kubernetes-preserve-unknown-fields: true"
	r := newRig(t)
	r.create(evolvingCRD(anySpec, "v1"))
	r.awaitSchema(evolvingWidget("v1", "main", ""))
	s := r.story("c", evolvingWidget("v1", "main", "size: 1, public: true, port: 80"))
	s.mustApply()
	r.editAs("operator", id, `{"spec": {"address": "assigned"}}`)
	// Kubernetes 1.34 does this after a CRD has dropped the operator's version. That of the local cluster does not.
	r.editAs("operator", id, eraseManagers)
	r.compare(0, len(r.mustLive(id).GetManagedFields()))

	s.write(evolvingWidget("v1", "main", "size: 1, port: 80"))
	s.wantNoWarning()
	s.mustApply()
	r.compare(nil, r.field(id, "spec.public"))

	// From now on, before-first-apply shares the other fields.
	s.write(evolvingWidget("v1", "main", "size: 1"))
	s.wantNoWarning()
	s.mustApply()
	r.wantFields(map[string]any{id + " spec.port": nil, id + " spec.address": "assigned"})
}

func TestWhichKeysLeaveAnObjectWithErasedManagers(t *testing.T) {
	t.Parallel()
	long := strings.Repeat("x", 9000)
	for name, test := range map[string]struct {
		kind, before, operator, after, want string
		warns                               bool
	}{
		"an applied secret goes": {kind: "Secret", before: "a: YQ==, b: Yg==", after: "a: YQ==", want: "{a: YQ==}"},
		"a rotated secret stays": {
			kind: "Secret", before: "a: YQ==, b: Yg==", operator: "b: Yw==", after: "a: YQ==", want: "{a: YQ==, b: Yw==}", warns: true,
		},
		"the last key goes": {kind: "Secret", before: "a: YQ==", want: "null"},
		"the operator's key stays when the last one leaves": {
			kind: "Secret", before: "a: YQ==", operator: "theirs: Yw==", want: "{a: YQ==, theirs: Yw==}", warns: true,
		},
		"the operator's key stays although it has the same value": {
			kind: "ConfigMap", before: "a: x, b: same", operator: "theirs: same", after: "a: x", want: "{a: x, theirs: same}",
		},
		"an edited value stays":      {kind: "ConfigMap", before: "a: x, b: x", operator: "b: z", after: "a: x", want: "{a: x, b: z}", warns: true},
		"a long and an empty one go": {kind: "ConfigMap", before: "a: x, b: '', c: " + long, after: "a: x", want: "{a: x}"},
		"an edited long one stays": {
			kind: "ConfigMap", before: "a: x, b: " + long, operator: "b: z", after: "a: x", want: "{a: x, b: z}", warns: true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			manifest := func(data string) string {
				return strings.Replace("{apiVersion: v1, kind: "+test.kind+", metadata: {name: x}, data: {"+data+"}}", ", data: {}", "", 1)
			}
			r, id := newRig(t), test.kind+"/x"
			s := r.story("c", manifest(test.before))
			s.mustApply()
			r.editAs("operator", id, r.asJSON("data: {"+test.operator+"}"))
			r.editAs("operator", id, eraseManagers)
			s.write(manifest(test.after))
			r.compare(test.warns, strings.Contains(s.planWarnings(), valuesStay))
			s.mustApply()
			r.compare(r.asJSON("data: "+test.want), canonical(map[string]any{"data": r.field(id, "data")}))
		})
	}
}

func TestSharedAndIgnoredKeysStayAfterManagersWereErased(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x, namespace: NAMESPACE}, data: {%s}}"
	r := newRig(t)
	s := r.story("c", fmt.Sprintf(manifest, "a: x, ours: x, shared: x, ignored: x"))
	s.mustApply()
	r.editAs("operator", "ConfigMap/x", eraseManagers)
	r.apply("operator", fmt.Sprintf(manifest, "shared: x"))
	s.component.IgnoreFields = component.FieldPaths{"*": {"/data/ignored"}}
	s.write(fmt.Sprintf(manifest, "a: x"))
	s.wantSays(s.planWarnings(), valuesStay, ".data.shared")
	s.mustApply()
	r.compare(r.asJSON("{a: x, shared: x, ignored: x}"), canonical(r.field("ConfigMap/x", "data")))
}

func TestAProbeWithDefaultsStaysWholeAfterManagersWereErased(t *testing.T) {
	t.Parallel()
	const id = "Deployment.apps/web"
	r := newRig(t)
	s := r.story("c", strings.Replace(everydayWeb, "env:", "args: [debug], livenessProbe: {tcpSocket: {port: 80}}, env:", 1))
	s.mustApply()
	r.editAs("operator", id, eraseManagers)
	s.write(strings.Replace(everydayWeb, "serviceAccountName: default,", "", 1))
	warned := s.planWarnings()
	s.wantSays(warned, valuesStay, "livenessProbe")
	s.wantOmits(warned, "args", "serviceAccount")
	s.mustApply()
	pod := canonical(r.field(id, "spec.template"))
	s.wantSays(pod, `"tcpSocket":{"port":80}`)
	s.wantOmits(pod, "debug", "serviceAccount")
	r.compare("2", r.mustLive(id).GetAnnotations()["deployment.kubernetes.io/revision"])
}

func TestARollbackUndoesTheFirstUpdateAfterManagersWereErased(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: x, %s: x}}"
	r := newRig(t)
	s := r.story("c", fmt.Sprintf(manifest, "removed"))
	s.component.OnNotReady = component.NotReadyRollsBack
	s.mustApply()
	r.editAs("operator", "ConfigMap/x", eraseManagers)
	s.write(fmt.Sprintf(manifest, "added") + failingJob)
	_, err := s.apply()
	r.wantError(err, "fails")
	r.compare(r.asJSON("{a: x, removed: x}"), canonical(r.field("ConfigMap/x", "data")))
}

func TestAnImmutableKeyStaysAfterManagersWereErased(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, immutable: true, data: {%s}}"
	r := newRig(t)
	s := r.story("c", fmt.Sprintf(manifest, "a: x, b: x"))
	s.mustApply()
	r.editAs("operator", "ConfigMap/x", eraseManagers)
	s.write(fmt.Sprintf(manifest, "a: x"))
	s.wantSays(s.planWarnings(), valuesStay, ".data.b")
	s.mustApply()
	r.compare("x", r.field("ConfigMap/x", "data.b"))
}

func TestAFailedDryRunDoesNotKeepAnUntrackedField(t *testing.T) {
	t.Parallel()
	const manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: x}, data: {a: x, %s}}"
	s := newRig(t).story("c", fmt.Sprintf(manifest, "public: x"))
	s.mustApply()
	s.editAs("operator", "ConfigMap/x", eraseManagers)
	s.write(fmt.Sprintf(manifest, ""))
	s.component.ReadyTimeout = time.Second
	planned := s.mustPlan()
	repair := s.failing(http.StatusInternalServerError, func(q request) bool { return q.dryRun() && q.method == http.MethodPut })
	_, err := s.run(t.Context(), planned, planned.Preview.Planned.Objects)
	s.wantError(err, "database is locked")
	repair()
	s.component.ReadyTimeout = patience
	s.mustApply()
	s.compare(nil, s.field("ConfigMap/x", "data.public"))
}
