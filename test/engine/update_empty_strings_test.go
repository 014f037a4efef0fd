package engine_test

import "testing"

func TestADroppedFieldWarnsOnlyIfItHadAValue(t *testing.T) {
	t.Parallel()
	service := func(spec string) string {
		return "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {" + spec + "}}"
	}
	const ports = "ports: [{port: 80}]"
	for name, c := range map[string]struct{ before, after, warning string }{
		"an empty address":   {ports + ", clusterIP: ''", ports, ""},
		"it stays empty":     {ports + ", clusterIP: ''", "ports: [{port: 81}], clusterIP: ''", ""},
		"the node port 0":    {"type: NodePort, ports: [{port: 80, nodePort: 0}]", "type: NodePort, " + ports, ""},
		"a headless Service": {ports + ", clusterIP: None", ports, `.spec.clusterIP: "None" -> (removed)`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).story("c", service(c.before))
			s.mustApply()
			s.write(service(c.after))
			if c.warning == "" {
				s.wantNoWarning()
			} else {
				s.wantSays(s.planWarnings(), c.warning)
			}
		})
	}
}

func TestADefaultForAnEmptyStringGetsNoWarning(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.create(configMap("other")) // In a namespace that does not exist, no values are compared.
	r.story("c", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: web},
  roleRef: {apiGroup: "", kind: ClusterRole, name: view}, subjects: [{apiGroup: "", kind: User, name: alice}]}`).wantNoWarning()
}
