// Package provider connects Terraform with the engine. It defines the schemas, converts
// configuration and state, and reports errors as diagnostics.
//
// The resource uses the plugin framework. It copies the whole resource for each attribute, which costs time with
// many components. In return, "Create", "Read", "Update", "Delete" and "ModifyPlan" are where readers expect them.
//
// "objects" is marked as sensitive, although its secrets are masked. Terraform has no other way to hide a long
// text in the terminal but keep it in the saved plan.
//
// "sensitive_values" is a text. With "TF_LOG=DEBUG", Terraform writes attributes of dynamic type to its log, even
// sensitive ones. It does not do so with texts.
//
// Misplaced keys of "source" are attributes that are planned as null. Terraform drops unknown keys before the
// provider sees them. It accepts such a plan only with the flag for the legacy type system, so the provider sets
// that flag for a resource with such a key.
//
// The state has placeholders for the values of a Helm release, and private state has the values. Terraform prints
// the state of an imported or moved resource. But the state cannot omit them, because "ignore_changes" deploys
// what it contains. Secret values are only kept if they were in the "values" of a moved "helm_release", and so in
// the state already.
package provider
