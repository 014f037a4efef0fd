package fault

// FluxAdvice explains the danger of a HelmRelease that still exists. It suggests no command to suspend it, because a
// Kustomization that manages the HelmRelease would undo that.
func FluxAdvice(helmRelease string) string {
	return "Flux still manages the release through the " + helmRelease + ", and would install it again after a takeover. " +
		"Deleting that HelmRelease then runs the delete hooks, and deletes the objects, including PVCs and their volumes. " +
		`Before the takeover, follow the guide "Work with Argo CD and Flux". ` +
		"If the HelmRelease comes from git, its suspension must be committed and synced first."
}
