// Package config defines the provider block, and reads it together with the environment.
package config

import (
	"context"
	"regexp"
	"slices"

	"github.com/hashicorp/terraform-plugin-framework-validators/int64validator"
	"github.com/hashicorp/terraform-plugin-framework-validators/listvalidator"
	"github.com/hashicorp/terraform-plugin-framework-validators/stringvalidator"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/provider/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/provider/validate"
	"github.com/kubewave/terraform-provider-component/internal/provider/values"
	"github.com/kubewave/terraform-provider-component/internal/provider/wording"
)

// Defaults of the provider's options.
const (
	defaultAnnotationPrefix      = session.DefaultAnnotationPrefix
	defaultFieldManager          = session.DefaultFieldManager
	defaultMaxConcurrentRequests = session.DefaultWorkers
)

// The values of on_unreachable.
const (
	UnreachableIsError   = "error"
	UnreachableIsSkipped = "skip"
	UnreachableForgets   = "forget"
)

// The values of plan_details.
const (
	DetailsOfOverview  = "overview"
	DetailsOfFields    = "fields"
	DetailsOfChanges   = "changes"
	DetailsOfManifests = "manifests"
)

func defaultReclaimedFieldManagers() []string { return []string{"kubectl"} }

func defaultAdoptedFieldManagers() []string {
	return []string{"helm", "Terraform", "kustomize-controller", "argocd-controller"}
}

// providerModel is the configuration of the provider.
type providerModel struct {
	Kubernetes             types.Object `tfsdk:"kubernetes"`
	Clusters               types.List   `tfsdk:"cluster"`
	Registries             types.List   `tfsdk:"registry"`
	DefaultServiceAccount  types.String `tfsdk:"default_service_account"`
	AnnotationPrefix       types.String `tfsdk:"annotation_prefix"`
	FieldManager           types.String `tfsdk:"field_manager"`
	ReclaimedFieldManagers types.List   `tfsdk:"reclaimed_field_managers"`
	AdoptedFieldManagers   types.List   `tfsdk:"adopted_field_managers"`
	IgnoreAnnotations      types.List   `tfsdk:"ignore_annotations"`
	IgnoreLabels           types.List   `tfsdk:"ignore_labels"`
	EventsAddress          types.String `tfsdk:"events_address"`
	ClusterID              types.String `tfsdk:"cluster_id"`
	AllowClusterChange     types.Bool   `tfsdk:"allow_cluster_change"`
	OnUnreachable          types.String `tfsdk:"on_unreachable"`
	PlanDetails            types.String `tfsdk:"plan_details"`
	TerminalProgress       types.Bool   `tfsdk:"terminal_progress"`
	SkipChecks             types.Set    `tfsdk:"skip_checks"`
	ReadinessRules         types.String `tfsdk:"readiness_rules"`
	ReadyWhen              types.Map    `tfsdk:"ready_when"`
	FailedWhen             types.Map    `tfsdk:"failed_when"`
	MaxConcurrentRequests  types.Int64  `tfsdk:"max_concurrent_requests"`
	Decryption             types.Object `tfsdk:"decryption"`
}

// decryptionModel is the provider's "decryption" block.
type decryptionModel struct {
	AgeKeys types.List `tfsdk:"age_keys"`
	PGPKeys types.List `tfsdk:"pgp_keys"`
}

func decryptionSchema() schema.Block {
	keys := func(what string) schema.ListAttribute {
		return schema.ListAttribute{
			Optional:            true,
			Sensitive:           true,
			ElementType:         types.StringType,
			MarkdownDescription: what,
			Validators:          []validator.List{listvalidator.NoNullValues()},
		}
	}

	return schema.SingleNestedBlock{
		MarkdownDescription: "Keys for sources that are encrypted with SOPS. Components with a `decryption` block use them. The provider " +
			"keeps them in memory only.",
		Attributes: map[string]schema.Attribute{
			"age_keys": keys("Age identities, such as the content of a file from `age-keygen`."),
			"pgp_keys": keys("Armored PGP private keys without a passphrase."),
		},
	}
}

// Schema describes the provider block.
func Schema() schema.Schema {
	notEmpty := stringvalidator.LengthAtLeast(1)
	managers := []validator.List{listvalidator.NoNullValues(), listvalidator.ValueStringsAre(notEmpty)}

	return schema.Schema{
		MarkdownDescription: "Deploys Helm charts, kustomizations and plain manifests to Kubernetes. The plan shows what changes in " +
			"every object. The provider connects to the cluster only when it needs to, so the same run can create the cluster.",
		Blocks: map[string]schema.Block{
			"kubernetes": kubernetesSchema(),
			"cluster":    clustersSchema(),
			"registry":   registriesSchema(),
			"decryption": decryptionSchema(),
		},
		Attributes: map[string]schema.Attribute{
			"annotation_prefix": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Prefix of the policy annotations, and of the ownership labels and annotations. " +
					"It must be a DNS name. If you change it, the provider no longer recognises objects with the old prefix. Policies " +
					"under `component-operator.cs.sap.com/` are read with any prefix. Default: " + wording.Code(defaultAnnotationPrefix) + ".",
				Validators: []validator.String{validate.DNSSubdomain(253)},
			},
			"field_manager": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Name of the field manager for server-side apply, with at most 128 characters. Default: " +
					wording.Code(defaultFieldManager) + ".",
				Validators: []validator.String{stringvalidator.LengthBetween(1, 128)},
			},
			"reclaimed_field_managers": schema.ListAttribute{
				Optional:    true,
				ElementType: types.StringType,
				MarkdownDescription: "Prefixes of field managers whose fields every update takes over. Fields that were set by hand " +
					"are then removed if the manifest does not contain them. With an empty list, such fields stay. Default: " +
					wording.Codes(defaultReclaimedFieldManagers()) + ".",
				Validators: managers,
			},
			"adopted_field_managers": schema.ListAttribute{
				Optional:    true,
				ElementType: types.StringType,
				MarkdownDescription: "Names of field managers whose fields are taken over once, when a component adopts an object. Use " +
					"it for tools that have managed the object before. `helm` includes programs that embed Helm, such as the Helm " +
					"provider. With an empty list, their fields stay. Default: " + wording.Codes(defaultAdoptedFieldManagers()) + ".",
				Validators: managers,
			},
			"ignore_annotations": ignoredKeysOption("annotations"),
			"ignore_labels":      ignoredKeysOption("labels"),
			"skip_checks":        skipChecksOption(),
			"readiness_rules":    readinessRulesOption(),
			"ready_when":         conditionsByKindOption("ready_when", "are ready"),
			"failed_when":        conditionsByKindOption("failed_when", "have failed"),
			"events_address": schema.StringAttribute{
				Optional:  true,
				Sensitive: true,
				MarkdownDescription: "URL for events in the format of Flux, such as the address of a notification controller or a " +
					"webhook. The provider sends an event when a component was applied, has failed, or was deleted. A problem with this " +
					"URL never fails an apply.",
				Validators: []validator.String{validate.URL(`^https?://[^/\s]+`, "must be a URL that begins with http:// or https://")},
			},
			"cluster_id": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Identity of the cluster, which is part of the owner ID of every object. Set it if you have no " +
					"permission to read the namespace `kube-system`. It contains neither `/` nor white space. Default: the UID of " +
					"`kube-system`.",
				Validators: []validator.String{clusterIDValidator()},
			},
			"default_service_account": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "Service account for components without `service_account_name`, in the namespace of each component. " +
					"The provider impersonates it to read and write their objects. Default: the provider's user.",
				Validators: []validator.String{validate.DNSSubdomain(253)},
			},
			"allow_cluster_change": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "If `true`, and the provider points to a different cluster than before, components are created " +
					"in the new cluster. They also stay in the previous cluster. Default: `false`, so plans fail, because most " +
					"often the provider points to the wrong cluster.",
			},
			"on_unreachable": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "What to do when an API server does not answer. `error` fails the plan. `skip` shows a warning, and " +
					"leaves the components of this cluster as they are in the state. You can then still plan and apply components of " +
					"other clusters. `forget` does the same, and lets you remove components from the state without the cluster. Use it " +
					"for a cluster that no longer exists. To create or update a component, the provider always needs its cluster. A " +
					"failed login is always an error. Default: `error`.",
				Validators: []validator.String{validate.OneOf(UnreachableIsError, UnreachableIsSkipped, UnreachableForgets)},
			},
			"plan_details": schema.StringAttribute{
				Optional: true,
				MarkdownDescription: "What plans show of the objects besides the summary. `changes` (default): the changed fields of " +
					"existing objects, and the `spec` of policies, Services and PVCs that an update adds. " +
					"`manifests`: the manifests of all new objects, too. `fields`: only the names of changed fields, " +
					"without values, in warnings as well. `overview`: a shorter plan, whose `details` have no changed fields. " +
					"It hides no values from warnings or from `component-report`.",
				Validators: []validator.String{validate.OneOf(DetailsOfOverview, DetailsOfFields, DetailsOfChanges, DetailsOfManifests)},
			},
			"terminal_progress": schema.BoolAttribute{
				Optional: true,
				MarkdownDescription: "If `true`, a component that has waited for 15 seconds says on your terminal what it waits for. " +
					"It is always silent without a terminal, in the background, and if `TF_IN_AUTOMATION` or `CI` is set. Default: `true`.",
			},
			"max_concurrent_requests": schema.Int64Attribute{
				Optional: true,
				MarkdownDescription: "Number of parallel requests for each component, from 1 to 1000. The provider has no other limit, " +
					"and respects the priority and fairness settings of the API server. Default: `16`.",
				Validators: []validator.Int64{int64validator.Between(1, 1000)},
			},
		},
	}
}

// settings reads the configuration, and environment variables for options that are not set.
func (m providerModel) settings(ctx context.Context, getenv func(string) string) *Settings {
	settings := &Settings{
		Unknown:                m.unknownOptions(ctx),
		ClusterID:              m.ClusterID.ValueString(),
		AllowClusterChange:     m.AllowClusterChange.ValueBool(),
		OnUnreachable:          values.StringOr(m.OnUnreachable, UnreachableIsError),
		PlanDetails:            values.StringOr(m.PlanDetails, DetailsOfChanges),
		Quiet:                  m.TerminalProgress.Equal(types.BoolValue(false)),
		AnnotationPrefix:       values.StringOr(m.AnnotationPrefix, defaultAnnotationPrefix),
		FieldManager:           values.StringOr(m.FieldManager, defaultFieldManager),
		ReclaimedFieldManagers: values.StringsOr(m.ReclaimedFieldManagers, defaultReclaimedFieldManagers()),
		AdoptedFieldManagers:   values.StringsOr(m.AdoptedFieldManagers, defaultAdoptedFieldManagers()),
		MaxConcurrentRequests:  defaultMaxConcurrentRequests,
		DefaultServiceAccount:  m.DefaultServiceAccount.ValueString(),
		IgnoreAnnotations:      compileExpressions(m.IgnoreAnnotations),
		IgnoreLabels:           compileExpressions(m.IgnoreLabels),
		SkipChecks:             m.skippedChecks(),
		Readiness:              m.readiness(),
		EventsAddress:          m.EventsAddress.ValueString(),
		Clusters:               m.clusterSettings(ctx),
	}

	settings.Registries, settings.RegistriesUnknown = m.registries(ctx)
	if n := m.MaxConcurrentRequests; !n.IsNull() && !n.IsUnknown() {
		settings.MaxConcurrentRequests = int(n.ValueInt64())
	}
	if keys := values.ObjectAs[decryptionModel](m.Decryption); keys != nil {
		settings.AgeKeys = values.StringsOr(keys.AgeKeys, nil)
		settings.PGPKeys = values.StringsOr(keys.PGPKeys, nil)
	}
	if m.PlanDetails.IsUnknown() {
		// The value may turn out to be "fields", which hides values. So the default, which prints them, must not
		// apply.
		settings.PlanDetails = ""
	}

	// While an option is unknown, as when this run creates the cluster, the provider plans without a connection.
	if len(settings.Unknown) == 0 {
		settings.Cluster, settings.ConfigError = kubernetesBlock{m.Kubernetes}.config(getenv)
	}
	return settings
}

// unknownOptions returns the sorted names of the options that are not completely known yet, and that keep the
// provider from connecting. The contents of "cluster" and "registry" blocks are tracked separately. skip_checks and
// terminal_progress do not count, because no planned value depends on them.
func (m providerModel) unknownOptions(ctx context.Context) []string {
	options := map[string]attr.Value{
		"annotation_prefix":        m.AnnotationPrefix,
		"field_manager":            m.FieldManager,
		"reclaimed_field_managers": m.ReclaimedFieldManagers,
		"adopted_field_managers":   m.AdoptedFieldManagers,
		"cluster_id":               m.ClusterID,
		"allow_cluster_change":     m.AllowClusterChange,
		"on_unreachable":           m.OnUnreachable,
		"plan_details":             m.PlanDetails,
		"max_concurrent_requests":  m.MaxConcurrentRequests,
		"decryption":               m.Decryption,
		"default_service_account":  m.DefaultServiceAccount,
		"ignore_annotations":       m.IgnoreAnnotations,
		"ignore_labels":            m.IgnoreLabels,
		"readiness_rules":          m.ReadinessRules,
		"ready_when":               m.ReadyWhen,
		"failed_when":              m.FailedWhen,
		"events_address":           m.EventsAddress,
	}

	// Blocks are unknown as a whole if they are dynamic, and their for_each is unknown.
	if m.Clusters.IsUnknown() {
		options["cluster"] = m.Clusters
	}
	if m.Kubernetes.IsUnknown() {
		options["kubernetes"] = m.Kubernetes
	}
	for name, value := range m.Kubernetes.Attributes() {
		options[MainOptions+name] = value
	}

	var unknown []string
	for name, value := range options {
		// Unlike IsUnknown, IsFullyKnown also finds an unknown element of a known list or map.
		if raw, err := value.ToTerraformValue(ctx); err != nil || !raw.IsFullyKnown() {
			unknown = append(unknown, name)
		}
	}
	slices.Sort(unknown)
	return unknown
}

// ignoredKeysOption returns the schema of ignore_annotations or ignore_labels. what is "annotations" or "labels".
func ignoredKeysOption(what string) schema.ListAttribute {
	return schema.ListAttribute{
		Optional:    true,
		ElementType: types.StringType,
		MarkdownDescription: "Regular expressions for the keys of " + what + " that other tools set on objects, such as a cloud " +
			"provider or a service mesh. The provider sets them only when it creates an object, if the manifest contains them. " +
			"After that, it neither changes them nor shows them as drift. An expression matches anywhere in the key, unless it " +
			"contains `^` and `$`.",
		Validators: []validator.List{listvalidator.NoNullValues(), listvalidator.ValueStringsAre(validate.RegularExpression())},
	}
}

// compileExpressions returns the regular expressions of a list. The validator has rejected invalid ones.
func compileExpressions(list types.List) []*regexp.Regexp {
	var all []*regexp.Regexp
	for _, text := range values.StringsOr(list, nil) {
		if expression, err := regexp.Compile(text); err == nil {
			all = append(all, expression)
		}
	}
	return all
}

// clusterIDValidator accepts the identity of a cluster.
func clusterIDValidator() validator.String {
	return validate.Pattern(`^[^/\s]+$`, "must not contain slashes or white space")
}
