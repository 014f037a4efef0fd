package dependency

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// RefuseCycle returns an error if the component depends on itself, directly or through others.
func RefuseCycle(ctx context.Context, s *session.Access, peers *session.Peers, c component.Component) error {
	cycle, err := findCycle(ctx, s, peers, c)
	if cycle != nil {
		err = &fault.InputError{
			Field: "dependencies",
			Err: fmt.Errorf(
				"component %s depends on itself: %s. Remove one of these names from dependencies",
				c, strings.Join(cycle, " -> ")),
		}
	}
	return err
}

// findCycle returns the path of dependencies that leads back to the component, or nil if there is
// none. Dependencies of others are those that this run has planned, else those in their records.
func findCycle(ctx context.Context, s *session.Access, peers *session.Peers, c component.Component) ([]string, error) {
	known := map[string][]string{}
	read := map[string]bool{}
	dependenciesOf := func(name string) ([]string, error) {
		if planned, ok := peers.Dependencies.Load(name); ok {
			return planned, nil
		}

		// One request returns the records of a whole namespace, so each namespace is read only once.
		namespace, _, _ := strings.Cut(name, "/")
		if !read[namespace] {
			read[namespace] = true
			headers, err := headersIn(ctx, s, namespace)
			// Without permission, no cycle is known.
			if err != nil && cluster.ReasonOf(err) != cluster.Forbidden {
				return nil, err
			}
			for _, header := range headers {
				known[header.String()] = header.Dependencies
			}
		}
		return known[name], nil
	}

	self := c.Identity().Key()
	seen := map[string]bool{}
	return pathTo(self, []string{self}, c.DependencyNames(), seen, dependenciesOf)
}

// pathTo searches a path of dependencies to the component goal, depth first. way is the path so far, and next are
// the dependencies of its last component. The result is nil if there is no such path.
func pathTo(
	goal string, way, next []string, seen map[string]bool, dependenciesOf func(string) ([]string, error),
) ([]string, error) {
	for _, name := range next {
		if name == goal {
			return append(way, name), nil
		}
		// This also ends the search in a cycle of other components.
		if seen[name] {
			continue
		}
		seen[name] = true

		further, err := dependenciesOf(name)
		if err != nil {
			return nil, err
		}
		longerWay := append(slices.Clone(way), name)
		found, err := pathTo(goal, longerWay, further, seen, dependenciesOf)
		if found != nil || err != nil {
			return found, err
		}
	}
	return nil, nil
}

// CyclePause is how long the wait for a dependency lasts before the next search for a cycle. A
// component that was refused because of a cycle leaves no record that would show it.
const CyclePause = 10 * time.Second
