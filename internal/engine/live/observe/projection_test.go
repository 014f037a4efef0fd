package observe

import (
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// A refresh masks values in the content, while other goroutines read the live object.
func TestContentSharesNothingWithItsSource(t *testing.T) {
	const pointer = "/spec/versions/0/schema"
	live := parse(t, "{kind: Type, spec: {versions: [{schema: live}]}}")
	value, err := typed.DeducedParseableType.FromUnstructured(live.Object)
	if err != nil {
		t.Fatal(err)
	}
	content, err := contentOf(value)
	if err != nil {
		t.Fatal(err)
	}
	jsonvalue.SetValueAt(content, pointer, "masked")
	if got, _ := jsonvalue.ValueAt(live.Object, pointer); got != "live" {
		t.Errorf("the live object has the value %q", got)
	}
}
