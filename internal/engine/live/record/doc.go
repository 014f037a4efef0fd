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
// # Situations of a component
//
// The state, the record and private state can each be missing or out of date. The last column has the methods
// of [Baseline] that are true. A create can be offline, too.
//
//	Situation                  State           Record            Private state         Baseline
//	-------------------------  --------------  ----------------  --------------------  -------------------------------
//	first create               none            none              none                  IsCreate
//	killed create              none            unfinished        none                  IsCreate, CreateFindsRecord
//	failed create              tainted (1)     unfinished        withheld (1)          IsCreate, CreateFindsRecord
//	lost state                 none            Installed         none                  IsCreate, CreateFindsRecord (2)
//	replacement                withheld (1)    Installed         passed apart (1)      IsCreate, CreateFindsRecord (2)
//	suspended create           no objects      Pending           from the record       HasOwnRecord
//	installed, or imported     current         Installed         from the record       HasOwnRecord (2)
//	failed update              as far as done  Error             from the record       HasOwnRecord (2)
//	killed update              older (3)       Processing        older (3)             HasOwnRecord (2)
//	failed destroy             older (3)       Deleting          older (3)             HasOwnRecord (2)
//	taken by another instance  current         another Instance  OwnedByOtherInstance  HasOwnRecord (2)
//	copy in another namespace  no objects      no inventory      from the record       HasOwnRecord (2)
//	imported Helm release      Helm's objects  from Helm (4)     Release               IsHelmRelease, IsTakingOver (2)
//	unfinished takeover        as far as done  Release           Release               HasOwnRecord, IsTakingOver (2)
//	lost record                Unrecorded (5)  stand-in (4)      Lost                  LacksRecord, HasLostRecord
//	lost during a takeover     as far as done  stand-in (4, 6)   Lost, Release         LacksRecord, HasLostRecord
//	lost, without a refresh    as last stored  stand-in (4)      as last stored        LacksRecord
//	offline                    as last stored  not read          as last stored        LacksRecord, IsOffline
//	moved to another cluster   no objects      none              only the IDs          LacksRecord, ChangedCluster
//
// The numbers refer to these notes:
//
//  1. Terraform plans a replacement as a create. Unless the instance is tainted, that plan gets its private state,
//     but not as [Baseline.Prior].
//  2. WasInstalled holds, too, if the component was ready once, or Helm has deployed the release once.
//  3. The next refresh brings it up to date. If only the provider has died, Terraform drops private state. Should the
//     record be lost, too, the refresh finds the objects by their label.
//  4. This record exists only in memory. [Found.StandIn] makes the stand-in, which is never saved: an apply
//     starts a new record, with a new key. If no object and no marked release is left, the refresh drops the state.
//  5. The status of a failed or suspended component stays.
//  6. [Found.MarkedRelease] is set, so the stand-in and the new record continue the takeover. IsTakingOver is
//     false, because the plan has no record to compare with.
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
//   - What does an operation start from? find.go, imported.go, baseline.go. The methods of [Baseline] say which case a plan
//     is in.
//   - What does a record contain? record.go, item.go, borrowed.go, status.go, history.go, hooks.go, helm_version.go.
//   - What does private state contain? private.go, packed.go, fingerprint.go, last_seen.go.
//   - How are documents stored? store.go, secret_store.go, header.go, list.go, backup.go, blueprint.go.
//   - Who may write? lease.go, process.go.
//   - Who owns a live object, and which digest counts? ownership.go, applied_digest.go, stamp.go.
//   - Which delete policy does an object have? delete_policy.go, keep_marks.go.
//   - How is data of earlier versions read? format.go. See also component/owner_labels_former.go,
//     manifest/desired/upgraded.go, live/refresh/autoscalers.go, plan/preview/upgraded.go and
//     provider/component_upgrade.go.
package record
