package check

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/decide"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/postbuild"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// keySecretHashes replaces the hashes of Secrets in pod templates by keyed ones. Otherwise, everybody
// who can read a workload could guess a short secret. It returns a notice for each workload that
// restarts its pods although no value in the plan can show that.
func keySecretHashes(p preview.Preview, changes []*decide.Change, pointer string) (restarting []notice.Notice) {
	if p.Component.PostBuild == nil || !p.Component.PostBuild.ConfigHash {
		return nil
	}

	for _, change := range changes {
		hash, ok := jsonvalue.ValueAt(change.Object.Object, pointer)
		if !ok {
			continue // config_hash has put no hash of Secrets into this object.
		}

		next := any(object.KeyedHash(p.Baseline.HashKey(), object.LeafText(hash)))
		switch former := formerHash(change, pointer); {
		case former == nil:
			// The workload is new, or has no hash so far.
		case sameSecrets(p, changes, change, pointer):
			// Another hash would restart the pods for no reason.
			next = former
		case p.Baseline.Record == nil && object.RollsOut(change.Object.Object):
			// Without a record, the plan cannot show that a masked value changes, so it announces the restart.
			restarting = append(restarting, notice.RestartForHiddenSecrets(change.ID)...)
		}

		// Change a copy, and leave the rendered object as it is.
		keyed := *change.Want
		keyed.Object = change.Object.DeepCopy()
		jsonvalue.SetValueAt(keyed.Object.Object, pointer, next)
		change.Want = &keyed
	}
	return restarting
}

// formerHash returns the hash of a live workload; nil if there is none.
func formerHash(change *decide.Change, pointer string) any {
	if change.Live == nil {
		return nil
	}
	hash, _ := jsonvalue.ValueAt(change.Live.Object, pointer)
	return hash
}

// sameSecrets reports whether the pods of a workload keep their Secrets. Then the workload keeps its
// hash, too, because that may have the key of a lost record: another hash would restart the pods.
func sameSecrets(p preview.Preview, changes []*decide.Change, change *decide.Change, pointer string) bool {
	if p.Baseline.Record != nil {
		if p.Baseline.Prior == nil {
			return false // A create that finds a record has no state to compare with.
		}
		before := valueInStateJSON(p.Baseline.Prior.Objects[change.Key], pointer)
		after := valueInStateJSON(p.Planned.Objects[change.Key], pointer)
		return before == after
	}

	// Without the record's key, the state cannot tell whether a masked value has changed. So compare the live Secrets.
	var wanted, live []*unstructured.Unstructured
	for _, other := range changes {
		wanted = append(wanted, other.Object)
		if other.Live != nil {
			live = append(live, other.Live)
		}
	}
	return postbuild.SameSecrets(change.Object, wanted, live)
}

// valueInStateJSON returns a value of an object as a plan or prior state shows it.
func valueInStateJSON(text, pointer string) any {
	content, _ := object.DecodeCanonical(text)
	value, _ := jsonvalue.ValueAt(content, pointer)
	return value
}
