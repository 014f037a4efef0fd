package provider_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-testing/helper/resource"
	"github.com/hashicorp/terraform-plugin-testing/knownvalue"
	"github.com/hashicorp/terraform-plugin-testing/plancheck"
	"github.com/hashicorp/terraform-plugin-testing/statecheck"
	"github.com/hashicorp/terraform-plugin-testing/terraform"
	"github.com/hashicorp/terraform-plugin-testing/tfjsonpath"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/test/support/inprocess"
	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// testAcc runs the life cycle of a resource with terraform-plugin-testing, in a namespace of its own.
// The longer stories are in test/acceptance.
type testAcc struct {
	t                     *testing.T
	cluster               *live.Cluster
	kubeconfig, namespace string
}

func newTestAcc(t *testing.T) *testAcc {
	t.Helper()
	kubeconfig := testcluster.Kubeconfig(t)
	cluster, err := live.Connect(kubeconfig)
	if err != nil {
		t.Fatal(err)
	}
	return &testAcc{t: t, cluster: cluster, kubeconfig: kubeconfig, namespace: fmt.Sprintf("acc-%08x", rand.Uint32())}
}

// run runs the steps, and destroys what they have created. After each apply, the plan must be empty.
func (a *testAcc) run(steps ...resource.TestStep) {
	a.t.Helper()
	resource.ParallelTest(a.t, resource.TestCase{
		ProtoV6ProviderFactories: inprocess.Factories(a.t, a.kubeconfig, a.namespace),
		Steps:                    steps,
		CheckDestroy:             a.checkDestroy,
	})
}

// config adds the provider block to a configuration, and replaces NAMESPACE.
func (a *testAcc) config(text string) string {
	return fmt.Sprintf(`
provider "component" {
  kubernetes {
    config_path = %q
  }
}
`, a.kubeconfig) + strings.ReplaceAll(text, "NAMESPACE", a.namespace)
}

// checkDestroy fails if an object, a record or a blueprint is left. The latter two are Secrets.
func (a *testAcc) checkDestroy(*terraform.State) error {
	for _, name := range []string{"configmaps", "secrets"} {
		// Kubernetes puts its certificate into each namespace.
		ours := metav1.ListOptions{FieldSelector: "metadata.name!=kube-root-ca.crt"}
		resource := schema.GroupVersionResource{Version: "v1", Resource: name}
		list, err := a.cluster.Dynamic.Resource(resource).Namespace(a.namespace).List(a.t.Context(), ours)
		if err != nil {
			return err
		}
		if len(list.Items) > 0 {
			return fmt.Errorf("destroy left %s", live.ID(&list.Items[0]))
		}
	}
	return nil
}

// settings is the manifest of the ConfigMap that all these tests deploy, as a string of HCL.
func settings(level string) string {
	return fmt.Sprintf(`"{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: %s}}"`, level)
}

// checkLevel reads that ConfigMap from the cluster.
func (a *testAcc) checkLevel(want string) resource.TestCheckFunc {
	return func(*terraform.State) error {
		configMaps := a.cluster.Dynamic.Resource(schema.GroupVersionResource{Version: "v1", Resource: "configmaps"})
		object, err := configMaps.Namespace(a.namespace).Get(a.t.Context(), "settings", metav1.GetOptions{})
		if err != nil {
			return err
		}
		if got, _, _ := unstructured.NestedString(object.Object, "data", "level"); got != want {
			return fmt.Errorf("the ConfigMap has the level %q, want %q", got, want)
		}
		return nil
	}
}

func beforeApply(checks ...plancheck.PlanCheck) resource.ConfigPlanChecks {
	return resource.ConfigPlanChecks{PreApply: checks}
}

func expectValue(address, attribute string, want knownvalue.Check) statecheck.StateCheck {
	return statecheck.ExpectKnownValue(address, tfjsonpath.New(attribute), want)
}
