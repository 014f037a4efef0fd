package engine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

func TestAClassIsNoReasonToWaitForPods(t *testing.T) {
	t.Parallel()
	const classID = "IngressClass.networking.k8s.io/NAMESPACE"
	class := func(order string) string {
		return "\n---\n{apiVersion: networking.k8s.io/v1, kind: IngressClass, spec: {controller: example.com/proxy}, " +
			"metadata: {name: NAMESPACE, annotations: {terraform-provider-component/delete-order: '" + order + "'}}}"
	}
	for name, test := range map[string]struct {
		rest            string
		replaces, waits bool
	}{
		"a class of the same wave":    {rest: class("0")},
		"a class of a later wave":     {rest: class("1"), waits: true},
		"a Namespace":                 {rest: class("0") + "\n---\n{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-x}}", waits: true},
		"the volume of a replacement": {rest: class("0"), replaces: true, waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", setWithClaims("db")+test.rest)
			s.mustApply()
			s.leaves(s.mustLive(classID))
			s.edit("Pod/db-0", `{"metadata": {"annotations": {"cluster.test/gone-after": "1h"}}}`)
			if !test.waits {
				s.mustDestroy()
				s.compare(true, s.live(classID) == nil)
				return
			}
			s.eventually("the error names the pod", func() bool {
				request := engine.Deletion{Identity: s.identity(), Prior: *s.prior, Timeout: 2 * time.Second}
				if !test.replaces {
					request.Approved = s.planDelete()
				}
				_, err := s.runDeletion(s.Context(), request)
				s.mustLive(classID)
				return strings.Contains(full(err), "still terminating: db-0")
			})
		})
	}
}
