// Package kubernetes stands in for a backend that no test uses.
package kubernetes

import "github.com/hashicorp/terraform/internal/backend"

// New returns no backend.
func New() backend.Backend { return nil }
