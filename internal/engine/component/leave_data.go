package component

import "strconv"

// LeaveData returns the key of the annotation with which a user lets the pods of a workload start without their data.
// Users set it on the live object, never in a manifest.
func (m OwnerLabels) LeaveData() string { return m.Prefix + "/leave-data" }

// LeaveDataValue returns the value that [OwnerLabels.LeaveData] needs while a component has a revision. The next revision
// ends that consent.
func LeaveDataValue(revision int64) string { return "revision-" + strconv.FormatInt(revision, 10) }
