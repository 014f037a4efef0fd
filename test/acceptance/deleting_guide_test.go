package acceptance

import "testing"

func TestAccDeletingGuide(t *testing.T) {
	const (
		operator   = "Deployment.apps/NAMESPACE/operator"
		definition = "CustomResourceDefinition.apiextensions.k8s.io/queues.GROUP"
		queue      = "Queue.GROUP/NAMESPACE/invoices"
	)
	inUse := func(t *testing.T) walkthrough {
		t.Helper()
		w := newWalkthrough(t, "deleting", "deleting", "messaging")
		w.apply()
		w.mapping(w.place("Queue.GROUP")) // kubectl does not wait for discovery
		w.runKubectl(w.code("kubectl apply"))
		return w
	}
	acceptance(t)

	t.Run("delete the Queue", func(t *testing.T) {
		w := inUse(t)
		w.quote("deleting-refused", `(?s)Error: .*`, w.applyFails("-destroy"))
		w.expectExists(operator, queue)
		w.runKubectl(w.code("kubectl delete"))
		w.destroy("operator")
		w.expectGone(operator, definition)
		w.expectExists("Namespace/NAMESPACE")
	})

	t.Run("keep the Queue", func(t *testing.T) {
		w := inUse(t)
		w.expectSays(w.applyFails("-var", "enabled=false"), "cannot be deleted yet", "invoices")
		w.runKubectl(w.code("kubectl annotate"))
		w.expectSays(w.destroy("operator"), "will stay in the cluster", "invoices")
		w.expectGone(operator)
		w.expectExists(definition, queue)
	})
}
