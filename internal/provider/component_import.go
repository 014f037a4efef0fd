package provider

import (
	"context"
	"fmt"
	"strings"

	"github.com/hashicorp/terraform-plugin-framework/diag"
	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource"
	"github.com/hashicorp/terraform-plugin-framework/tfsdk"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

// helmImportPrefix is the prefix of import IDs that take over a Helm release.
const helmImportPrefix = "helm:"

// importID is the parsed ID of an import.
type importID struct {
	component.Identity
	// helm means that the import takes over a Helm release.
	helm bool
}

// parseImportID reads [helm:][CLUSTER:]NAMESPACE/NAME, and reports whether the text has that form.
func parseImportID(text string) (importID, bool) {
	rest, helm := strings.CutPrefix(text, helmImportPrefix)
	inCluster, qualifiedName, hasCluster := strings.Cut(rest, ":")
	if !hasCluster {
		inCluster = ""
		qualifiedName = rest
	}

	namespace, name, ok := strings.Cut(qualifiedName, "/")
	id := importID{Identity: component.Identity{Cluster: inCluster, Namespace: namespace, Name: name}, helm: helm}

	hasBothNames := ok && namespace != "" && name != ""
	hasExtraSeparator := strings.ContainsAny(namespace+name, "/:")
	hasEmptyCluster := hasCluster && inCluster == ""
	return id, hasBothNames && !hasExtraSeparator && !hasEmptyCluster
}

// ImportState accepts NAMESPACE/NAME for a component, helm:NAMESPACE/NAME for a Helm release, or the
// identity. The following read gets everything else from the cluster.
func (r *componentResource) ImportState(
	ctx context.Context, req resource.ImportStateRequest, resp *resource.ImportStateResponse,
) {
	id := requestedID(ctx, req, "NAMESPACE/NAME or CLUSTER:NAMESPACE/NAME. "+
		"To turn a Helm release into a component, begin the ID with helm:, such as helm:NAMESPACE/RELEASE", &resp.Diagnostics)
	if resp.Diagnostics.HasError() {
		return
	}

	e := r.engineOfKnown(ctx, id.Cluster, "imported", &resp.Diagnostics)
	if e == nil {
		return
	}

	var stored record.Private
	var byTerraform bool // A helm_release has installed or upgraded the release.
	var err error
	if id.helm {
		stored, byTerraform, err = e.ImportRelease(ctx, id.Identity)
	} else {
		stored, err = e.Import(ctx, id.Identity)
	}
	addError(&resp.Diagnostics, err)
	if resp.Diagnostics.HasError() {
		return
	}

	writePrivate(ctx, resp.Private, privateKey, stored, &resp.Diagnostics)
	if byTerraform {
		// With this entry, each refresh warns that the helm_release can still uninstall the release.
		writePrivate(ctx, resp.Private, byTerraformKey, true, &resp.Diagnostics)
	}
	setNames(ctx, &resp.State, id.Identity, &resp.Diagnostics)
	setIdentity(ctx, resp.Identity, id.Identity, &resp.Diagnostics)
}

// byTerraformKey is in the private state of an imported release that a helm_release has installed.
const byTerraformKey = "byTerraform"

// warnOfHelmRelease warns if a helm_release has installed the imported release, from the import until the apply
// that takes the release over. The provider cannot see whether the same plan destroys that helm_release.
func warnOfHelmRelease(ctx context.Context, state componentModel, private privateStore, diags *diag.Diagnostics) {
	if !readPrivate(ctx, private, byTerraformKey, new(bool), diags) {
		return
	}
	if state.Status.ValueString() != record.StatusHelmRelease {
		// The release has become a component, so the warning ends.
		diags.Append(private.SetKey(ctx, byTerraformKey, nil)...)
		return
	}

	advice := "Use a moved block from the helm_release to the component instead of the import. " +
		"If you have already imported the release, forget the helm_release with a removed block that sets destroy = false."
	if state.Cluster.ValueString() != "" { // A moved block works only in the main cluster.
		advice = "Make sure that a removed block with destroy = false forgets the helm_release."
	}
	addWarnings(diags, []fault.Warning{{
		Title: "A helm_release can uninstall the imported release " + state.ID.ValueString(),
		Lines: []string{"Terraform has installed this release. If a state still has its helm_release, destroying that resource would uninstall the release " +
			"and delete its objects. Do not apply a plan that destroys it.\n\n" + advice},
		Threat: threat.FormerTool,
	}})
}

// refuseRenamedRelease reports an error for a component whose state has a Helm release that is not taken over yet,
// but whose configuration has another cluster, namespace or name. That would replace the component, and delete the
// objects of the release. Two common mistakes get an advice of their own.
func refuseRenamedRelease(state, proposed componentModel, diags *diag.Diagnostics) {
	// The first two errors suggest another import ID. It is that of the state, with another cluster or namespace.
	suggestedID := state.identity()
	// No apply has begun the takeover, so the user can still remove the release from the state and import it again.
	stillHelmRelease := state.Status.ValueString() == record.StatusHelmRelease

	// A moved block always leads to the main cluster, as does an import ID without a cluster. The status is null if no
	// refresh has read the release. The next case does not allow that, because only a refresh finds the target
	// namespace.
	clusterName := proposed.Cluster.ValueString()
	leavesMainCluster := suggestedID.Cluster == "" && clusterName != ""
	if leavesMainCluster && (stillHelmRelease || state.Status.IsNull()) {
		suggestedID.Cluster = clusterName
		diags.AddAttributeError(path.Root("cluster"), "The Helm release was looked up in the main cluster", fmt.Sprintf(
			"The component sets cluster = %q, but the move or import names the release %s of the main cluster. %s\n"+
				"If the component is already in the state, first remove it with terraform state rm. "+
				"To take over the release of the main cluster, remove the cluster argument instead.",
			clusterName, state.identity(), fault.NamedClusterAdvice(suggestedID.String())))
		return
	}

	// Flux can store a release in another namespace than its objects. The user has imported it with the first
	// namespace, but has configured the second.
	suggestedID.Namespace = state.TargetNamespace.ValueString()
	if stillHelmRelease && suggestedID == proposed.identity() {
		diags.AddAttributeError(path.Root("namespace"), "The import ID must have the component's namespace", fmt.Sprintf(
			"The Helm release is stored in namespace %s, but its objects are in namespace %s. "+
				"If the resource is already in the state, remove it with terraform state rm. Then import the release with this ID:\n  %s",
			state.Namespace.ValueString(), suggestedID.Namespace, helmImportPrefix+suggestedID.String()))
		return
	}

	diags.AddAttributeError(path.Root("name"), "The component must have the name of the Helm release",
		"The Helm release "+state.ID.ValueString()+
			" becomes a component with the same namespace and name. With a different name, its objects would be deleted and recreated. "+
			"Use the namespace and the name of the release. To rename the component, first apply it with that name.")
}

// requestedID returns what a request imports. forms describes valid IDs in messages.
func requestedID(ctx context.Context, req resource.ImportStateRequest, forms string, diags *diag.Diagnostics) importID {
	if req.ID == "" && req.Identity != nil {
		// The import block has "identity" instead of "id", which Terraform 1.12 and later allow.
		var model identityModel
		diags.Append(req.Identity.Get(ctx, &model)...)
		return importID{Identity: model.id()}
	}

	id, ok := parseImportID(req.ID)
	if !ok {
		diags.AddError("Invalid import ID", fmt.Sprintf("%q is not of the form %s.", req.ID, forms))
	}
	return id
}

// setNames sets the identifying attributes in an empty state.
func setNames(ctx context.Context, state *tfsdk.State, id component.Identity, diags *diag.Diagnostics) {
	for attribute, value := range map[string]types.String{
		"id":        types.StringValue(id.String()),
		"cluster":   textOrNull(id.Cluster),
		"namespace": types.StringValue(id.Namespace),
		"name":      types.StringValue(id.Name),
	} {
		diags.Append(state.SetAttribute(ctx, path.Root(attribute), value)...)
	}
}
