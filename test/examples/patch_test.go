package examples_test

import (
	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// patchStory checks that the default account has the patched fields, and outlives the component without them.
func patchStory(e *example) []component {
	expect := func(want ...any) {
		e.t.Helper()
		accounts := schema.GroupVersionResource{Version: "v1", Resource: "serviceaccounts"}
		account, err := e.cluster.Dynamic.Resource(accounts).Namespace(e.namespace).Get(e.ctx, "default", metav1.GetOptions{})
		must(e.t, err)
		if diff := cmp.Diff(want, []any{account.Object["automountServiceAccountToken"], account.Object["imagePullSecrets"]}); diff != "" {
			e.t.Error(diff)
		}
	}
	expect(false, []any{map[string]any{"name": "mirror"}})
	e.terraform(0, e.withVariables("destroy", "-auto-approve", withChange)...)
	expect(nil, nil)
	return nil
}
