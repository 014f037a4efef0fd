package engine_test

import "testing"

// "Order" in the rules for deletion states this limit.
func TestADeletionDoesNotWaitForAChildOfAnotherGroup(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.installDatabases(databaseType)
	s := r.story("c", ordersDatabase("", ""))
	s.mustApply()
	r.create(configMap("machine, finalizers: [example.com/shutdown]" + r.ownedBy(ordersID)))

	s.mustDestroy()
	r.mustLive("ConfigMap/machine")
	r.edit("ConfigMap/machine", `{"metadata": {"finalizers": null}}`)
}
