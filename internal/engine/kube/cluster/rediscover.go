package cluster

import (
	"context"
	"slices"
)

// Rediscover reads the types again. Unlike [Catalog.ForgetTypes], it keeps the schemas if the types are the same.
func (c *Catalog) Rediscover(ctx context.Context) error {
	before, err := c.APIVersions(ctx)
	if err != nil {
		return err
	}

	c.mapper.ResetWithContext(ctx)
	after, err := c.APIVersions(ctx)
	if !slices.Equal(before, after) {
		c.schemas.forget()
	}
	return err
}
