package conformance

import (
	"fmt"
	"maps"
)

// stepID names a step of a recorded story. Steps count from 1.
type stepID struct {
	story  string
	number int
}

// difference is what has to be otherwise here than it was recorded at a step,
// or what the recording says in words only. What a difference does not say is
// expected as it was recorded.
type difference struct {
	step stepID
	// why is for the reader.
	why string
	// timeout is for a step that ends only when the time is over.
	timeout string
	// outcomes are those of components. The inventory is the recorded one unless
	// the outcome has its own.
	outcomes map[string]outcome
	objects  map[string]objectState
}

func rowOf(rows []difference, id stepID) *difference {
	for i := range rows {
		if rows[i].step == id {
			return &rows[i]
		}
	}
	return nil
}

// change puts a difference into its step.
func (d difference) change(s *step) error {
	s.ReadyTimeout = d.timeout
	for name, o := range d.outcomes {
		recorded, handled := s.Expect.Components[name]
		if !handled {
			return fmt.Errorf("the difference is about component %s, which the step does not handle", name)
		}
		if o.Inventory == nil {
			o.Inventory = recorded.Inventory
		}
		o.Status = or(o.Status, recorded.Status)
		s.Expect.Components[name] = o
	}
	maps.Copy(s.Expect.Objects, d.objects)
	return nil
}

func outcomeOf(component string, o outcome) map[string]outcome {
	return map[string]outcome{component: o}
}

// loseMarks is why an object that stays is written once more; component-operator leaves its
// marks on it.
const loseMarks = "an object that stays in the cluster loses all our marks"

// released is an object that stays in the cluster when its component releases it.
var released = objectState{Owner: "none", UID: "same", Touched: new(true), Data: map[string]string{"k": "v"}}

// differences are all that there are.
var differences = []difference{
	// Refused at plan: component-operator has only an apply that fails.
	{
		step: stepID{"adopt-never", 1}, why: "what somebody else made, under the policy never, is refused at plan",
		outcomes: outcomeOf("c", outcome{Refused: []string{"ConfigMap/NAMESPACE/x", "adoption-policy"}}),
	},
	{
		step: stepID{"adopt-owned", 2}, why: "what another component owns is refused at plan, naming it",
		outcomes: outcomeOf("b", outcome{Refused: []string{"ConfigMap/NAMESPACE/x", "component NAMESPACE/a"}}),
	},
	{
		step: stepID{"immutable", 2}, why: "an immutable field is found by the dry-run of the plan; no apply begins, so the object stays Ready",
		outcomes: outcomeOf("c",
			outcome{Refused: []string{"Job.batch/NAMESPACE/j", "spec.template", "recreate"}, Inventory: map[string]string{"Job/j": "Ready"}}),
	},
	{
		step: stepID{"duplicate", 1}, why: "an object that occurs twice is refused at plan",
		outcomes: outcomeOf("c", outcome{Refused: []string{"ConfigMap/x", "document 1", "document 2"}}),
	},
	{
		step: stepID{"bad-annotation", 1}, why: "an unknown value is refused at plan, with the allowed ones",
		outcomes: outcomeOf("c", outcome{Refused: []string{"update-policy", "overwrite", "ssa-override"}}),
	},
	{
		step: stepID{"generate-name", 1}, why: "metadata.generateName is refused at plan",
		outcomes: outcomeOf("c", outcome{Refused: []string{"generateName"}}),
	},
	{
		step: stepID{"order-violation", 1}, why: "an instance before its type is refused at plan",
		outcomes: outcomeOf("c", outcome{Refused: []string{"Widget.GROUP/NAMESPACE/w", "apply-order", "widgets.GROUP"}}),
	},
	{
		step: stepID{"purge-crd", 1}, why: "a type with a purge-order is refused at plan",
		outcomes: outcomeOf("c", outcome{Refused: []string{"widgets.GROUP", "purge-order"}}),
	},

	// Terraform has no loop that goes on: what does not come to its end within
	// ready_timeout fails, and is gone on with by the next run.
	{
		step: stepID{"delete-order", 2}, why: "the deletion waits within its timeout, then fails naming what is left", timeout: "6s",
		outcomes: outcomeOf("c", outcome{Error: []string{"ConfigMap/NAMESPACE/one", "GROUP/hold"}}),
	},
	{
		step: stepID{"missing-ns", 1},
		why:  "another resource may bring the namespace, so its absence is a warning at plan and an error at apply", timeout: "6s",
		outcomes: outcomeOf("c", outcome{Error: []string{"NAMESPACE-other"}, Warnings: []string{"NAMESPACE-other"}}),
	},
	{
		step: stepID{"dependencies", 1}, why: "a dependency is waited for within the timeout, then the apply fails naming it", timeout: "6s",
		outcomes: outcomeOf("a", outcome{
			// The record says what will be applied before anything is.
			Error: []string{"NAMESPACE/b"}, Inventory: map[string]string{"ConfigMap/xa": "ScheduledForApplication"},
		}),
	},
	{
		step: stepID{"dependencies", 3}, why: "what others depend on cannot be deleted; the error names them", timeout: "6s",
		outcomes: outcomeOf("b", outcome{Error: []string{"NAMESPACE/a"}}),
	},
	{
		step: stepID{"terminating", 2},
		why:  "an object that is being deleted is waited for within the timeout; then the error names its finalizer", timeout: "6s",
		outcomes: outcomeOf("c", outcome{Status: "Error", Error: []string{"ConfigMap/NAMESPACE/x", "GROUP/hold"}}),
	},
	{
		step: stepID{"status-hint", 1}, why: "what is not ready is waited for within the timeout, then the apply fails naming it", timeout: "6s",
		outcomes: outcomeOf("c", outcome{Status: "Error", Error: []string{"Widget.GROUP/NAMESPACE/w", "Ready"}}),
	},

	// Other behaviour.
	{
		step: stepID{"failed-job", 1}, why: "a failed Job ends the wait at once, with its reason; component-operator goes on waiting",
		outcomes: outcomeOf("c",
			outcome{Status: "Error", Error: []string{"failed after", "Job.batch/NAMESPACE/j", "DeadlineExceeded", "not applied yet"}}),
	},
	{
		step: stepID{"crd-safeguard", 2}, why: "foreign instances block before anything is touched, so the Deployment is not written either",
		outcomes: outcomeOf("c", outcome{Error: []string{"widgets.GROUP", "NAMESPACE/foreign", "Nothing was deleted"}}),
		objects: map[string]objectState{
			"CustomResourceDefinition/widgets.GROUP": {Owner: "c", UID: "same", Touched: new(false)},
			"Deployment/op":                          {Owner: "c", UID: "same", Touched: new(false)},
		},
	},
	{
		step: stepID{"namespace-own", 2},
		why:  "an update deletes no data unasked, so the namespace stays in the cluster; component-operator refuses because of its content",
		outcomes: outcomeOf("c", outcome{
			Status: "Ready", Warnings: []string{"will stay in the cluster", "Namespace/NAMESPACE-own"},
			Inventory: map[string]string{"ConfigMap/NAMESPACE-own/x": "Ready"},
		}),
		objects: map[string]objectState{"Namespace/NAMESPACE-own": {Owner: "released by c"}},
	},
	{
		step: stepID{"namespace-own", 3}, why: "the namespace has left the component, so only its content is deleted",
		objects: map[string]objectState{
			"Namespace/NAMESPACE-own": {Owner: "released by c", UID: "same"}, "ConfigMap/NAMESPACE-own/x": {Gone: true},
		},
	},
	{
		step: stepID{"drift", 2}, why: "Terraform sees drift at refresh and heals it at once; component-operator waits for the reapply interval",
		outcomes: outcomeOf("c", outcome{Plan: "1 to update"}),
		objects:  map[string]objectState{"ConfigMap/x": {Owner: "c", UID: "same", Touched: new(true), Data: map[string]string{"k": "v"}}},
	},

	{
		step: stepID{"deletepolicy-orphan", 2}, why: loseMarks,
		objects: map[string]objectState{"ConfigMap/x": released},
	},
	{
		step: stepID{"deletepolicy-orphan", 3}, why: loseMarks,
		objects: map[string]objectState{
			"ConfigMap/x": {Owner: "none", UID: "same", Touched: new(false), Data: map[string]string{"k": "v"}}, "ConfigMap/y": released,
		},
	},
	{
		step: stepID{"deletepolicy-orphan-on-apply", 2}, why: loseMarks,
		objects: map[string]objectState{"ConfigMap/x": released},
	},
	{
		step: stepID{"deletepolicy-orphan-on-apply", 3}, why: loseMarks,
		objects: map[string]objectState{"ConfigMap/x": {Owner: "none", UID: "same", Touched: new(false), Data: map[string]string{"k": "v"}}},
	},
	{
		step: stepID{"deletepolicy-orphan-on-delete", 3}, why: loseMarks,
		objects: map[string]objectState{"ConfigMap/y": released},
	},

	// The same, and there is a plan that says so.
	{
		step: stepID{"out-of-band-delete", 2}, why: "the plan shows what is missing, and nothing else",
		outcomes: outcomeOf("c", outcome{Plan: "1 to create"}),
	},
	{
		step: stepID{"suspend", 3}, why: "the plan shows the pending difference as suspended",
		outcomes: outcomeOf("c", outcome{Warnings: []string{"suspended", "ConfigMap/NAMESPACE/x"}}),
	},
	{
		step: stepID{"owner-lost", 2}, why: "what is no longer ours is left alone, with a note",
		outcomes: outcomeOf("c", outcome{Warnings: []string{"ConfigMap/NAMESPACE/x"}}),
	},

	// The recording looks into the namespace of the story only; what is beside it
	// is said in words, or by the inventory.
	{
		step: stepID{"missing-ns", 2}, why: "a missing namespace is created, and is nobody's",
		objects: map[string]objectState{
			"Namespace/NAMESPACE-other": {Owner: "none"}, "ConfigMap/NAMESPACE-other/x": {Owner: "c", Data: map[string]string{"k": "v"}},
		},
	},
	{
		step: stepID{"missing-ns", 3}, why: "it is never deleted",
		objects: map[string]objectState{
			"Namespace/NAMESPACE-other": {Owner: "none", UID: "same"}, "ConfigMap/NAMESPACE-other/x": {Gone: true},
		},
	},
	{
		step: stepID{"crd-safeguard", 3}, why: "nothing blocks the type any more",
		objects: map[string]objectState{"CustomResourceDefinition/widgets.GROUP": {Gone: true}},
	},
}
