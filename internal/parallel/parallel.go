// Package parallel calls functions in goroutines, such as one for each item of a list. A panic in one of them
// reaches the caller, so that it fails only the request of one component.
package parallel

import "context"

// Map returns a result for each item, in their order. At most limit calls run at a time. The first error ends the
// context of the others.
func Map[Item, Result any](
	ctx context.Context, limit int, items []Item, call func(context.Context, Item) (Result, error),
) ([]Result, error) {
	results := make([]Result, len(items))
	group, ctx := WithContext(ctx)
	group.SetLimit(limit)
	for i, item := range items {
		group.Go(func() (err error) {
			results[i], err = call(ctx, item)
			return err
		})
	}
	return results, group.Wait()
}

// Collect is like [Map], for calls that do not fail.
func Collect[Item, Result any](ctx context.Context, limit int, items []Item, call func(Item) Result) []Result {
	results, _ := Map(ctx, limit, items, func(_ context.Context, item Item) (Result, error) { return call(item), nil })
	return results
}
