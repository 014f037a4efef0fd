// Package safeguard refuses to delete types and Namespaces that others still use. Begin with [Safeguard].
package safeguard

// ReasonBlocked is the reason of the event about a refused deletion.
const ReasonBlocked = "Blocked"
