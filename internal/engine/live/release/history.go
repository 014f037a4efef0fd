package release

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	helm "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// History is the newest revision of a release, with the earlier ones that may still have objects.
type History struct {
	*Release
	// Storage is the namespace of Helm's Secrets. With Flux, it can differ from that of the release.
	Storage string
	// Earlier lead back to the revision that was deployed last, the newest first. If the newest revision
	// itself is deployed, they are the failed ones right before it.
	Earlier []*Release
	// WasDeployed means that a revision has succeeded since the release was last uninstalled.
	WasDeployed bool
	// ByTerraform means that a helm_release resource of Terraform's Helm provider has written one of the revisions.
	ByTerraform bool
}

// Find reads a release from the Secrets of a namespace. It returns nil if there is none.
func Find(ctx context.Context, c *cluster.Cluster, namespace, name string) (*History, error) {
	list, err := secretsOf(ctx, c, namespace, name)
	if err != nil {
		return nil, err
	}

	history, err := historyOf(list)
	if err != nil {
		return nil, fmt.Errorf("the Helm release %s/%s cannot be read: %w", namespace, name, err)
	}
	if history != nil {
		history.Storage = namespace
	}
	return history, nil
}

// historyOf returns the history in the Secrets of a release, of which Helm has one for each revision; nil if there
// is no revision.
func historyOf(list []unstructured.Unstructured) (*History, error) {
	// A Secret without a number is no revision. The others are sorted, the newest first.
	list = slices.DeleteFunc(list, func(secret unstructured.Unstructured) bool { return numberOf(secret) == 0 })
	if len(list) == 0 {
		return nil, nil
	}
	slices.SortFunc(list, func(a, b unstructured.Unstructured) int { return numberOf(b) - numberOf(a) })

	newest, err := releaseIn(&list[0])
	if err != nil {
		return nil, err
	}
	h := &History{Release: newest}
	h.ByTerraform = slices.ContainsFunc(list, func(secret unstructured.Unstructured) bool {
		return ByTerraform(&secret)
	})
	h.WasDeployed = newest.hasSucceeded(list[1:])

	// Earlier revisions matter in two cases. If the newest is deployed, failed ones before it can have left hooks
	// behind. If it has not succeeded, the objects can still be those of earlier ones. They do not matter if it has
	// succeeded and is superseded, which means that somebody has deleted the Secret of its successor.
	if newest.Deployed() || !h.WasDeployed {
		h.addEarlier(list[1:])
	}
	return h, nil
}

// addEarlier fills Earlier and WasDeployed from the older revisions, which are sorted, the newest first. It goes back
// to the last revision that has succeeded, or to the last uninstall.
func (h *History) addEarlier(older []unstructured.Unstructured) {
	for i := range older {
		r, err := releaseIn(&older[i])
		if err != nil {
			// Helm also passes over a damaged revision. Its label still tells whether it was deployed.
			r = &Release{Revision: numberOf(older[i]), Status: older[i].GetLabels()["status"]}
		}

		// An uninstall has deleted the objects of this revision and of all before it. A takeover by a component
		// also sets the status "uninstalled", but deletes nothing.
		takenOver := strings.HasPrefix(r.Description, takenOverBy)
		if !takenOver && (r.deleted || r.Uninstalled()) {
			return
		}

		succeeded := r.hasSucceeded(older[i+1:])
		if succeeded && h.Deployed() {
			// The newest revision is a finished upgrade from this one, so it has replaced all of its objects.
			return
		}

		h.Earlier = append(h.Earlier, r)
		// A takeover has overwritten the status, so the revision may or may not have succeeded. Assume that it has,
		// because repeating the hooks of an installation would be the greater harm.
		if succeeded || takenOver {
			h.WasDeployed = true
		}
		if succeeded {
			// This is the revision that the unfinished ones were to replace.
			return
		}
	}
}

// The description of a revision that [MarkTakenOver] has marked begins with takenOverBy. It ends with formerStatus and
// the status before that.
const (
	takenOverBy  = "superseded by component "
	formerStatus = "; was "
)

// unfinished matches Helm's descriptions of failed and pending revisions.
var unfinished = regexp.MustCompile(`^((Release|Upgrade|Rollback) ".*" failed|Initial install underway|Preparing upgrade)`)

// hasSucceeded reports whether Helm has successfully finished a revision. older are the Secrets of those before it.
func (r *Release) hasSucceeded(older []unstructured.Unstructured) bool {
	if r.Status != helm.StatusSuperseded.String() {
		return r.Deployed()
	}

	// A failed rollback supersedes the revision before it, whether that was deployed or not. So a running release
	// may have no deployed revision, and a superseded one may have failed. Its description can still say so.
	if unfinished.MatchString(r.Description) {
		return false
	}

	// If it had succeeded, Helm would have superseded the revision that was deployed before it.
	olderIsDeployed := slices.ContainsFunc(older, func(secret unstructured.Unstructured) bool {
		return secret.GetLabels()["status"] == helm.StatusDeployed.String()
	})
	return !olderIsDeployed
}

// numberOf returns the number of the revision in a Secret; zero if it has none.
func numberOf(secret unstructured.Unstructured) int {
	number, _ := strconv.Atoi(secret.GetLabels()["version"])
	return number
}
