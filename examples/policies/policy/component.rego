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

# The objects that the apply creates or changes. Secret values are masked and long ones folded, as in the plan.
# The others are not judged, so a violation that already runs does not block each further plan.
changed contains {"id": id, "component": change.address, "before": json.unmarshal(before), "object": json.unmarshal(text)} if {
	some change in components
	some id, text in change.change.after.objects
	before := object.get(change.change, ["before", "objects", id], "{}")
	before != text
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

containers_of(workload) := object.get(workload, ["spec", "template", "spec", "containers"], [])

# The containers that are new or change. A new label or number of replicas leaves them alone.
containers contains {"id": c.id, "component": c.component, "container": container} if {
	some c in changed
	some container in containers_of(c.object)
	not container in containers_of(c.before)
}

# A message can end up in a comment, and an image can come from a sensitive variable. So messages have only names.
deny contains sprintf("%s: %s: container %s has an image without a version", [c.component, c.id, c.container.name]) if {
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

# The rules about downtime are off by default. To turn them on, copy no-downtime.json into this folder.
deny contains sprintf("%s: %s", [change.address, line]) if {
	data.refuse_downtime == true
	some change in components
	"update" in change.change.actions
	some line in split(change.change.after.what_changes, "\n")
	startswith(line, "Downtime:")
}

# The overview of a replacement is that of the new component, so it has no line about downtime.
deny contains sprintf("%s: Downtime: the replacement can end all pods of %s", [change.address, id]) if {
	data.refuse_downtime == true
	some change in components
	"delete" in change.change.actions
	"create" in change.change.actions
	not change.change.before.stopped == true
	some id, text in change.change.before.objects
	split(id, "/")[0] in {"Deployment.apps", "StatefulSet.apps", "DaemonSet.apps", "ReplicaSet.apps"}
	workload := json.unmarshal(text)
	object.get(workload, ["spec", "replicas"], 1) != 0
	not outlives(change.change.before, workload)
}

delete_annotation(workload) := lower(workload.metadata.annotations["terraform-provider-component/delete-policy"])

# These workloads keep running when their component is deleted.
outlives(_, workload) if delete_annotation(workload) in {"orphan", "orphan-on-delete"}

outlives(_, workload) if {
	not delete_annotation(workload)
	workload.metadata.annotations["helm.sh/resource-policy"] == "keep"
}

outlives(attributes, workload) if {
	not delete_annotation(workload)
	lower(attributes.delete_policy) == "orphan"

	# Such a component has not applied its present delete_policy.
	not is_applied_once(attributes)
}

is_applied_once(attributes) if lower(attributes.reconcile_policy) == "once"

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
