// Package s3 stands in for a backend that no test uses.
package s3

import "github.com/hashicorp/terraform/internal/backend"

// New returns no backend.
func New() backend.Backend { return nil }
