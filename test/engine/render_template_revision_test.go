package engine_test

import "testing"

// componentRevision counts the changes of inputs, even if no object uses them otherwise.
func TestComponentRevisionCountsInputs(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	counting := r.story("counting",
		"apiVersion: v1\nkind: ConfigMap\nmetadata: {name: counting}\ndata:\n  revision: '{{ componentRevision }}'\n"+
			"  source: '{{ component.Status.LastAttemptedDigest }}'")
	other := r.story("other", configMap("other"))
	for _, value := range []string{"a", "b", "b"} {
		for _, s := range []*story{counting, other} {
			s.component.Values = map[string]any{"unused": value}
			s.component.Inputs = map[string]any{"values": s.component.Values}
			s.mustApply()
		}
	}
	r.wantFields(map[string]any{"ConfigMap/counting data.revision": "2", "ConfigMap/counting data.source": counting.prior.Artifact.Digest})
	r.compare(int64(1), other.prior.Revision)
}
