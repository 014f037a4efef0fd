package examples_test

import (
	"bytes"
	"encoding/json"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// refreshes is how many refreshes in a row may change the state. Controllers can still be writing after an apply.
const refreshes = 5

// expectSameState refreshes: what a refresh stores, also besides the attributes, may not keep changing, or
// every run would write the state anew.
func (e *example) expectSameState() {
	e.t.Helper()
	var diff string
	before := e.storedResources()
	for range refreshes {
		e.terraform(0, e.withVariables("apply", "-refresh-only", "-auto-approve")...)
		after := e.storedResources()
		if diff = cmp.Diff(before, after); diff == "" {
			return
		}
		before = after
	}
	e.t.Errorf("each refresh changes the state, the last one (-before +after):\n%s", diff)
}

type storedResource struct {
	Module, Mode, Type, Name string
	Instances                []storedInstance
}

type storedInstance struct {
	Attributes map[string]any
	Sensitive  []json.RawMessage `json:"sensitive_attributes"`
	Private    privateState
}

// privateState is the content of each key of private state.
type privateState map[string]any

// UnmarshalJSON leaves out the API versions that the state of a chart contains. Other tests keep adding
// types to the cluster.
func (p *privateState) UnmarshalJSON(text []byte) error {
	var decoded []byte
	if err := json.Unmarshal(text, &decoded); err != nil {
		return err
	}
	var keys map[string][]byte
	if err := json.Unmarshal(decoded, &keys); err != nil {
		return err
	}
	*p = privateState{}
	for key, encoded := range keys {
		plain, err := unpacked(encoded)
		if err != nil {
			return err
		}
		var content any
		if err := json.Unmarshal(plain, &content); err != nil {
			return err
		}
		fields, _ := content.(map[string]any)
		capabilities, _ := fields["capabilities"].(map[string]any)
		delete(capabilities, "apiVersions")
		(*p)[key] = content
	}
	return nil
}

// unpacked returns the JSON of a key of private state without its compression. Only that of a component has one.
func unpacked(encoded []byte) ([]byte, error) {
	if !bytes.Contains(encoded, []byte(`"packed":`)) {
		return encoded, nil
	}
	var private record.Private
	if err := json.Unmarshal(encoded, &private); err != nil {
		return nil, err
	}
	return json.Marshal(private)
}

func TestOnlyTheAPIVersionsOfAStateMayDiffer(t *testing.T) {
	stored := func(kubeVersion, apiVersion string) (read privateState) {
		var private record.PackedPrivate
		private.Capabilities.KubeVersion = kubeVersion
		private.Capabilities.APIVersions = []string{apiVersion}
		memory, err := json.Marshal(private)
		must(t, err)
		keys, err := json.Marshal(map[string][]byte{"memory": memory, "refreshed": []byte("true")})
		must(t, err)
		text, err := json.Marshal(keys)
		must(t, err)
		must(t, json.Unmarshal(text, &read))
		return read
	}
	before := stored("v1.34.0", "one.example/v1")
	if diff := cmp.Diff(before, stored("v1.34.0", "two.example/v1")); diff != "" {
		t.Errorf("the type of another test counts as a change:\n%s", diff)
	}
	if cmp.Equal(before, stored("v1.35.0", "one.example/v1")) {
		t.Error("another version of Kubernetes does not count as a change")
	}
}

// storedResources returns the resources in state, with the paths of sensitive attributes in order:
// Terraform 1.11 stores them in another order each time.
func (e *example) storedResources() []storedResource {
	e.t.Helper()
	var state struct{ Resources []storedResource }
	e.readState(&state)
	for _, resource := range state.Resources {
		for _, instance := range resource.Instances {
			slices.SortFunc(instance.Sensitive, func(a, b json.RawMessage) int { return bytes.Compare(a, b) })
		}
	}
	return state.Resources
}
