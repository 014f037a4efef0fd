package provider

import "github.com/hashicorp/terraform-plugin-framework/diag"

// refuseDuplicate fails the plan of a create if another resource of the run creates the same component. An
// identity that is not known yet is checked when Terraform repeats the plan at apply.
func (r *componentResource) refuseDuplicate(req planRequest, diags *diag.Diagnostics) {
	m := req.proposed
	if req.state != nil || m == nil || r.data.destroying || m.Name.IsUnknown() || m.Namespace.IsUnknown() || m.Cluster.IsUnknown() {
		return
	}
	if id := m.identity().String(); r.data.replacements.PlansCreate(id) {
		diags.AddError("Two resources would create the same component",
			"Another resource, or another instance of this one, also creates component "+id+". "+
				"Give each its own name or namespace. With for_each or count, use each.key or count.index in the name.")
	}
}
