package testcluster

import (
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

// Scope is the part of a cluster in which a test has data.
type Scope struct {
	Kubeconfig, Namespace string
	// Mentions is a text with the keys of objects, such as a state. The scope includes the volumes in it,
	// and the namespaces whose names begin with Namespace and a dash.
	Mentions string
	// PVCs are the names of the test's claims if it shares its namespace; nil for all claims.
	PVCs []string
}

var (
	mentionedVolume    = regexp.MustCompile(volumeKind + `/([a-z0-9][-.a-z0-9]*)`)
	mentionedNamespace = regexp.MustCompile(`/([a-z0-9][-a-z0-9]*)`)
)

func (s Scope) hasNamespace(name string) bool {
	return name == s.Namespace || strings.HasPrefix(name, s.Namespace+"-")
}

// DataWatch checks one apply for the promise that data is deleted only if the approved plan has named it.
type DataWatch struct {
	scope               Scope
	reader              reader
	audit               *Audit
	namespaces, volumes map[string]bool
	before              map[string]datum
}

// WatchData notes the claims and volumes of a scope. Call it right before an apply or a destroy.
func WatchData(tb testing.TB, scope Scope) *DataWatch {
	tb.Helper()
	w := &DataWatch{
		scope: scope, reader: readerOf(tb, scope.Kubeconfig), audit: OpenAudit(tb, scope.Kubeconfig),
		namespaces: map[string]bool{scope.Namespace: true}, volumes: map[string]bool{},
	}
	for _, match := range mentionedNamespace.FindAllStringSubmatch(scope.Mentions, -1) {
		if scope.hasNamespace(match[1]) {
			w.namespaces[match[1]] = true
		}
	}
	for _, match := range mentionedVolume.FindAllStringSubmatch(scope.Mentions, -1) {
		w.volumes[match[1]] = true
	}
	w.audit.only = []byte(scope.Namespace)
	w.before = w.look(tb)
	return w
}

// look returns the claims and volumes of the scope by key.
func (w *DataWatch) look(tb testing.TB) map[string]datum {
	tb.Helper()
	found := map[string]datum{}
	for namespace := range w.namespaces {
		some, err := w.reader.claimsIn(namespace, w.scope.PVCs)
		if err != nil {
			tb.Errorf("read the claims of %s: %v", namespace, err)
		}
		maps.Copy(found, some)
	}
	for _, claim := range found {
		if claim.partner != "" {
			w.volumes[claim.partner] = true
		}
	}
	for name := range w.volumes {
		if volume, ok, err := w.reader.volume(name, found); err != nil {
			tb.Errorf("read the volume %s: %v", name, err)
		} else if ok {
			found[volumeKind+"/"+name] = volume
		}
	}
	return found
}

// Loss is a claim or a volume that an apply has deleted, or has left for a controller to delete.
type Loss struct {
	// Key is that of the object in a plan, and Why says what has become of the object.
	Key, Why string
	// Named reports whether the approved plan has announced the loss.
	Named bool
}

// ExpectNamedLosses fails the test for each loss that the plan has not named. It returns all losses. Call it
// when the apply has ended, even if it has failed.
func (w *DataWatch) ExpectNamedLosses(tb testing.TB, approved Approval) []Loss {
	tb.Helper()
	losses := w.losses(tb, approved)
	for _, loss := range losses {
		if !loss.Named {
			tb.Errorf("data is lost that the plan has not named: %s: %s. The plan has named %v.",
				loss.Key, loss.Why, slices.Sorted(maps.Keys(approved.named)))
		}
	}
	return losses
}

// losses compares the data with that before the apply. A volume that is deleted with its claim is not
// listed. Neither are ephemeral claims, claims that were never bound, data that was doomed before, and claims
// that others have deleted.
func (w *DataWatch) losses(tb testing.TB, approved Approval) []Loss {
	tb.Helper()
	after := w.look(tb)
	log := w.requests(tb)
	var losses []Loss
	lost := map[string]bool{}
	keys := slices.Concat(slices.Collect(maps.Keys(w.before)), slices.Collect(maps.Keys(after)), log.claims())
	// The keys of volumes come first in this order, but their claims must be judged before them.
	slices.Sort(keys)
	for _, key := range slices.Backward(slices.Compact(keys)) {
		old, now := w.before[key], after[key]
		why, uid := log.whyLost(key, old, now)
		if why == "" {
			continue
		}
		loss := Loss{Key: key, Why: why, Named: approved.covers(key, uid)}
		lost[key] = true
		if strings.HasPrefix(key, volumeKind+"/") {
			if lost[old.partner] {
				continue
			}
			loss.Named = loss.Named || approved.covers(old.partner, "")
		} else {
			ephemeral := old.ephemeral || now.ephemeral || log.isEphemeral(key)
			if ephemeral || log.blamesOthers(key, slices.Concat(old.owners, now.owners)) {
				continue
			}
		}
		losses = append(losses, loss)
	}
	slices.Reverse(losses)
	return losses
}

// whyLost says what has become of a claim or a volume; empty if no data is lost. uid is empty if the first look
// has not seen the lost object.
func (log requests) whyLost(key string, old, now datum) (why string, uid types.UID) {
	existed := old.uid != "" && old.doom == ""
	switch {
	case existed && now.uid != old.uid && !old.unbound:
		return "it was deleted", old.uid
	case existed && now.uid == old.uid && now.doom != "" && !now.unbound:
		return now.doom, old.uid
	case existed && now.uid == old.uid && now.stranded && !old.stranded:
		return "the CRD of its owner was deleted", old.uid
	case now.uid != old.uid && now.doom != "" && log.creation(key) >= 0:
		return "it was created during the apply, and " + now.doom, ""
	case log.deletesNew(key, old.uid != ""):
		return "it was deleted before any plan could see it", ""
	}
	return "", ""
}

// requests returns the writes in the scope that the API server has carried out.
func (w *DataWatch) requests(tb testing.TB) requests {
	tb.Helper()
	return w.audit.Writes(tb, func(write Write) bool {
		foreign := write.Resource == claims.Resource && w.scope.PVCs != nil && !slices.Contains(w.scope.PVCs, write.Name)
		carriedOut := !write.DryRun && write.Code < 300
		return carriedOut && w.scope.hasNamespace(write.Namespace) && !foreign
	})
}

// requests are the writes during an apply. They show the claims that existed only in between, and who
// has deleted a claim.
type requests []Write

// controller matches the user agents of the controllers of Kubernetes.
var controller = regexp.MustCompile(`\) kubernetes/\S+/[-a-z]+$`)

func (w Write) isOn(claim string) bool {
	return w.Resource == claims.Resource && claimKey(w.Namespace, w.Name) == claim
}

// claims returns the keys of the claims that were created or deleted.
func (log requests) claims() []string {
	var keys []string
	for _, write := range log {
		if write.Resource == claims.Resource && (write.Verb == "delete" || write.Code == http.StatusCreated) {
			keys = append(keys, claimKey(write.Namespace, write.Name))
		}
	}
	return keys
}

// creation returns the index of the request that has created a claim, or -1.
func (log requests) creation(key string) int {
	return slices.IndexFunc(log, func(write Write) bool { return write.isOn(key) && write.Code == http.StatusCreated })
}

// deletesNew reports whether a claim was deleted that the first look has not seen. seen says whether
// that look has found a claim with the same key.
func (log requests) deletesNew(key string, seen bool) bool {
	created := log.creation(key)
	return slices.ContainsFunc(log[created+1:], func(write Write) bool {
		here := write.Resource == claims.Resource && strings.HasPrefix(key, claimKey(write.Namespace, ""))
		all := write.Verb == "deletecollection" && here
		deletes := write.Verb == "delete" && write.isOn(key)
		deletesCreated := created >= 0 && (deletes || all)
		providerDeletesUnseen := !seen && deletes && write.UserAgent == provider
		return deletesCreated || providerDeletesUnseen
	})
}

func (log requests) isEphemeral(key string) bool {
	created := log.creation(key)
	return created >= 0 && strings.HasSuffix(log[created].UserAgent, "/ephemeral-volume-controller")
}

// blamesOthers reports whether the loss of a claim is the work of a test, a hook or an operator. They
// were the first to delete the claim, its Namespace or its owner, or they alone have written its StatefulSet.
func (log requests) blamesOthers(key string, owners []string) bool {
	parts := strings.Split(key, "/")
	namespace := parts[1]
	name := parts[2]
	var theirSet, ourSet bool
	for _, write := range log {
		// The kubelet sends the last request for each pod, whoever has deleted it.
		if write.Namespace != namespace || controller.MatchString(write.UserAgent) || write.Resource == pods.Resource {
			continue
		}
		ours := write.UserAgent == provider
		set := strings.TrimSuffix(write.Resource, "/scale") == "statefulsets.apps" && isClaimOf(name, write.Name)
		dataOwner := set || write.Resource == namespaces.Resource || slices.Contains(owners, write.Name)
		if write.Verb == "delete" && (dataOwner || write.isOn(key)) {
			return !ours
		}
		theirSet = theirSet || (set && !ours)
		ourSet = ourSet || (set && ours)
	}
	return theirSet && !ourSet
}
