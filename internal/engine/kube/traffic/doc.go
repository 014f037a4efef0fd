// Package traffic says which pods a Service reaches, and whether it has a load balancer. It sends no request.
package traffic
