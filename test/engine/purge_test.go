package engine_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// migration is a Job with annotations besides its purge-order, between two
// waves.
func migration(image, annotations string) string {
	return `
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {` + annotations + `}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/app:` + image + `"}]}}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: later, annotations: {terraform-provider-component/apply-order: "5"}}}
`
}

// phase is that of an object in the inventory; empty when it is not in it.
func (s *story) phase(kind, name string) record.ItemPhase {
	s.Helper()
	for _, item := range s.record().Inventory {
		if item.ID.Kind == kind && item.ID.Name == name {
			return item.Phase
		}
	}
	return ""
}

func TestPurgedObjects(t *testing.T) {
	t.Parallel()
	t.Run("are deleted at the end of their wave", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", migration("1", `terraform-provider-component/purge-order: "0"`))
		s.mustApply()
		if r.live("Job.batch/migrate") != nil {
			t.Error("the Job is still there")
		}
		if diff := cmp.Diff(record.Completed, s.phase("Job", "migrate")); diff != "" {
			t.Error(diff)
		}
		// The order of the requests is that of the waves.
		var sequence []string
		for _, text := range r.wire.all(writes) {
			switch {
			case strings.HasPrefix(text, "DELETE") && strings.Contains(text, "/jobs/migrate"):
				sequence = append(sequence, "purge")
			case strings.Contains(text, "/configmaps/later"):
				sequence = append(sequence, "later")
			}
		}
		want := []string{"purge", "later"}

		if diff := cmp.Diff(want, sequence); diff != "" {
			t.Error(diff)
		}
	})

	t.Run("are applied again only when their digest changes", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		const purge = `terraform-provider-component/purge-order: "0"`
		s := r.story("c", migration("1", purge))
		s.mustApply()
		jobs := func() int { return len(r.wire.all(writesTo("jobs/migrate"))) }
		r.wire.clear()
		s.mustApply()
		s.write(migration("1", purge) + "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: other}}")
		s.mustApply()
		if got := jobs(); got != 0 {
			t.Errorf("the Job was written or deleted %d times although it did not change", got)
		}
		s.write(migration("2", purge))
		if diff := cmp.Diff("1 to update, 1 to delete", s.mustPlan().Preview.Planned.Summary); diff != "" {
			t.Error(diff)
		}
		s.mustApply()
		if got := jobs(); got != 2 {
			t.Errorf("the changed Job was written and deleted by %d requests, want 2", got)
		}
		s.mustDestroy()
	})

	t.Run("under once are never applied again", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		const once = `terraform-provider-component/purge-order: "0", terraform-provider-component/reconcile-policy: once`
		s := r.story("c", migration("1", once))
		s.mustApply()
		r.wire.clear()
		s.mustApply()
		s.write(migration("2", once))
		s.mustApply()
		if got := r.wire.all(writesTo("jobs/migrate")); len(got) != 0 {
			t.Errorf("the Job was run again: %v", got)
		}
	})

	t.Run("are not purged while something is not ready", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", strings.Replace(migration("1", `terraform-provider-component/purge-order: "0"`),
			"template: {spec", "backoffLimit: 0, template: {metadata: {annotations: {cluster.test/fail: exit}}, spec", 1))
		_, err := s.apply()
		r.wantError(err, "the Job failed")
		if r.live("Job.batch/migrate") == nil {
			t.Error("the failed Job is gone")
		}
	})

	// The apply stopped after the deletion and before the record said so.
	t.Run("that are gone before the record says so are not run again", func(t *testing.T) {
		t.Parallel()
		r := newRig(t)
		s := r.story("c", migration("1", `terraform-provider-component/purge-order: "0"`))
		approved := s.mustPlan().Preview.Planned.Objects
		r.wire.refuseAfter(func(q request) bool { return q.method == "DELETE" && strings.HasSuffix(q.path, "/jobs/migrate") })
		if _, err := s.execute(t.Context(), approved); err == nil {
			t.Fatal("the apply was not stopped")
		}
		r.wire.refuseAfter(nil)
		r.eventually("the Job is gone", func() bool { return r.live("Job.batch/migrate") == nil })
		r.wire.clear()
		s.prior = nil
		s.mustApply()
		if got := r.wire.all(writesTo("jobs/migrate")); len(got) > 0 {
			t.Errorf("the Job was run again: %v", got)
		}
		if s.record().Find(object.ID{Group: "batch", Kind: "Job", Namespace: r.namespace, Name: "migrate"}).Phase != record.Completed {
			t.Error("the Job is not Completed")
		}
	})
}

// Some charts render a hook only until it has done its work. That alone is no reason for an apply.
func TestPurgedHooksThatAreNoLongerRendered(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.charted("c", map[string]string{
		"Chart.yaml": "{apiVersion: v2, name: certified, version: 1.0.0}",
		"templates/all.yaml": `{{- if not (lookup "v1" "Secret" .Release.Namespace "certificate") }}
apiVersion: batch/v1
kind: Job
metadata: {name: certify, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: hook-succeeded}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/certify:1"}]}}}
---
{{- end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: size}, data: {size: {{ .Values.size | default 1 | quote }}}}
`,
	})
	if _, err := s.apply(); err != nil {
		t.Fatal(err)
	}
	r.create("{apiVersion: v1, kind: Secret, metadata: {name: certificate}}") // by the Job
	s.mustApply()
	r.compare(int64(1), s.prior.Revision)

	// Drift alone does not change the revision either.
	r.edit("ConfigMap/size", `{"data": {"size": "7"}}`)
	r.compare("1 to update", s.mustPlan().Preview.Planned.Summary)
	s.mustApply()
	r.compare(int64(1), s.prior.Revision)
	r.compare(record.Completed, s.phase("Job", "certify"))

	s.component.Values = map[string]any{"size": int64(2)}
	r.wire.clear()
	s.mustApply()
	if jobs := r.wire.all(writesTo("jobs/certify")); len(jobs) > 0 {
		t.Errorf("the Job runs again: %v", jobs)
	}
	if shown := s.prior.Objects[r.place("Job.batch/NAMESPACE/certify")]; shown != "" {
		t.Errorf("the next revision still has the Job: %s", shown)
	}
	s.mustDestroy()
}
