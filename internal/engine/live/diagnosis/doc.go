// Package diagnosis finds out why an object is not ready or not gone: from its conditions, its pods
// with their logs, its events, and its finalizers. It returns lines for error messages. Whether an
// object is ready is decided in package status.
//
// Begin with [ReadDescendants], which finds the pods behind an object of any kind, and
// [WhyTerminating]. [FindNeededByPods] finds out which objects such pods still need.
//
// former_workloads.go and blocked_pods.go find out whether a former workload blocks new pods.
package diagnosis
