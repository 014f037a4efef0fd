package dependency

import (
	"context"
	"fmt"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

// The reasons why an operation is held back, as records show them.
const (
	ReasonDependencies = "WaitingForDependencies"
	ReasonDependents   = "WaitingForDependents"
)

// OrderAdvice is for a component that waits for a dependency which Terraform may not have started.
const OrderAdvice = "If a dependency is in the same configuration, use depends_on instead. " +
	"Otherwise, waiting components can use up Terraform's parallelism before it starts."

// Unready returns a line for each of the given components that is not Ready. The line gives its
// phase, or says that it does not exist.
func Unready(dependencies []component.Identity, headers []record.Header) []string {
	var lines []string
	for _, dependency := range dependencies {
		i := slices.IndexFunc(headers, func(h record.Header) bool { return h.String() == dependency.String() })
		switch {
		case i < 0:
			lines = append(lines, dependency.String()+": it does not exist")
		case headers[i].Phase != record.Ready:
			lines = append(lines, fmt.Sprintf("%s: it is %s (%s)", dependency, headers[i].Phase, headers[i].Reason))
		}
	}
	return lines
}

// Headers returns the headers of all records in the namespaces of the given components.
func Headers(ctx context.Context, s *session.Access, dependencies []component.Identity) ([]record.Header, error) {
	var all []record.Header
	for _, namespace := range namespacesOf(dependencies) {
		headers, err := headersIn(ctx, s, namespace)
		if err != nil {
			return nil, err
		}
		all = append(all, headers...)
	}
	return all, nil
}

func headersIn(ctx context.Context, s *session.Access, namespace string) ([]record.Header, error) {
	headers, err := record.Headers(ctx, s.ProviderCluster(), namespace)
	if err != nil {
		return nil, s.ConnectionError(
			fmt.Errorf("reading the records of the dependencies in namespace %s: %w", namespace, err))
	}
	return headers, nil
}

// namespacesOf returns the sorted namespaces of components, without repetition.
func namespacesOf(ids []component.Identity) []string {
	var namespaces []string
	for _, id := range ids {
		namespaces = append(namespaces, id.Namespace)
	}
	slices.Sort(namespaces)
	return slices.Compact(namespaces)
}
