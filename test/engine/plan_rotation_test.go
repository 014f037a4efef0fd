package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// A run that renews a password and passes it on plans with the former one. So its dry run has the same pod template.
func TestOnlyANewWriteOnlyRevisionInThePodsOutweighsTheDryRun(t *testing.T) {
	t.Parallel()
	const checksum = `annotations: {checksum: "{{ .Values.password | sha256sum }}"}, `
	for name, c := range map[string]struct {
		// before is the text of the Deployment that the checksum precedes.
		before             string
		revision           int64
		deniesTheirRestart bool
	}{
		"the pods get a new revision":           {"labels:", 2, false},
		"the revision stays":                    {"labels:", 1, true},
		"only the workload gets a new revision": {"name: web}, spec", 2, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			s := r.chartStory("c", strings.Replace(webByHand, c.before, checksum+c.before, 1))
			s.component.WriteOnly = map[string]any{"password": "heron-4711"}
			s.component.WriteOnlyRevision = 1
			s.mustApply()

			// This change also announces a restart that the dry run disproves.
			r.setByHand(`image: "web:7"`)
			s.component.IgnoreFields = component.FieldPaths{"*": {"/spec/template/spec/containers/0/image"}}
			s.component.WriteOnlyRevision = c.revision
			s.compare(c.deniesTheirRestart, strings.Contains(s.planWarnings(), "will not restart its pods"))
		})
	}
}
