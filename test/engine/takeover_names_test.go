package engine_test

import (
	"fmt"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/release"
)

// An import that finds nothing offers these names.
func TestTheNewestRevisionSaysWhetherAReleaseIsInstalled(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	// The API server lists revision 10 before 9, so the last Secret of a release need not be its newest.
	for name, statuses := range map[string]map[int]string{
		"repaired": {1: "failed", 2: "deployed"},
		"broken":   {1: "deployed", 2: "failed"},
		"removed":  {1: "failed", 2: "uninstalled"},
		"retired":  {9: "failed", 10: "uninstalled"},
		"returned": {9: "uninstalled", 10: "deployed"},
	} {
		for revision, status := range statuses {
			r.create(fmt.Sprintf(`{apiVersion: v1, kind: Secret, metadata: {name: sh.helm.release.v1.%[1]s.v%[2]d,
  namespace: NAMESPACE, labels: {owner: helm, name: %[1]s, version: "%[2]d", status: %[3]s}}}`, name, revision, status))
		}
	}

	names, err := release.Names(t.Context(), r.engine.Access().ProviderCluster(), r.namespace)
	r.must(err)
	r.compare([]string{"broken", "repaired", "returned"}, names)
}
