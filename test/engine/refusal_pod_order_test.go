package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// annotatedConfig returns a manifest of the core group that has only annotations.
func annotatedConfig(kind, name, annotations string) string {
	return "\n---\n{apiVersion: v1, kind: " + kind + ", metadata: {name: " + name + ", annotations: {" + annotations + "}}}"
}

// migrationWith returns the Job migrate with annotations, and with further fields of its pod and of its container.
func migrationWith(annotations, pod, container string) string {
	return "\n---\n{apiVersion: batch/v1, kind: Job, metadata: {name: migrate, annotations: {" + annotations + "}}, " +
		"spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: 'migrate:1', " + container + "}], " + pod + "}}}}"
}

func TestPodsThatNeedALaterObject(t *testing.T) {
	t.Parallel()
	const (
		early, hook = "terraform-provider-component/apply-order: '-1'", "helm.sh/hook: pre-install"
		reads       = "envFrom: [{configMapRef: {name: settings}}]"
		readsKey    = "env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: host}}}]"
	)
	// The advised annotation takes the place of ADVISED.
	settingsWith := func(annotations string) string {
		return annotatedConfig("ConfigMap", "settings", annotations+"ADVISED")
	}
	plain, hooked := settingsWith(""), settingsWith(hook+", ")
	withKey := strings.TrimSuffix(plain, "}") + ", data: {host: db}}"
	earlyWeb := strings.Replace(webWith("", reads), "{name: web}", "{name: web, annotations: {"+early+"}}", 1)
	for name, c := range map[string]struct {
		before, existing, template, want string
		wait                             component.WaitPolicy
	}{
		"a later wave": {template: plain + migrationWith(early, "", reads),
			want: "ConfigMap/NAMESPACE/settings is created only in wave 2 (apply-order 0), but the pods need it in wave 1 (apply-order -1)"},
		"a Deployment": {template: plain + earlyWeb, want: "is created only in wave 2"},
		"a hook":       {template: plain + migrationWith(hook, "", reads), want: "need it in a pre-install hook with weight 0"},
		"an account": {template: annotatedConfig("ServiceAccount", "db", "ADVISED") + migrationWith(hook, "serviceAccountName: db", ""),
			want: "ServiceAccount/NAMESPACE/db is created only in wave 1"},
		"a hook with a later name": {template: hooked + migrationWith(hook, "", reads), want: "is created only in a pre-install hook"},
		"a new key": {before: plain, template: withKey + migrationWith("helm.sh/hook: pre-upgrade", "", readsKey),
			want: "gets a required key only in wave 1"},

		"the same wave":          {template: plain + migrationWith("", "", reads)},
		"an earlier hook":        {template: hooked + migrationWith(hook+", helm.sh/hook-weight: '1'", "", reads)},
		"a hook after the waves": {template: plain + migrationWith("helm.sh/hook: post-install", "", reads)},
		"a hook with the same ID": {
			template: plain + hooked + migrationWith(hook+", helm.sh/hook-weight: '1'", "", reads),
		},
		"an optional reference": {template: plain + migrationWith(early, "", "envFrom: [{configMapRef: {name: settings, optional: true}}]")},
		"an adopted object":     {existing: settings, template: plain + migrationWith(early, "", reads)},
		"an applied object":     {before: plain, template: withKey + migrationWith(early, "", reads)},
		"no wait":               {template: plain + earlyWeb, wait: component.WaitApplied},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.create(c.existing)
			s := r.chartStory("c", strings.ReplaceAll(c.before, "ADVISED", ""))
			s.component.Wait = c.wait
			if c.before != "" {
				s.mustApply()
			}
			reasonsWith := func(annotation string) []string {
				s.template(strings.ReplaceAll(c.template, "ADVISED", annotation))
				return podReasons(s.mustPlan().Checked.Warnings)
			}
			reasons := reasonsWith("")
			if c.want == "" {
				r.compare([]string(nil), reasons)
				return
			}
			if len(reasons) != 1 {
				t.Fatalf("the reasons are %q, want one", reasons)
			}
			r.wantSays(reasons[0], c.want)

			r.compare([]string(nil), reasonsWith(r.advisedAnnotation(reasons[0], "apply-order")))
			r.wire.clear()
			s.mustApply()
			writes := r.wire.all(request.writesObjects)
			if len(writes) < 2 || strings.Contains(writes[0], "/jobs") || strings.Contains(writes[0], "/deployments") {
				t.Errorf("the workload comes first: %q", writes)
			}
		})
	}
}
