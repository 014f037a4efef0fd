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
	// PVCs are the names of the test's PVCs if it shares its namespace; nil for all PVCs.
	PVCs []string
}

var (
	mentionedVolume    = regexp.MustCompile(volumeKind + `/([a-z0-9][-.a-z0-9]*)`)
	mentionedNamespace = regexp.MustCompile(`/([a-z0-9][-a-z0-9]*)`)
)

// hasNamespace reports whether a namespace is the test's own, or a further one of the test, such as NAMESPACE-db.
func (s Scope) hasNamespace(name string) bool {
	return name == s.Namespace || strings.HasPrefix(name, s.Namespace+"-")
}

// DataWatch checks one apply for the promise that data is deleted only if the approved plan has named it in a warning.
// It reads the PVCs and volumes before and after the apply, and the audit log for what has happened in between.
type DataWatch struct {
	scope               Scope
	reader              reader
	audit               *Audit
	namespaces, volumes map[string]bool
	before              map[string]dataState
}

// WatchData notes the PVCs and volumes of a scope. Call it right before an apply or a destroy.
func WatchData(tb testing.TB, scope Scope) *DataWatch {
	tb.Helper()
	w := &DataWatch{
		scope:      scope,
		reader:     readerOf(tb, scope.Kubeconfig),
		audit:      OpenAudit(tb, scope.Kubeconfig),
		namespaces: map[string]bool{scope.Namespace: true},
		volumes:    map[string]bool{},
	}

	for _, match := range mentionedNamespace.FindAllStringSubmatch(scope.Mentions, -1) {
		if scope.hasNamespace(match[1]) {
			w.namespaces[match[1]] = true
		}
	}
	for _, match := range mentionedVolume.FindAllStringSubmatch(scope.Mentions, -1) {
		w.volumes[match[1]] = true
	}

	w.audit.filter = []byte(scope.Namespace)
	w.before = w.readData(tb)
	return w
}

// readData returns the PVCs and volumes of the scope by key.
func (w *DataWatch) readData(tb testing.TB) map[string]dataState {
	tb.Helper()
	found := map[string]dataState{}
	for namespace := range w.namespaces {
		pvcs, err := w.reader.readPVCs(namespace, w.scope.PVCs)
		if err != nil {
			tb.Errorf("read the claims of %s: %v", namespace, err)
		}
		maps.Copy(found, pvcs)
	}

	// Remember the volumes, so that the reading after the apply finds them even if their PVCs are gone.
	for _, pvc := range found {
		if pvc.boundTo != "" {
			w.volumes[pvc.boundTo] = true
		}
	}
	for name := range w.volumes {
		if volume, ok, err := w.reader.readVolume(name, found); err != nil {
			tb.Errorf("read the volume %s: %v", name, err)
		} else if ok {
			found[volumeKind+"/"+name] = volume
		}
	}
	return found
}

// Loss is a PVC or a volume that an apply has deleted, or has left for a controller to delete.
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
				loss.Key, loss.Why, slices.Sorted(maps.Keys(approved.uids)))
		}
	}
	return losses
}

// losses compares the data with that before the apply. A volume that is deleted with its PVC is not listed. Neither
// are ephemeral PVCs, PVCs that were never bound, data whose deletion was already certain, and PVCs that others
// have deleted.
func (w *DataWatch) losses(tb testing.TB, approved Approval) []Loss {
	tb.Helper()
	after := w.readData(tb)
	log := w.requests(tb)

	var losses []Loss
	lost := map[string]bool{}
	keys := slices.Concat(
		slices.Collect(maps.Keys(w.before)),
		slices.Collect(maps.Keys(after)),
		log.createdOrDeletedPVCs(),
	)
	// The keys of volumes sort first. Go backward, because a volume is judged by what has become of its PVC.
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
			if lost[old.boundTo] {
				continue
			}
			// A plan that names a PVC also approves the loss of its volume.
			loss.Named = loss.Named || approved.covers(old.boundTo, "")
		} else {
			ephemeral := old.ephemeral || now.ephemeral || log.isEphemeral(key)
			if ephemeral || log.isLostByOthers(key, slices.Concat(old.owners, now.owners)) {
				continue
			}
		}
		losses = append(losses, loss)
	}

	slices.Reverse(losses)
	return losses
}

// whyLost says what has become of a PVC or a volume; empty if no data is lost. old and now are its states before and
// after the apply, and zero if it did not exist. uid is empty if the lost object is not the one of old.
func (log requests) whyLost(key string, old, now dataState) (why string, uid types.UID) {
	// deletionReason is set if Kubernetes will delete the object without a further request. If that was certain before
	// the apply, the loss is not the apply's.
	existed := old.uid != "" && old.deletionReason == ""

	// The first three cases concern the object from before the apply. They come first, because only their UID can be
	// compared with the approval. The last two concern a PVC that was not seen before, such as that of a new replica.
	switch {
	case existed && now.uid != old.uid && !old.unbound:
		// The object is gone, or another one has its name. Here and below, an unbound PVC has no data to lose.
		return "it was deleted", old.uid
	case existed && now.uid == old.uid && now.deletionReason != "" && !now.unbound:
		return now.deletionReason, old.uid
	case existed && now.uid == old.uid && now.ownersUnserved && !old.ownersUnserved:
		// The cluster no longer serves the kind of any owner. Kubernetes collects the PVC at the latest when it returns.
		return "the CRD of its owner was deleted", old.uid
	case now.uid != old.uid && now.deletionReason != "" && log.indexOfCreation(key) >= 0:
		return "it was created during the apply, and " + now.deletionReason, ""
	case log.deletesUnseen(key, old.uid != ""):
		return "it was deleted before any plan could see it", ""
	}
	return "", ""
}

// requests returns the writes in the scope that the API server has carried out.
func (w *DataWatch) requests(tb testing.TB) requests {
	tb.Helper()
	return w.audit.Writes(tb, func(write Write) bool {
		ofOtherTest := write.Resource == pvcResource.Resource &&
			w.scope.PVCs != nil && !slices.Contains(w.scope.PVCs, write.Name)
		carriedOut := !write.DryRun && write.Code < 300
		return carriedOut && w.scope.hasNamespace(write.Namespace) && !ofOtherTest
	})
}

// requests are the writes during an apply. They show the PVCs that existed only in between, and who
// has deleted a PVC.
type requests []Write

// controllerAgent matches the user agents of the controllers of Kubernetes.
var controllerAgent = regexp.MustCompile(`\) kubernetes/\S+/[-a-z]+$`)

func (w Write) isOnPVC(key string) bool {
	return w.Resource == pvcResource.Resource && pvcKey(w.Namespace, w.Name) == key
}

// createdOrDeletedPVCs returns the keys of the PVCs that were created or deleted.
func (log requests) createdOrDeletedPVCs() []string {
	var keys []string
	for _, write := range log {
		if write.Resource == pvcResource.Resource && (write.Verb == "delete" || write.Code == http.StatusCreated) {
			keys = append(keys, pvcKey(write.Namespace, write.Name))
		}
	}
	return keys
}

// indexOfCreation returns the index of the request that has created a PVC, or -1.
func (log requests) indexOfCreation(key string) int {
	return slices.IndexFunc(log, func(write Write) bool {
		return write.isOnPVC(key) && write.Code == http.StatusCreated
	})
}

// deletesUnseen reports whether the log deletes a PVC that the reading before the apply has not seen. seen says whether
// that reading has found a PVC with the same key.
func (log requests) deletesUnseen(key string, seen bool) bool {
	created := log.indexOfCreation(key)
	// Only the writes after the creation count. Without a creation, these are all writes.
	return slices.ContainsFunc(log[created+1:], func(write Write) bool {
		inItsNamespace := write.Resource == pvcResource.Resource && strings.HasPrefix(key, pvcKey(write.Namespace, ""))
		deletesAll := write.Verb == "deletecollection" && inItsNamespace
		deletes := write.Verb == "delete" && write.isOnPVC(key)

		deletesCreated := created >= 0 && (deletes || deletesAll)
		// An older PVC is also unseen if Scope.Mentions lacks its namespace.
		providerDeletesUnseen := !seen && deletes && write.UserAgent == providerAgent
		return deletesCreated || providerDeletesUnseen
	})
}

// isEphemeral reports whether Kubernetes has created a PVC during the apply, for an ephemeral volume of a pod.
func (log requests) isEphemeral(key string) bool {
	created := log.indexOfCreation(key)
	return created >= 0 && strings.HasSuffix(log[created].UserAgent, "/ephemeral-volume-controller")
}

// isLostByOthers reports whether the loss of a PVC is the work of a test, a hook or an operator. They
// were the first to delete the PVC, its Namespace or its owner, or they alone have written its StatefulSet.
func (log requests) isLostByOthers(key string, owners []string) bool {
	parts := strings.Split(key, "/")
	namespace := parts[1]
	name := parts[2]

	var othersWroteSet, providerWroteSet bool
	for _, write := range log {
		// Controllers only carry out what somebody else has asked for. And the kubelet sends the last request for each
		// pod, whoever has deleted it.
		if write.Namespace != namespace || controllerAgent.MatchString(write.UserAgent) ||
			write.Resource == pods.Resource {
			continue
		}

		byProvider := write.UserAgent == providerAgent
		onItsStatefulSet := strings.TrimSuffix(write.Resource, "/scale") == "statefulsets.apps" &&
			isPVCOf(name, write.Name)
		onItsOwner := onItsStatefulSet || write.Resource == namespaces.Resource || slices.Contains(owners, write.Name)
		if write.Verb == "delete" && (onItsOwner || write.isOnPVC(key)) {
			return !byProvider
		}

		// Without a deletion, a scale-down has caused the loss.
		othersWroteSet = othersWroteSet || (onItsStatefulSet && !byProvider)
		providerWroteSet = providerWroteSet || (onItsStatefulSet && byProvider)
	}
	return othersWroteSet && !providerWroteSet
}
