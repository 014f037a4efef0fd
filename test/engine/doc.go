// Package engine contains the stories that run the engine on the local cluster, without Terraform. It
// contains only tests.
package engine
