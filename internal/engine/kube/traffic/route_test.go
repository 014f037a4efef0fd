package traffic

import (
	"slices"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhetherAnUpdateDemandsMore(t *testing.T) {
	service := func(spec string) map[string]any {
		content, err := object.DecodeValue([]byte("{" + spec + "}"))
		if err != nil {
			t.Fatal(err)
		}
		return map[string]any{"spec": content}
	}
	const dns = "selector: {app: dns}, "
	before := service(dns + "ports: [{name: a, port: 53, protocol: TCP, targetPort: tcp}, {name: b, port: 53, protocol: UDP, targetPort: udp}]")
	for name, test := range map[string]struct {
		after string
		want  bool
	}{
		"a port is removed":                    {dns + "ports: [{port: 53, protocol: UDP, targetPort: udp}]", false},
		"a port is added":                      {dns + "ports: [{port: 53, targetPort: tcp}, {port: 80, targetPort: http}]", false},
		"a target becomes a number":            {dns + "ports: [{port: 53, targetPort: 53}]", false},
		"a target is renamed":                  {dns + "ports: [{port: 53, targetPort: other}]", true},
		"a port keeps only its name":           {dns + "ports: [{name: a, port: 54, targetPort: other}]", true},
		"the ports and the selector change":    {"selector: {app: web}, ports: [{port: 80}]", true},
		"an empty label is selected":           {`selector: {app: dns, part: ""}, ports: [{port: 53}]`, true},
		"an ExternalName ignores its selector": {"type: ExternalName, selector: {app: web}, ports: [{port: 53}]", false},
	} {
		if got := slices.ContainsFunc(SwitchesOf(before, service(test.after)), Switch.DemandsMore); got != test.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
