// Package cluster talks to an API server; no other package does. It finds out which types the
// server serves, and reads their schemas. It reads and writes objects, repeats requests after
// temporary errors, and classifies the errors of the server.
//
// Begin with [Cluster] and the requests in objects.go, then [ReasonOf]. [Config] turns the settings
// of the provider into a connection. The package knows nothing of components.
//
// Every wait uses one informer, and does not trust its watch alone. Proxies refuse watches, hold them back, or
// drop their bookmarks. The informers of client-go wait for a bookmark and never notice silence, so this package
// has its own. kstatus only decides readiness.
package cluster
