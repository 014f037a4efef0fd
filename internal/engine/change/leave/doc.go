// Package leave decides what happens to each object that leaves its component: in a prune, a replacement or a destroy.
// It has no connection and no clock.
//
// [Decide] gives each such object a [Fate]. Counts, details, warnings, approved losses and the deletions themselves only
// read that value. The guard in kube/cluster and the safeguard do not rely on it: they are a deliberate second check.
//
// An update decides twice. Planned values get the inventory of private state, so that Terraform's two plans agree. The
// apply gets that of the record, with the policies of the live objects, because a killed apply leaves objects that the
// state lacks. Both times, the state says what the objects need of each other.
//
// # Map
//
//   - Which rules exist, and in which order? decide.go. Their input is in input.go, and their result in fate.go.
//   - What does a delete policy or a mark of another tool keep? policy.go.
//   - What has data, and which data is lost? data.go, losses.go.
//   - What does the next pod need? required.go.
//   - Which Secret may have the password for data that stays? passwords*.go.
//   - What stays in the record, as a former hook or for running pods? retained.go.
package leave
