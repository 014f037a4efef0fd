// Package connect turns the settings of the provider into the configuration of a connection, and logs in. It sends no
// request to an API server, which is the job of package cluster.
//
// Begin with [Config]. [NewHTTPClient] adds the credentials to each request.
//
// # Logins
//
// After a failed login, the provider runs the credential plugin once more, and quotes its last lines on
// stderr. It masks credentials in them.
//
// With an "eks" block, all requests to a cluster share one token. It lasts 15 minutes, or until its keys
// expire. The provider replaces it after half of that time, and after a 401. If that fails, a token that is
// still valid stays in use.
package connect
