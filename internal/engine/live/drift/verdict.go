package drift

import (
	"fmt"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// Verdict says whether an object has drifted.
type Verdict struct {
	Drifted bool
	// Basis is empty if the hash was enough to accept the object.
	Basis Basis
	// StateJSON is the planned object, with the live values of the fields that have drifted.
	StateJSON string
	// Hash is that of the live fields.
	Hash string
}

// Basis says which comparison has decided. It quotes neither the object nor an error, so a log can have it.
type Basis struct {
	method method
	// refusal is why there was no dry run, as for a user who may only read.
	refusal cluster.Reason
}

func (b Basis) String() string {
	if b.refusal == "" {
		return string(b.method)
	}
	return fmt.Sprintf("%s, because the dry run has failed (%s)", b.method, b.refusal)
}

// method names a way to compare a live object, in the words of the log.
type method string

const (
	byDryRun        method = "compared with a dry run"
	byHelmFields    method = "compared with the fields of the Helm release"
	byAppliedFields method = "compared with the applied fields"
	byPatchedFields method = "compared with the patched fields"
	byHashes        method = "compared with the hashes of its masked and long values"
	byNothing       method = "shown with all its live values"
)
