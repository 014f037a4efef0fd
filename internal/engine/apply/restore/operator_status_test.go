package restore

import (
	"fmt"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/testchange"
	"github.com/kubewave/terraform-provider-component/internal/testinput"
)

func atGeneration(generation, observed int) *unstructured.Unstructured {
	return testinput.Object(database, fmt.Sprintf("{metadata: {generation: %d}, status: {observedGeneration: %d}}", generation, observed))
}

func TestWhichObjectsOneApplyMayRestore(t *testing.T) {
	for name, c := range map[string]struct {
		id, managedAs string
		want          bool
	}{
		"a custom resource":                        {database, "example.org/v1", true},
		"none that is managed in a second version": {database, "example.org/v2", false},
		"no built-in kind":                         {web, "apps/v1", false},
	} {
		change := testchange.Of(decide.Update, c.id)
		change.Live.SetManagedFields(managers{{Manager: "operator", APIVersion: c.managedAs}})
		if got := mayRestoreByApply(change.Type, change.Object, change.Live); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhenASecondWriteWaitsForAnOperator(t *testing.T) {
	for name, c := range map[string]struct {
		id              string
		before, written *unstructured.Unstructured
		want            bool
	}{
		"it has yet to see the first write":    {database, atGeneration(2, 2), atGeneration(3, 2), true},
		"it has not seen the update either":    {database, atGeneration(2, 1), atGeneration(3, 1), false},
		"the write has changed only metadata":  {database, atGeneration(2, 2), atGeneration(2, 2), false},
		"a built-in controller retries anyway": {web, atGeneration(2, 2), atGeneration(3, 2), false},
	} {
		if got := expectsStatus(testchange.Of(decide.Update, c.id).Type, c.before, c.written); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}

func TestWhichEventEndsTheWaitForAnOperator(t *testing.T) {
	for name, c := range map[string]struct {
		event *unstructured.Unstructured
		want  bool
	}{
		"its status for the write":         {atGeneration(3, 3), true},
		"not the write itself":             {atGeneration(3, 2), false},
		"no version from before the write": {atGeneration(2, 2), false},
		"no event without an object":       {nil, false},
	} {
		if got := reportsOn(c.event, atGeneration(3, 2)); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
