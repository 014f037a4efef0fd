package cluster

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestMentions(t *testing.T) {
	const noAccount = `pods "tool" is forbidden: error looking up service account shop/tool: serviceaccount "tool" not found`
	for name, test := range map[string]struct {
		message, id string
		want        bool
	}{
		"a missing account":           {noAccount, "ServiceAccount/shop/tool", true},
		"a Service of the same name":  {noAccount, "Service/shop/tool", false},
		"a name that begins the same": {noAccount, "ServiceAccount/shop/too", false},
		"a missing class":             {`pods "a" is forbidden: no PriorityClass with name high was found`, "PriorityClass.scheduling.k8s.io/high", true},
		"a quota":                     {`pods "a" is forbidden: exceeded quota: small, requested: pods=1`, "ResourceQuota/shop/small", true},
		"a role":                      {`roles.rbac.authorization.k8s.io "reader" not found`, "Role.rbac.authorization.k8s.io/shop/reader", true},
		"the holder of a host":        {`denied the request: host "a" is already defined in ingress shop/old`, "Ingress.networking.k8s.io/shop/old", true},
		"only the name":               {`denied the request: old is not allowed`, "Ingress.networking.k8s.io/shop/old", false},
	} {
		id, err := object.ParseID(test.id)
		if got := mentions(test.message, id); err != nil || got != test.want {
			t.Errorf("%s: got %t, %v", name, got, err)
		}
	}
}
