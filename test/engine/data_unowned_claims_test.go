package engine_test

import "testing"

// Some operators set no owner references on their PVCs, and delete them with the custom resource all the same.
func TestOnlyAPolicyKeepsACustomResourceWhoseClaimsDoNotNameIt(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		annotation string
		stays      bool
	}{
		"a replacement deletes it":       {"", false},
		"the policy orphan preserves it": {"delete-policy: orphan", true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.installDatabases(databaseType)
			s := r.story("c", ordersDatabase(c.annotation, ""))
			s.mustApply()
			r.create(claimNamed("orders-1"))
			before := r.mustLive(ordersID).GetUID()

			s.deleteForSuccessor("renamed")
			s.component.Name = "renamed"
			s.mustApply()
			r.compare(c.stays, r.mustLive(ordersID).GetUID() == before)
		})
	}
}
