package examples_test

import (
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
)

// cloudStory checks that the add-ons have the role, that the GitOps tool manages itself, and that the
// cloud outlives all components.
func cloudStory(e *example) []component {
	accounts := schema.GroupVersionResource{Version: "v1", Resource: "serviceaccounts"}
	account, err := e.cluster.Dynamic.Resource(accounts).Namespace(e.namespace).Get(e.ctx, "dns", metav1.GetOptions{})
	must(e.t, err)
	if role := account.GetAnnotations()["eks.amazonaws.com/role-arn"]; role != "arn:aws:iam::111122223333:role/staging-add-ons" {
		e.t.Errorf("the add-on has the role %q", role)
	}

	deployments := schema.GroupVersionResource{Group: "apps", Version: "v1", Resource: "deployments"}
	_, err = e.cluster.Dynamic.Resource(deployments).Namespace(e.namespace).Patch(e.ctx, "gitops", types.MergePatchType,
		[]byte(`{"spec": {"replicas": 2}}`), metav1.PatchOptions{FieldManager: "argocd-controller"})
	must(e.t, err)
	if said := e.terraform(0, e.withVariables("plan", withChange, "-detailed-exitcode")...); strings.Contains(said, "/gitops ") {
		e.t.Errorf("the plan warns about the GitOps tool:\n%s", said)
	}

	components := e.components()
	said := e.terraform(0, e.withVariables("destroy", "-auto-approve", withChange)...)
	rest := said
	for _, step := range []string{
		"component.gitops: Destruction complete", "component.dns: Destroying", "component.network: Destruction complete",
		"terraform_data.role: Destroying", "terraform_data.cluster: Destroying",
	} {
		var found bool
		_, rest, found = strings.Cut(rest, step)
		if !found {
			e.t.Fatalf("%q is missing or out of order:\n%s", step, said)
		}
	}
	return components
}
