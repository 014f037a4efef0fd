package engine_test

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// losesLogin lets the credentials expire with the first watch of a resource.
func (r *rig) losesLogin(resource string) (renew func()) {
	var lost atomic.Bool
	return r.failing(http.StatusUnauthorized, func(q request) bool {
		if listOf(resource)(q) && strings.Contains(q.query, "watch=true") {
			lost.Store(true)
		}
		return lost.Load()
	})
}

func TestALostLoginEndsTheWait(t *testing.T) {
	t.Parallel()
	const held = "{apiVersion: v1, kind: ConfigMap, metadata: {name: held, finalizers: [example.com/hold]}}"
	endless := func(event string) string {
		return settings + strings.Replace(hookJob("hook", event, ""), "template: {", "template: {metadata: {annotations: {cluster.test/fail: not-ready}}, ", 1)
	}
	apply := func(s *story) error {
		_, err := s.apply()
		return err
	}
	for name, c := range map[string]struct {
		template, watched string
		// before prepares the operation, and may be nil.
		before    func(*story)
		operation func(*story) error
	}{
		"for a hook":              {endless("pre-install"), "jobs", nil, apply},
		"for a hook of a destroy": {endless("pre-delete"), "jobs", func(s *story) { s.mustApply() }, (*story).destroy},
		"for a deletion":          {held, "configmaps", func(s *story) { s.mustApply() }, (*story).destroy},
		"for a workload": {strings.Replace(workload("Deployment", "web", ""), "template: {metadata: {",
			"template: {metadata: {annotations: {cluster.test/fail: not-ready}, ", 1), "deployments", nil, apply},
		"for an object that is recreated": {held, "configmaps", func(s *story) {
			s.mustApply()
			s.component.Defaults.Update = component.UpdateRecreate
			s.template(strings.Replace(held, "}}", "}, data: {a: b}}", 1))
		}, apply},
		"for a dependency": {settings, "secrets", func(s *story) { s.component.Dependencies = []component.Identity{s.rig.identity("absent")} }, apply},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.chartStory("c", c.template)
			if c.before != nil {
				c.before(s)
			}
			defer r.losesLogin(c.watched)()
			began := time.Now()
			err := c.operation(s)
			r.wantError(err, "rejected the credentials")
			if said, took := full(err), time.Since(began); took >= s.component.ReadyTimeout || strings.Contains(said, "not ready") || strings.Contains(said, "finalizer") {
				t.Errorf("the wait has ended after %s with: %s", took, said)
			}
		})
	}
}
