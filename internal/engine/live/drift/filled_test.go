package drift

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

func TestWhichFieldsTheClusterHasFilledIn(t *testing.T) {
	const (
		role     = "ClusterRole.rbac.authorization.k8s.io/view"
		revision = "metadata: {annotations: {deployment.kubernetes.io/revision: '%d'}}"
		bundle   = "/webhooks/0/clientConfig/caBundle"
		istiod   = "pilot-discovery /webhooks/name=a/failurePolicy"
	)
	withCA := func(ca string) string { return "webhooks: [{name: a, clientConfig: {caBundle: " + ca + "}}]" }
	failing := func(policy string) string { return "webhooks: [{name: a, failurePolicy: " + policy + "}]" }
	sized := func(size string) string { return "spec: {resources: {requests: {storage: " + size + "}}}" }
	for name, c := range map[string]struct {
		sample
		isFilled bool
		// inManifest is the pointer to the placeholder.
		inManifest string
	}{
		"a CA is injected":              {sample{aWebhook, "webhooks: [{name: a, clientConfig: {url: a}}]", withCA("YQ=="), ""}, true, ""},
		"it replaces an empty one":      {sample{aWebhook, withCA("''"), withCA("YQ=="), ""}, true, bundle},
		"it replaces a line break":      {sample{aWebhook, withCA("Cg=="), withCA("YQ=="), ""}, true, bundle},
		"it replaces the user's CA":     {sample{aWebhook, withCA("Yg=="), withCA("YQ=="), ""}, false, ""},
		"the line break is still there": {sample{aWebhook, withCA("Cg=="), withCA("Cg=="), ""}, false, ""},
		"the provider has written it":   {sample{aWebhook, withCA("''"), withCA("YQ=="), "provider /webhooks/name=a/clientConfig/caBundle"}, false, ""},
		"its webhook leaves":            {sample{aWebhook, "webhooks: [{name: b}]", withCA("YQ=="), ""}, false, ""},
		"its webhook has moved": {
			sample{aWebhook, "webhooks: [{name: b, clientConfig: {caBundle: Yg==}}, {name: a, clientConfig: {caBundle: ''}}]", withCA("YQ=="), ""},
			true, "/webhooks/1/clientConfig/caBundle",
		},
		"istiod closes a webhook":        {sample{aWebhook, failing("Ignore"), failing("Fail"), istiod}, true, "/webhooks/0/failurePolicy"},
		"kubectl closes it":              {sample{aWebhook, failing("Ignore"), failing("Fail"), "kubectl /webhooks/name=a/failurePolicy"}, false, ""},
		"istiod opens it":                {sample{aWebhook, failing("Fail"), failing("Ignore"), istiod}, false, ""},
		"istiod closes one that leaves":  {sample{aWebhook, "webhooks: [{name: b}]", failing("Fail"), istiod}, false, ""},
		"a role is aggregated":           {sample{role, "{aggregationRule: {}, rules: []}", "rules: [{verbs: [get]}]", ""}, true, "/rules"},
		"a role is edited":               {sample{role, "rules: []", "rules: [{verbs: [get]}]", ""}, false, ""},
		"a PVC gets the default class":   {sample{aPVC, "spec: {}", "spec: {storageClassName: a}", ""}, true, ""},
		"a PVC asks for no class":        {sample{aPVC, "spec: {storageClassName: ''}", "spec: {storageClassName: a}", ""}, false, ""},
		"a PVC has grown":                {sample{aPVC, sized("1Gi"), sized("2Gi"), ""}, true, object.PVCSize},
		"it has the same size":           {sample{aPVC, sized("1024Mi"), sized("1Gi"), ""}, false, ""},
		"it is still to grow":            {sample{aPVC, sized("2Gi"), sized("1Gi"), ""}, false, ""},
		"a Deployment was exported":      {sample{aDeployment, fmt.Sprintf(revision, 1), fmt.Sprintf(revision, 2), ""}, true, rolloutRevision},
		"a Deployment was written":       {sample{aDeployment, "{}", fmt.Sprintf(revision, 2), ""}, false, ""},
		"another kind has that revision": {sample{aService, fmt.Sprintf(revision, 1), fmt.Sprintf(revision, 2), ""}, false, ""},
	} {
		projected, _, live := c.project(t)
		ours, err := OwnFields(offlineAccess(), live)
		if err != nil {
			t.Fatal(err)
		}
		filled, pointers, err := projected.filled(manifestOf(c.id, c.applied).Object, live, ours)
		if err != nil || filled.Empty() == c.isFilled || strings.Join(pointers, " ") != c.inManifest {
			t.Errorf("%s: got %q at %q, %v", name, namesOf(filled), pointers, err)
		}
	}
}
