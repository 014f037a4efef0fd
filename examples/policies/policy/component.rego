# Rules for the Kubernetes objects of a plan. The input is a saved plan, printed by terraform show -json.
package component

import rego.v1

# HCP Terraform passes the plan under the key "plan".
plan := object.get(input, "plan", input)

# No other rule would match such an input, so each plan would pass.
deny contains "the input is not a plan in the format of terraform show -json" if not is_plan

# A state has a format_version, too.
is_plan if {
	plan.format_version
	plan.planned_values
}

# The components that the plan manages.
components contains change if {
	some change in plan.resource_changes
	change.type == "component"
	change.mode == "managed"
}

# The objects that each component has after the apply. Secret values are masked and long ones folded, as in the plan.
planned contains {"id": id, "component": change.address, "object": json.unmarshal(text)} if {
	some change in components
	some id, text in change.change.after.objects
}

# after_unknown.objects is true if not even the names of the objects are known. If only some objects or other
# attributes are unknown, it is a map. Rego counts even an empty map as true, so the comparison is needed.
names_are_unknown(change) if change.change.after_unknown.objects == true

# The objects that leave a component, also because the component is destroyed. An unknown object stays, but is
# missing from after.objects.
leaving contains {"id": id, "component": change.address} if {
	some change in components
	some id, _ in change.change.before.objects
	not change.change.after.objects[id]
	not change.change.after_unknown.objects[id]
	not names_are_unknown(change)
}

kept_for_ever := {"PersistentVolumeClaim", "Namespace", "CustomResourceDefinition.apiextensions.k8s.io"}

deny contains sprintf("%s: %s would leave the component", [gone.component, gone.id]) if {
	some gone in leaving
	split(gone.id, "/")[0] in kept_for_ever
}

# A generated name makes all names unknown, but the overview still says which data is certain to leave.
deny contains sprintf("%s: %s", [change.address, line]) if {
	some change in components
	names_are_unknown(change)
	some line in split(change.change.after.what_changes, "\n")
	regex.match(`^Data deleted:|^Left in the cluster:.* (PersistentVolumeClaim|Namespace|CustomResourceDefinition|CRDs?) `, line)
}

containers contains {"id": p.id, "component": p.component, "container": container} if {
	some p in planned
	some container in p.object.spec.template.spec.containers
}

deny contains sprintf("%s: %s: container %s has the image %q without a version", [c.component, c.id, c.container.name, c.container.image]) if {
	some c in containers
	not has_version(c.container.image)
}

has_version(image) if contains(image, "@sha256:")

has_version(image) if {
	name := regex.replace(image, `^.*/`, "")
	contains(name, ":")
	not endswith(name, ":latest")
}

deny contains sprintf("%s: %s: container %s has no limit for memory", [c.component, c.id, c.container.name]) if {
	some c in containers
	not c.container.resources.limits.memory
}

# This rule is off by default. To turn it on, add --data no-downtime.json.
deny contains sprintf("%s: %s", [change.address, line]) if {
	data.refuse_downtime == true
	some change in components
	"update" in change.change.actions
	some line in split(change.change.after.what_changes, "\n")
	startswith(line, "Downtime:")
}

warn contains sprintf("%s: downtime is known only after the apply", [change.address]) if {
	data.refuse_downtime == true
	some change in components
	"update" in change.change.actions
	change.change.after_unknown.what_changes == true
}

# If the objects are unknown, no policy can check them. Let a person decide.
warn contains sprintf("%s: the objects are known only after the apply", [change.address]) if {
	some change in components
	names_are_unknown(change)
}

warn contains sprintf("%s: %s is known only after the apply", [change.address, id]) if {
	some change in components
	change.change.after_unknown.objects[id] == true
}
