// Package preview computes the values that Terraform shows in a plan. It gets no connection and no
// clock, so Terraform gets the same values when it plans again.
//
// [Of] turns the objects of a revision into [Planned] values. [Describe] adds what happens to each
// object.
//
// # Which data a plan names
//
// An update deletes data only on request; see [leave.Decide]. The rest stays, with the Secrets that may have its password.
//
// The plan of a deletion reads the present PVCs, if the cluster answers within 10 seconds. Otherwise, what a
// plan names depends only on the configuration, the state and the last refresh:
//
//   - Without a refresh since the last apply, it goes by the names and replicas in the state. For a custom
//     resource, it names the PVCs from the end of that apply.
//   - If it deletes a StatefulSet together with its Namespace, it names all PVCs of that StatefulSet. The
//     record keeps their UIDs, so the plan after an interruption names them again.
//   - An apply may purge what it has created itself. A plan that knows the manifests names that, too, except
//     for the future PVCs of a custom resource.
//
// The plan lists the data to delete, not the data to keep. Terraform plans no deletion for a replacement, so a
// missing list must be safe. With "create_before_destroy", it plans one during the apply, which nobody
// approves. So the provider writes no list after it has started a create.
//
// That list is computed like a planned value. Terraform does not compare warnings, so its second plan could
// otherwise add data that nobody has seen. The refresh stores UIDs, policies and PVCs in private state. The
// plan predicts replicas from them, instead of asking a dry run.
//
// With "render_at_apply", "details" lists the data to destroy. So the second plan cannot name more, and the
// apply takes its list.
//
// # The attributes "changes" and "details"
//
// "changes" says what last happened to each object, not what this plan does. The next plan would show a list of
// actions as removed. The apply number makes each text differ from the previous one. The tests compare the
// texts with the audit log after each apply.
//
// "changes" cannot announce what only the cluster knows, such as an update that the API server has already made. An
// apply may also keep an object for a pod, although its plan shows the deletion.
//
// A plan has no clock. So for an object with added fields, the refresh stores their paths and the time since its last
// write. The plan lists the object if its "reapply_interval" has passed, and otherwise the apply skips it.
//
// "details" compares long texts and the schemas of CRDs with those last seen. The state elides them, so private
// state keeps them, compressed. It omits texts with secrets, and the descriptions in schemas.
//
// # Map
//
// Begin with preview.go, then values.go and changes.go.
//
//   - Which texts does the plan print? actions.go, details.go, overview.go, counts.go, long_texts.go, schemas.go.
//   - Which hooks run, and in which waves are objects written? hooks.go, deleted_jobs.go, order.go.
//   - Which data is lost? losses.go.
//   - What happens to an object that is no longer rendered? fates.go, no_longer_rendered.go, unknown_needs.go.
//   - Which workloads restart? restarts.go, disruptions.go, unmasked.go, scaled.go.
//   - Do changed settings reach the pods? readers.go, changed_config.go, config_restarts.go, secret_hashes.go.
//   - Which manual edits are removed? removed_edits.go, change/decide/removed_edits.go. For those of hooks, hook_edits.go.
//   - What is not known yet? generated.go, exports.go, estimate.go, adoptions.go.
//   - What does a Helm takeover change, and which CRDs does it skip? helm_takeover.go, skipped_crds.go.
//   - Does another key mean the same object? keys.go.
//   - Which objects need no write although their texts change? remasked.go, upgraded.go.
//   - What is hidden? privacy.go, change/privacy/policy.go.
//   - What does the record get? generation.go, rewritten_values.go, delete_hooks.go, tests.go.
package preview
