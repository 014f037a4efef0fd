// Package object defines Kubernetes objects without a cluster. It contains their identity, reads
// them from YAML, and brings them into the normal form in which they are compared and applied. It
// also computes their digests, and knows what built-in kinds mean: what a pod needs to start, or which
// fields of a Secret hold its data.
//
// Begin with [ID] and [Manifest], then [Decode] and [Normalise]. What the provider does with
// objects is decided in the packages above.
//
// # Map
//
//   - What names an object? id.go, kinds.go, scope.go, manifest.go.
//   - How is a file read? decode.go, value.go, text.go, yaml_*.go.
//   - What is the normal form, and what is hashed? normalise.go, digest.go, digest_quote.go.
//   - What do the provider's and Helm's annotations say? annotation.go, hook.go.
//   - What do workloads do? workload.go, autoscaler.go, volumes.go, ports.go, restart_annotations.go.
//   - What does a pod need? pod_needs.go, pod_start.go, config_read.go, overridden_variables.go.
//   - Where can secrets be? secret.go, sops.go, url.go.
//   - How are several errors reported together? problems.go.
package object
