// Package consul stands in for a backend that no test uses.
package consul

import "github.com/hashicorp/terraform/internal/backend"

// New returns no backend.
func New() backend.Backend { return nil }
