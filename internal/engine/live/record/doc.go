// Package record keeps what the provider knows about a component: in the cluster as a [Record], which
// is one compressed Secret, and in Terraform's private state as [Private]. It also keeps blueprints,
// and the [Lease] that allows one writer at a time.
//
// Begin with [Find], with which every operation starts, then [Record] and [Item]. The package stores
// and reads; it does not compare a record with the objects in the cluster.
//
// Only one process writes a component. The Lease beside the record lasts 15 seconds, and its holder renews it
// every five. The renewals show whether the holder is alive, so clocks need not agree. If the holder was a process
// on the same machine, the provider also sees that it has ended. Without permission for Leases, the
// "resourceVersion" of the record still refuses a second writer, but later.
//
// Digests on objects are keyed hashes with the key of the record, and begin with a name of that key. If the key is
// lost, the provider does not write the object for that reason. The API server says whether a write would change
// anything.
//
// A user without access to "kube-system" must set "cluster_id". An identity from the user's namespace would differ
// between the components of one cluster. They could no longer see that an object moves.
//
// # Overwritten ownership labels
//
// An object of the inventory with the same UID stays in its component if only controllers have overwritten
// its ownership label. The owner that the label names must not list the object.
//
// It also stays if a controller has removed that label and annotation, and has become its owner, unless a
// tool has deployed it since. No apply writes it only to restore the label.
//
// If the record has no UID yet, the provider must still manage a field of such an object. It is not deleted
// if a readable record shows that another component has applied it since.
//
// # When the record is written
//
// The record is written before the first object, after each wave, and at the end. So the next run can
// continue a killed one.
//
// # What the live object says
//
// The object itself says who owns it. The write that adopts an object also annotates it as adopted. So that
// fact survives a lost record, a lost state and a killed process. A deletion orphans an adopted object with
// data of others if the annotation or the record says that it was adopted. An orphaned object loses its owner.
// Controllers copy and overwrite ownership labels, and then the UID in the record decides.
//
// The digest on the live object says what was applied. If the record lacks that digest, a run was killed, and a
// finished Job does not run again because of it. Where the annotation is overwritten or must not change, the
// record has the digest instead. Then a killed run causes another write.
//
// # Helm releases
//
// A Helm release takes the place of the record from its import to the first apply. So plan, refresh, prune and
// deletion need no special case.
//
// # Map
//
//   - What does an operation start from? find.go, baseline.go. The methods of [Baseline] say which case a plan
//     is in.
//   - What does a record contain? record.go, item.go, status.go, history.go, hooks.go.
//   - What does private state contain? private.go, packed.go, fingerprint.go, last_seen.go.
//   - How are documents stored? store.go, secret_store.go, header.go, list.go, backup.go, blueprint.go.
//   - Who may write? lease.go, process.go.
//   - Who owns a live object, and which digest counts? ownership.go, applied_digest.go, stamp.go.
//   - Is an object deleted or orphaned when it leaves? removal.go.
//   - How is data of earlier versions read? format.go. See also component/owner_labels_former.go,
//     manifest/desired/upgraded.go, live/refresh/autoscalers.go, plan/preview/upgraded.go and
//     provider/component_upgrade.go.
package record
