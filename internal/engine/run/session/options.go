package session

import (
	"context"
	"regexp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/progress"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Options are the settings of the provider, which apply to all components. Their JSON is a part of the fingerprint
// with which a plan skips the rendering, so a changed setting makes it render again.
type Options struct {
	// AnnotationPrefix is the prefix of the owner label and of policy annotations.
	AnnotationPrefix string
	// FieldManager is the name under which fields are applied.
	FieldManager string
	// ReclaimedFieldManagers are prefixes of field managers. An update with the policy SsaOverride
	// takes over their fields.
	ReclaimedFieldManagers []string
	// AdoptedFieldManagers are prefixes of field managers whose fields are taken over once, when an
	// object is adopted.
	AdoptedFieldManagers []string
	// IgnoreAnnotations and IgnoreLabels match the keys of metadata that is left to others on all
	// objects.
	IgnoreAnnotations, IgnoreLabels []*regexp.Regexp
	// Readiness are the rules for all objects of a kind.
	Readiness component.Readiness
	// SkipChecks are the checks that plans leave out.
	SkipChecks component.Checks
	// ClusterID replaces the UID of the namespace kube-system as the identity of the cluster.
	ClusterID string
	// AllowClusterChange lets a component of another cluster be created in this one.
	AllowClusterChange bool
	// AgeKeys and PGPKeys decrypt sources. They are age identities and armored private keys.
	AgeKeys, PGPKeys []string
	// Workers limits the concurrent requests of one component.
	Workers int
	// Progress receives messages about the progress of components, for a log; may be nil.
	Progress func(ctx context.Context, message string) `json:"-"`
	// Terminal shows what components wait for; may be nil.
	Terminal *progress.Terminal `json:"-"`
	// ClusterName is the name of the cluster in the provider's configuration; empty for the main
	// cluster.
	ClusterName string
	// Secrets knows the values that no message may contain; nil for a new one.
	Secrets *redact.Redactor `json:"-"`
	// Logs says whether the logs and last messages of containers are shown.
	Logs Logs
	// Version is the version of the provider, which records mention.
	Version string
	// CheckShortcuts makes a plan render, and a refresh compare, although they could skip that. They fail if the result
	// differs. An apply also fails if a shared schema of a CRD has changed.
	CheckShortcuts bool `json:"-"`
}

// CheckShortcutsVariable is the environment variable that sets [Options.CheckShortcuts].
const CheckShortcutsVariable = "COMPONENT_CHECK_SHORTCUTS"

// ReapplyVariable is the environment variable with which the project's tests let the default reapply interval pass at
// once. Their applies are only seconds apart.
const ReapplyVariable = "COMPONENT_TEST_REAPPLY"

// Logs says who may see what containers write.
type Logs int

const (
	// LogsShown is for an apply, which knows all secrets, and for users who ask for logs.
	LogsShown Logs = iota
	// LogsIfMaskable becomes LogsHidden as soon as a record has secret inputs.
	LogsIfMaskable
	LogsHidden
)

// Default values of the options.
const (
	DefaultAnnotationPrefix = object.AnnotationPrefix
	DefaultFieldManager     = "terraform-provider-component"
	DefaultWorkers          = 16
)
