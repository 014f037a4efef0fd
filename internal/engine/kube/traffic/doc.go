// Package traffic says which pods a Service reaches, and whether it has a load balancer. It sends no request.
//
// Package plan/check/services uses it to warn if a Service loses either.
package traffic
