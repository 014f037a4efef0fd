package acceptance

import (
	"os"
	"path/filepath"
)

func (h *mishapHistory) begin() {
	h.Logf("=== %s", h.plot.beginning)
	switch h.plot.beginning {
	case healthy:
		h.run(userRun{})
	case failedCreate:
		h.applyBrokenVersion()
	case killedCreate:
		h.run(userRun{end: killedRun, after: h.details.createCut})
	case interruptedCreate:
		h.run(userRun{end: interruptedRun, after: h.details.createCut})
	case finishedTakeover:
		h.importRelease()
		h.run(userRun{})
	case failedTakeover:
		h.importRelease()
		h.applyBrokenVersion()
	case cutTakeover:
		h.importRelease()
		h.run(userRun{end: h.details.takeoverEnd, after: h.details.createCut})
	}
}

// importRelease lets Helm install the chart.
func (h *mishapHistory) importRelease() {
	h.helmCLI("helm3", "install web ./chart --disable-openapi-validation")
	h.awaitDatabase()
	h.checkPassword(userRun{}, "", "")
	h.importAs(h.config.address, h.place("helm:NAMESPACE/web"))
}

// applyBrokenVersion applies a version whose pod fails. The user then corrects the configuration.
func (h *mishapHistory) applyBrokenVersion() {
	h.config.version++
	h.config.broken = true
	h.run(userRun{})

	h.config.broken = false
	if h.details.reverts {
		h.config.version--
	} else {
		h.config.version++
	}
}

func (h *mishapHistory) suffer(m mishap) {
	h.Logf("=== %s", m)
	switch m {
	case noMishap:
	case failedUpdate:
		h.applyBrokenVersion()
	case killedUpdate:
		h.config.version++
		h.run(userRun{end: killedRun, after: h.details.updateCut})
	case failedDestroy:
		h.importWhatStateLacks()
		h.run(userRun{destroys: true, end: h.details.destroyEnd, after: h.details.destroyCut})
	case olderState:
		h.restoreOlderState()
	case suspendedMishap:
		h.config.suspend = true
		h.run(userRun{})
	case stoppedMishap:
		h.config.stopped = true
		h.run(userRun{})
	case deletedRecord:
		h.deleteIfExists(mishapRecord)
	case deletedNamespace:
		h.deleteIfExists("Namespace/NAMESPACE")
	case deletedObject:
		h.deleteIfExists(h.details.deleted)
	case lostState:
		h.removeFile("terraform.tfstate")
	case bareRename, movedRename:
		h.config.address = secondAddress
		h.config.moved = m == movedRename
	}
}

// restoreOlderState goes back to the state from before a run.
func (h *mishapHistory) restoreOlderState() {
	older := contentOf(h.path, "terraform.tfstate")
	if h.details.missesReplacement {
		h.run(userRun{replaces: true})
	} else {
		h.config.version++
		h.run(userRun{})
	}
	h.succeeds(os.WriteFile(filepath.Join(h.path, "terraform.tfstate"), older, 0o600))
}

func (h *mishapHistory) deleteIfExists(id string) {
	if h.exists(id) {
		h.delete(id)
	}
}

func (h *mishapHistory) runCommand() {
	h.Logf("=== %s", h.plot.command)
	switch h.plot.command {
	case applyCommand:
		h.run(userRun{})
	case changeCommand:
		h.config.version++
		h.run(userRun{})
	case replaceCommand:
		h.run(userRun{replaces: true})
	case importCommand:
		h.forget(firstAddress, secondAddress)
		h.importWhatStateLacks()
		h.run(userRun{})
	case destroyCommand:
		h.destroyAll()
		return
	}

	if !h.config.suspend && !h.config.stopped {
		h.expectRunning()
	}
}

// settle returns to the ordinary configuration. After two more applies, nothing is left to do.
func (h *mishapHistory) settle() {
	h.Log("=== settle")
	h.config.suspend, h.config.stopped, h.config.independent = false, false, false
	for applies := 0; h.run(userRun{}).hasApplied; applies++ {
		if applies == 2 {
			h.Fatal("the plan after two applies is not empty")
		}
	}
	h.expectRunning()
}

func (h *mishapHistory) destroyAll() {
	h.Log("=== destroy all")
	h.importWhatStateLacks()
	password := h.livePassword()
	h.expectNothingUnannounced(h.run(userRun{destroys: true}).warnings)
	if h.details.keepsLogin && h.livePassword() != password {
		h.Fatal("the Secret with helm.sh/resource-policy: keep has lost its password")
	}
}
