package engine_test

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestAPanicInAWriteFailsTheApplyInAnOrderlyWay(t *testing.T) {
	t.Parallel()
	const manifests = `
{apiVersion: v1, kind: ConfigMap, metadata: {name: first}, data: {k: %[1]s}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: second, annotations: {terraform-provider-component/apply-order: "1"}}, data: {k: %[1]s}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: third, annotations: {terraform-provider-component/apply-order: "2"}}, data: {k: %[1]s}}`
	for name, test := range map[string]struct {
		policy component.NotReadyPolicy
		first  string
	}{
		"nothing is rolled back by default": {first: "new"},
		"warn does not excuse it":           {component.NotReadyIsWarning, "new"},
		"rollback undoes the update":        {component.NotReadyRollsBack, "old"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", fmt.Sprintf(manifests, "old"))
			s.component.OnNotReady = test.policy
			s.mustApply()
			s.write(fmt.Sprintf(manifests, "new"))
			planned := s.mustPlan()
			var attempts atomic.Int32
			s.wire.onceBefore(func(q request) bool {
				return writesTo("configmaps/second")(q) && attempts.Add(1) == 1
			}, func() { panic("the password is S3cr3t") })

			// The story's own apply would fail the test for the panic.
			result, err := s.engine.Apply(t.Context(), planned, nil)

			s.wantError(err, fault.BugTitle, "a panic of the type string", "outage_panic_test.go:")
			s.wantOmits(full(err), "S3cr3t")
			s.compare(true, fault.IsBug(err))
			s.compare(int32(1), attempts.Load())
			s.wantFields(map[string]any{
				"ConfigMap/first data.k":  test.first,
				"ConfigMap/second data.k": "old",
				"ConfigMap/third data.k":  "old",
			})
			s.compare(true, s.live("Lease.coordination.k8s.io/component.c") == nil)
			s.compare(false, s.record().Phase == record.Processing)

			s.prior = &record.Prior{State: result.State, Private: stored(t, result.Private)}
			s.mustApply()
			s.wantFields(map[string]any{"ConfigMap/first data.k": "new", "ConfigMap/second data.k": "new"})
		})
	}
}

func TestAPanicInADeletionReleasesTheLease(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", configMap("x"))
	s.mustApply()
	s.wire.onceBefore(func(q request) bool {
		return q.method == http.MethodDelete && writesTo("configmaps/x")(q)
	}, func() { panic("bug") })

	s.wantError(fault.CatchBug(s.destroy), fault.BugTitle)

	s.compare(true, s.live("Lease.coordination.k8s.io/component.c") == nil)
	s.mustDestroy()
	s.compare(true, s.live("ConfigMap/x") == nil)
}
