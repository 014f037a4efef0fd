package acceptance

import (
	"regexp"
	"slices"
	"strings"
)

// advice is something that a message tells the user to do.
type advice struct {
	name   string
	follow func()
}

// isImport reports whether the advice concerns one component. The user then also follows that for the other one.
func (a advice) isImport() bool { return strings.HasPrefix(a.name, "import ") }

// followAdvice follows the first advice in an output that is not among those followed. It reports whether there was one.
func (h *mishapHistory) followAdvice(said string, followed map[string]bool) (hasFollowed bool) {
	for _, d := range diagnosticsIn(said) {
		next := h.adviceOf(d)
		if next.follow == nil || followed[next.name] || (hasFollowed && !next.isImport()) {
			continue
		}

		h.Logf("as advised: %s", next.name)
		followed[next.name] = true
		next.follow()
		hasFollowed = true
		if !next.isImport() {
			break
		}
	}
	return hasFollowed
}

var advisedImport = regexp.MustCompile(`terraform import component\.NAME (\S+)`)

// adviceOf returns the advice of a message whose condition holds; the zero value if there is none.
func (h *mishapHistory) adviceOf(d diagnostic) advice {
	if found := h.adviceAboutState(d); found.follow != nil {
		return found
	}
	if d.isError() {
		return h.adviceOfError(d)
	}

	switch {
	case d.says("create them with their former passwords") && d.says(h.place(mishapLogin)) && h.volume.password != "":
		return advice{"create the Secret", h.restoreLogin}
	case d.says("apply the unchanged one first") && h.appliedVersion != 0 && h.appliedVersion != h.config.version:
		return advice{"apply the unchanged configuration", h.applyUnchanged}
	}
	return advice{}
}

// adviceAboutState is for errors and warnings. A message can offer several ways, so the cases have its order.
func (h *mishapHistory) adviceAboutState(d diagnostic) advice {
	isRenamed := h.config.address == secondAddress && !h.config.moved && h.stateHas(firstAddress)
	switch {
	case d.says("add a moved block") && isRenamed:
		return advice{"add a moved block", func() { h.config.moved = true }}

	case d.says("Run terraform state rm component.NAME, which keeps the component") && isRenamed:
		// The error is that of the former address, which Terraform tries to destroy.
		return advice{"forget the former address", func() { h.forget(firstAddress) }}

	case advisedImport.MatchString(d.text):
		id := advisedImport.FindStringSubmatch(d.text)[1]
		address := h.addressOf(id)
		if d.says("If no resource manages the component") && h.stateHas(address) {
			return advice{}
		}
		return advice{"import " + id, func() { h.importAs(address, id) }}

	case d.says("If no data is left") && d.says("terraform state rm") && !h.exists(mishapClaim):
		return advice{"start again", func() { h.forget(firstAddress, secondAddress) }}
	}
	return advice{}
}

func (h *mishapHistory) adviceOfError(d diagnostic) advice {
	switch {
	case d.says("To give up the data, stop the pods that use the PVC"):
		// Only an approved destroy deletes the PVC.
		return advice{"stop the pods", func() {
			h.scale(mishapDatabase, 0)
			h.eventually("the PVC is gone", func() bool { return !h.exists(mishapClaim) })
		}}

	case d.says("remove suspend"):
		return advice{"remove suspend", func() { h.config.suspend = false }}

	case d.says("remove it from their dependencies"):
		return advice{"remove the dependency", func() {
			h.config.independent = true
			h.run(userRun{target: clientAddress})
		}}

	case d.says("apply skip_delete_hooks = true first") && d.says(`serviceaccount "setup" not found`):
		// A failed destroy has deleted the install hook, and an upgrade does not create it again.
		return advice{"skip the delete hooks", func() {
			h.config.skipsDeleteHooks = true
			h.run(userRun{})
		}}

	case d.says("without -replace"):
		return advice{"apply without -replace", func() {
			if d.says("run terraform untaint first") {
				h.untaint()
			}
			h.run(userRun{})
		}}
	}
	return advice{}
}

// untaint removes the taint of the component web, if it has one.
func (h *mishapHistory) untaint() {
	for address, resource := range h.states() {
		if resource.Tainted && address != clientAddress {
			h.terraform(0, "untaint", address)
		}
	}
}

// applyUnchanged applies the version of the last successful apply, and then returns to the user's change.
func (h *mishapHistory) applyUnchanged() {
	changed := h.config
	h.config.version, h.config.broken = h.appliedVersion, false
	h.run(userRun{})
	h.config.version, h.config.broken = changed.version, changed.broken
}

// restoreLogin creates the Secret with the password that the user has saved.
func (h *mishapHistory) restoreLogin() {
	h.create(h.manifests(`{apiVersion: v1, kind: Secret, metadata: {name: login}, data: {password: "` + h.volume.password + `"}}`)[0])
}

// addressOf returns the resource for an import ID.
func (h *mishapHistory) addressOf(id string) string {
	if strings.HasSuffix(id, "/client") {
		return clientAddress
	}
	return h.config.address
}

func (h *mishapHistory) stateHas(address string) bool {
	if len(contentOf(h.path, "terraform.tfstate")) == 0 {
		return false
	}
	_, has := h.changes()[address]
	return has
}

// forget removes resources from the state, if it has them.
func (h *mishapHistory) forget(addresses ...string) {
	addresses = slices.DeleteFunc(addresses, func(address string) bool { return !h.stateHas(address) })
	if len(addresses) > 0 {
		h.Logf("terraform state rm %s", addresses)
		h.terraform(0, append([]string{"state", "rm"}, addresses...)...)
	}
}

// importAs first removes the resource from the state, as Terraform demands.
func (h *mishapHistory) importAs(address, id string) {
	h.forget(address)
	if said, exitCode := h.tryCLI("import", "-input=false", address, id); exitCode != 0 {
		h.Fatalf("the import fails:\n%s", said)
	}
}

// importWhatStateLacks is what a user does who knows that the state has lost a component, or has never got it.
func (h *mishapHistory) importWhatStateLacks() {
	if !h.stateHas(firstAddress) && !h.stateHas(secondAddress) {
		h.importIfExists(h.place("NAMESPACE/web"))
	}
	if !h.stateHas(clientAddress) && h.exists("Secret/NAMESPACE-client/component.client") {
		h.importIfExists(h.place("NAMESPACE-client/client"))
	}
}

// importIfExists imports a component, or the Helm release that the error offers instead.
func (h *mishapHistory) importIfExists(id string) {
	said, exitCode := h.tryCLI("import", "-input=false", h.addressOf(id), id)
	switch {
	case exitCode == 0:
	case strings.Contains(said, "helm:"+id):
		h.importAs(h.addressOf(id), "helm:"+id)
	case !strings.Contains(said, "There is nothing to import"):
		h.Fatalf("the import fails:\n%s", said)
	}
}
