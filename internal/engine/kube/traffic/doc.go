// Package traffic says which pods a Service reaches, and whether it has a load balancer. It sends no request.
//
// plan/check/services.go and plan/check/load_balancers.go use it to warn if a Service loses either.
package traffic
