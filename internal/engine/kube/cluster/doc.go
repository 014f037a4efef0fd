// Package cluster talks to an API server; no other package does. It finds out which types the
// server serves, and reads their schemas. It reads and writes objects, repeats requests after
// temporary errors, and classifies the errors of the server.
//
// Begin with [Cluster] and the requests in objects.go, then [ReasonOf]. Package connect turns the settings
// of the provider into the configuration for [New]. The package knows nothing of components.
//
// Every wait uses one informer, and does not trust its watch alone. Proxies refuse watches, hold them back, or
// drop their bookmarks. The informers of client-go wait for a bookmark and never notice silence, so this package
// has its own. The library kstatus only decides readiness, and does not watch.
//
// # Requests that destroy data
//
// The connection itself refuses to destroy data (guard.go). An apply passes the announced losses in its
// context, and without them, nothing is approved. So a new feature cannot forget the check. For a StatefulSet
// or a PV, the connection sends a dry run first. If the verdict depends on the live object, [Cluster.Apply] and
// [Cluster.SetField] tie the write to the version that was checked. Other writes, such as [Cluster.Merge], have
// only the preconditions that their callers give them.
//
// # Map
//
//   - What does a connection consist of? cluster.go.
//   - Which kinds does the server have? catalog.go, types.go, discovery.go, prefetch.go, deletable.go.
//   - What are their schemas? schema.go. Clusters with equal schemas of built-in kinds share the parsed result.
//   - How are objects read? objects.go, visit.go, reads.go, logs.go.
//   - How are they written? writes.go, managed_fields.go, removed_versions.go, nulls.go.
//   - Which data depends on an object? data_owners.go, pvc_lists.go.
//   - How does a wait work? await.go, mirror.go, watch.go. informer.go decides when it reads again instead of
//     trusting its watch.
//   - What does an error mean? errors.go, refusal_causes.go, refused_fields.go, unreadable.go.
//   - Is a request repeated, and how long may it take? retry.go, outage.go, timeout.go, throttle.go.
//   - What may the user do, and what has the server warned of? access.go, warnings.go.
package cluster
