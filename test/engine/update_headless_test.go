package engine_test

import (
	"testing"
)

func TestAHeadlessServiceIsRecreatedWithAnotherType(t *testing.T) {
	t.Parallel()
	service := func(spec, annotation string) string {
		return "{apiVersion: v1, kind: Service, metadata: {name: logs, annotations: {" + annotation + "}}, spec: {ports: [{port: 80}], " + spec + "}}"
	}
	for _, wanted := range []string{"LoadBalancer", "NodePort"} {
		t.Run(wanted, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", service("clusterIP: None", ""))
			s.mustApply()
			uid := s.mustLive("Service/logs").GetUID()
			s.write(service("type: "+wanted, ""))
			_, err := s.plan()
			s.wantError(err, "immutable")
			advised := s.advisedAnnotation(full(err), "update-policy")

			for _, annotation := range []string{"", advised} {
				s.write(service("clusterIP: None, type: "+wanted, annotation))
				_, err = s.apply()
				s.wantError(err, "may not be set to 'None'")
				s.wantOmits(full(err), "immutable")
			}
			s.compare(uid, s.mustLive("Service/logs").GetUID())

			s.write(service("type: "+wanted, advised))
			s.mustApply()
			s.compare(wanted, s.field("Service/logs", "spec.type"))
		})
	}
}
