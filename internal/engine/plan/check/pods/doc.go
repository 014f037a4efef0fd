// Package pods finds out why the new pods of a plan would not start. Begin with [WontStart].
//
// The plan tries no Pod in a namespace that does not exist yet. It also stays silent in these cases:
//
//   - A component of the run creates or changes the object, the quota or the policy.
//   - A custom resource or a Job names the object, so a program may create it. Routes of the Gateway API, and
//     monitors and rules of Prometheus, do not count.
//   - A role may create objects of that kind. If the values contain the name, the role must be a hook, or the
//     name must also occur in a command, a variable, a role, a ConfigMap or a Secret.
//   - The reference is optional, an image pull secret, or a volume that no container mounts.
//   - The workload has no replicas, is suspended, or is known only at apply.
//   - The user has no permission to read the object, or to create pods.
//   - The API server or a webhook does not answer within 10 seconds.
package pods
