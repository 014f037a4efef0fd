// Package gitops finds out whether Flux or Argo CD still deploys a live object, and so can delete it.
//
// live/refresh/former_tools.go and plan/notice/former_tools.go warn of that.
package gitops
