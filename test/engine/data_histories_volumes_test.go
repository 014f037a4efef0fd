package engine_test

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
)

// addApp draws what happens to the second workload in each step.
func (d databaseDice) addApp(steps []databaseStep) {
	volumes := []appVolume{anyOf(d, fromTemplate, fromTemplate, withoutClaim), ownClaim, existingClaim, withoutClaim}
	app := appConfig{name: "app-0", volume: volumes[0]}
	for i := range steps {
		switch n := d.IntN(4); {
		case i == 0:
		case n == 0:
			app.name = fmt.Sprint("app-", i)
		case n < 3 && app.volume == fromTemplate:
			steps[i].deletesClaim = true
			app.image += d.IntN(2)
		default:
			app.volume = anyOf(d, volumes...)
		}
		steps[i].config.app = app
	}
}

// provideClaim creates the claim that a configuration expects to exist.
func (h *databaseHistory) provideClaim(app appConfig) {
	if app.volume == existingClaim && h.live(uploadsID) == nil {
		h.create(uploadsClaim)
	}
}

const claimsOfApp = "data-app-"

// deleteMountedClaim is the mistake of somebody who cleans up. The pod keeps running.
func (h *databaseHistory) deleteMountedClaim() {
	for _, used := range h.usedVolumes() {
		if strings.HasPrefix(used.claim, claimsOfApp) && used.volume != "" {
			h.remove("PersistentVolumeClaim/" + used.claim)
			h.count("claims deleted by hand")
		}
	}
}

// readWarnings keeps those that can excuse a lost volume. That a claim will stay is no excuse.
func (h *databaseHistory) readWarnings(warnings []fault.Warning) {
	h.warned += titled(warnings, claimDeleted, claimUnmounted, "deleted with its data", "deleted with their data")
}

// checkVolumes fails if the pods have lost a volume in a step, and none of its plans has named the claim.
func (h *databaseHistory) checkVolumes(before []usedVolume) {
	after := h.usedVolumes()
	for _, was := range before {
		isKept := slices.ContainsFunc(after, func(is usedVolume) bool { return is.volume == was.volume })
		// Fewer replicas, a stop, and a workload without a successor leave no pod in the place of the former one.
		hasSuccessor := slices.ContainsFunc(after, func(is usedVolume) bool {
			return is.pod == was.pod || strings.HasPrefix(is.pod, "app-") && strings.HasPrefix(was.pod, "app-")
		})
		if was.volume == "" || isKept || !hasSuccessor {
			continue
		}
		h.count("volumes that pods have lost")
		if !slices.Contains(strings.Fields(h.warned), h.place("PersistentVolumeClaim/NAMESPACE/"+was.claim)) {
			h.Errorf("the successor of pod %s lacks the volume of %s, and no warning has named it:\n%s", was.pod, was.claim, h.warned)
		}
	}
}
