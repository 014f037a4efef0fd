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
//
// # Logins
//
// After a failed login, the provider runs the credential plugin once more, and quotes its last lines on
// stderr. It masks credentials in them.
//
// With an "eks" block, all requests to a cluster share one token. It lasts 15 minutes, or until its keys
// expire. The provider replaces it after half of that time, and after a 401. If that fails, a token that is
// still valid stays in use.
package cluster
