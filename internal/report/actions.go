package report

import "slices"

// What a plan can do although it changes no resource.
const (
	actionImport = "import"
	actionMove   = "move"
	actionInvoke = "invoke"
)

// actionForgetAndCreate replaces a resource with "lifecycle { destroy = false }". It deletes nothing.
const actionForgetAndCreate = "forget and create"

// invocation is an action that the apply runs, because of "-invoke" or of an "action_trigger".
type invocation struct {
	Address string `json:"address"`
}

// outputChange is what happens to an output. The report never reads its value.
type outputChange struct {
	Actions []string `json:"actions"`
}

// actionOf returns one word for the actions that Terraform plans for a resource or output, or "" if the apply does not
// change it. Two actions are the halves of a replacement, in either order.
func actionOf(actions []string) string {
	switch {
	case len(actions) == 2 && slices.Contains(actions, "forget"):
		// The former resource is forgotten instead of deleted, so this is no ordinary replacement.
		return actionForgetAndCreate
	case len(actions) == 2:
		return "replace"
	case len(actions) == 1 && actions[0] != "no-op" && actions[0] != "read":
		return actions[0]
	}
	return ""
}

// stateAction returns what the apply does to the state of a resource that it does not change; "" for nothing.
func (r resourceChange) stateAction() string {
	switch {
	case r.Change.Importing != nil:
		return actionImport
	case r.PreviousAddress != "":
		return actionMove
	}
	return ""
}

// addActions lists the invoked actions among the other resources, and counts the changed outputs.
func (r *Report) addActions(p plan) {
	for _, invoked := range p.Invocations {
		r.Others = append(r.Others, Resource{Address: invoked.Address, Action: actionInvoke})
	}
	for _, output := range p.Outputs {
		if actionOf(output.Actions) != "" {
			r.Outputs++
		}
	}
}

// countOthersWith counts the other resources with an action.
func (r *Report) countOthersWith(action string) (n int) {
	for _, other := range r.Others {
		if other.Action == action {
			n++
		}
	}
	return n
}
