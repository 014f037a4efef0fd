package record

import (
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// moveTo corrects a record that was read in a namespace. A backup tool can restore a namespace under another name,
// and the copy of the record then still describes the original.
//
// Such a record loses everything that names the original's objects. It keeps its generated values and stays
// installed, so the next apply adopts the copied objects, and runs no install hook over their data.
func (r *Record) moveTo(namespace string) {
	r.Namespace = namespace
	if !r.isCopyIn(namespace) {
		return
	}

	r.CopiedFrom = r.OwnerID
	if slices.ContainsFunc(r.Inventory, func(item Item) bool { return item.ID.Namespace == namespace }) {
		// The original deploys into this namespace, too. So an object with its label may be no copy.
		r.CopiedFrom = ""
	}

	clusterID, _, _, _ := component.LiveOwner{ID: r.OwnerID}.ParseID()
	r.OwnerID = component.NewOwner(clusterID, namespace, r.Name).ID

	// An apply, a destroy or a test would write or delete these.
	r.Inventory = nil
	r.Hooks = nil
	r.HooksDone = nil
	r.Tests = nil
	r.HasBackup = false
	r.Release = nil
	r.PendingRecreations = nil
	r.Unwanted = nil

	// The state, the plan and the status would show these as the copy's.
	r.Exports = nil
	r.Awaited = nil
	r.Needed = nil
	r.Namespaces = nil
}

// isCopyIn reports whether a record that was read in a namespace is a copy from another one. Its owner ID then names
// the original's namespace, until the first apply of the copy.
func (r *Record) isCopyIn(namespace string) bool {
	_, ownerNamespace, _, ok := component.LiveOwner{ID: r.OwnerID}.ParseID()
	return ok && ownerNamespace != namespace
}
