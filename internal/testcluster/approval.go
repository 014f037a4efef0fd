package testcluster

import (
	"maps"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

// Approval lists the data whose loss a plan has announced, which tests call naming it. The zero value names nothing.
type Approval struct {
	// uids has the keys of PVCs, volumes and Namespaces. The UID is that of the PVC or volume at
	// the time of the plan; empty if it is not known.
	uids map[string]types.UID
}

// NamedLosses returns the objects that a plan lists in its warnings about lost data. printed is Terraform's output.
func NamedLosses(printed string) Approval {
	a := Approval{uids: map[string]types.UID{}}
	inLossWarning := false
	for line := range strings.Lines(decoration.ReplaceAllString(printed, "")) {
		if strings.HasPrefix(line, "Warning: ") || strings.HasPrefix(line, "Error: ") {
			// A title begins the next diagnostic.
			inLossWarning = lossTitle.MatchString(line)
			continue
		}

		// A warning about recreated objects can also list an unbound PVC. If it says that the PVC holds no data, it
		// approves no loss.
		key := dataLine.FindStringSubmatch(line)
		if inLossWarning && key != nil && !strings.Contains(line, "holds no data") {
			a.uids[key[1]] = ""
		}
	}
	return a
}

var (
	// decoration matches the colours and the frame of a warning.
	decoration = regexp.MustCompile(`(?m)^(\x1b\[[0-9;]*m)*│(\x1b\[[0-9;]*m)* ?|\x1b\[[0-9;]*m`)
	lossTitle  = regexp.MustCompile(`^Warning: .* (be deleted with (its|their) data|will be deleted and recreated|may lose data)\s*$`)
	dataLine   = regexp.MustCompile(`^ ((?:PersistentVolumeClaim|PersistentVolume|Namespace)/\S+)`)
)

// Approve is like [NamedLosses] for a plan that was just made. The approval holds for the PVCs and volumes
// that exist now, and not for later ones with the same names.
func Approve(tb testing.TB, kubeconfig, printed string) Approval {
	tb.Helper()
	a := NamedLosses(printed)
	for key := range a.uids {
		var err error
		// A Namespace keeps its empty UID, so its approval holds for all PVCs in it.
		switch parts := strings.Split(key, "/"); {
		case parts[0] == pvcKind && len(parts) == 3:
			a.uids[key], err = readerOf(tb, kubeconfig).uid(pvcResource, parts[1], parts[2])
		case parts[0] == volumeKind:
			a.uids[key], err = readerOf(tb, kubeconfig).uid(volumeResource, "", parts[1])
		}
		if err != nil {
			tb.Errorf("read %s: %v", key, err)
		}
	}
	return a
}

// And returns the approval of two plans together. If both name an object, the UID of a counts.
func (a Approval) And(other Approval) Approval {
	both := Approval{uids: map[string]types.UID{}}
	maps.Copy(both.uids, other.uids)
	maps.Copy(both.uids, a.uids)
	return both
}

// covers reports whether the plan has named a PVC or a volume, or the Namespace of the PVC. uid is
// empty for an object that the apply has created.
func (a Approval) covers(key string, uid types.UID) bool {
	planned, announced := a.uids[key]
	mayBeSameObject := planned == "" || uid == "" || planned == uid
	if announced && mayBeSameObject {
		return true
	}

	parts := strings.Split(key, "/")
	if parts[0] != pvcKind {
		return false
	}
	_, ok := a.uids["Namespace/"+parts[1]]
	return ok
}
