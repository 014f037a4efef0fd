package testcluster

import (
	"maps"
	"regexp"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/types"
)

// Approval is the data that a plan names as deleted. The zero value names nothing.
type Approval struct {
	// named has the keys of claims, volumes and Namespaces. The UID is that of the claim or volume at
	// the time of the plan; empty if it is not known.
	named map[string]types.UID
}

// NamedLosses reads the warnings of a plan, as Terraform prints them.
func NamedLosses(printed string) Approval {
	a := Approval{named: map[string]types.UID{}}
	loses := false
	for line := range strings.Lines(decoration.ReplaceAllString(printed, "")) {
		if strings.HasPrefix(line, "Warning: ") || strings.HasPrefix(line, "Error: ") {
			loses = lossTitle.MatchString(line)
			continue
		}
		key := dataLine.FindStringSubmatch(line)
		if loses && key != nil && !strings.Contains(line, "holds no data") {
			a.named[key[1]] = ""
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

// Approve is like [NamedLosses] for a plan that was just made. The approval holds for the claims and volumes
// that exist now, and not for later ones with the same names.
func Approve(tb testing.TB, kubeconfig, printed string) Approval {
	tb.Helper()
	a := NamedLosses(printed)
	for key := range a.named {
		var err error
		switch parts := strings.Split(key, "/"); {
		case parts[0] == claimKind && len(parts) == 3:
			a.named[key], err = readerOf(tb, kubeconfig).uid(claims, parts[1], parts[2])
		case parts[0] == volumeKind:
			a.named[key], err = readerOf(tb, kubeconfig).uid(volumes, "", parts[1])
		}
		if err != nil {
			tb.Errorf("read %s: %v", key, err)
		}
	}
	return a
}

// And returns the approval of two plans together.
func (a Approval) And(other Approval) Approval {
	both := Approval{named: map[string]types.UID{}}
	maps.Copy(both.named, other.named)
	maps.Copy(both.named, a.named)
	return both
}

// covers reports whether the plan has named a claim or a volume, or the Namespace of the claim. uid is
// empty for an object that the apply has created.
func (a Approval) covers(key string, uid types.UID) bool {
	planned, announced := a.named[key]
	mayBeSameObject := planned == "" || uid == "" || planned == uid
	if announced && mayBeSameObject {
		return true
	}
	parts := strings.Split(key, "/")
	if parts[0] != claimKind {
		return false
	}
	_, ok := a.named["Namespace/"+parts[1]]
	return ok
}
