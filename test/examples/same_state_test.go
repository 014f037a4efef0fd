package examples_test

import (
	"bytes"
	"encoding/json"
	"slices"

	"github.com/google/go-cmp/cmp"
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
		var content any
		if err := json.Unmarshal(encoded, &content); err != nil {
			return err
		}
		fields, _ := content.(map[string]any)
		capabilities, _ := fields["capabilities"].(map[string]any)
		delete(capabilities, "apiVersions")
		(*p)[key] = content
	}
	return nil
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
