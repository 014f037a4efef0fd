package config

import (
	"regexp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/connect"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// Settings contains the options of the provider.
type Settings struct {
	// Version is the version of the provider.
	Version string

	// Unknown names the options that are known only at apply. If there are any, Cluster is not
	// usable.
	Unknown []string
	// ConfigError contains the problems of the options and the environment. It is reported when the
	// cluster is first needed, so that operations without a cluster do not fail.
	ConfigError error
	// Cluster contains the connection to the main cluster.
	Cluster connect.Config
	// Clusters contains the other clusters by name.
	Clusters map[string]Cluster
	// Registries contains credentials for servers of sources. RegistriesUnknown means that they are
	// known only at apply.
	Registries        source.Registries
	RegistriesUnknown bool
	// DefaultServiceAccount is the service account of components that do not set one.
	DefaultServiceAccount string
	// IgnoreAnnotations and IgnoreLabels match keys that other tools manage.
	IgnoreAnnotations, IgnoreLabels []*regexp.Regexp
	// Readiness contains the rules for all objects of a kind.
	Readiness component.Readiness
	// EventsAddress is the URL for events; empty for none.
	EventsAddress string
	// ClusterID replaces the UID of the namespace kube-system; empty means that the provider reads
	// the UID.
	ClusterID string

	// AllowClusterChange allows to create components of another cluster in this one.
	AllowClusterChange bool
	// OnUnreachable is one of the values of on_unreachable.
	OnUnreachable string
	// PlanDetails is one of the values of plan_details, or empty if that is known only at apply.
	PlanDetails string
	// Quiet means that terminal_progress is false.
	Quiet bool
	// SkipChecks are the checks that plans leave out.
	SkipChecks component.Checks

	AnnotationPrefix       string
	FieldManager           string
	ReclaimedFieldManagers []string
	AdoptedFieldManagers   []string
	MaxConcurrentRequests  int
	// AgeKeys and PGPKeys decrypt sources.
	AgeKeys, PGPKeys []string
}

// Cluster contains the options of one "cluster" block, which defines a cluster besides the main one.
type Cluster struct {
	// Unknown names the options that are known only at apply.
	Unknown []string
	// ConfigError contains the problems of the options.
	ConfigError error
	// Config contains the connection, unless Secret refers to a kubeconfig.
	Config connect.Config
	Secret *component.Reference
	// ID replaces the UID of the namespace kube-system.
	ID string
}

// Secrets returns the credentials in the configuration, so that messages can mask them.
func (s *Settings) Secrets() []any {
	var all []any
	add := func(texts []string) {
		for _, text := range texts {
			all = append(all, text)
		}
	}

	add(s.Cluster.Secrets())
	for _, block := range s.Clusters {
		add(block.Config.Secrets())
	}
	if s.EventsAddress != "" {
		// The path of a webhook often contains a password.
		add([]string{s.EventsAddress})
	}
	add(s.Registries.Secrets())
	add(s.AgeKeys)
	add(s.PGPKeys)
	return all
}

// IsKnown reports whether the options of all clusters are known. It does not cover the registries.
func (s *Settings) IsKnown() bool {
	for _, block := range s.Clusters {
		if len(block.Unknown) > 0 {
			return false
		}
	}
	return len(s.Unknown) == 0
}
