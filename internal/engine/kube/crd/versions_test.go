package crd

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestMigrationCommands(t *testing.T) {
	t.Parallel()
	const (
		rewrite = "kubectl get tools.example --all-namespaces --output=json | kubectl replace --validate=false --filename=-"
		forget  = `kubectl patch crd tools.example --subresource=status --type=merge --patch='{"status":{"storedVersions":["v2"]}}'`
		move    = `kubectl patch crd tools.example --type=json --patch='[{"op":"add","path":"/spec/versions/0/storage","value":false},` +
			`{"op":"add","path":"/spec/versions/1/storage","value":true}]'`
	)
	for name, test := range map[string]struct {
		live string
		want []string
	}{
		"the storage version stays":   {"[{name: v1}, {name: v2, storage: true}]", []string{rewrite, forget}},
		"the storage version leaves":  {"[{name: v1, storage: true}, {name: v2}]", []string{move, rewrite, forget}},
		"no version is in both lists": {"[{name: v1, storage: true}]", nil},
	} {
		live, manifest := crdWith(t, test.live), crdWith(t, "[{name: v2, served: true, storage: true}]")
		live.SetName("tools.example")
		live.Object["status"] = map[string]any{"storedVersions": []any{"v1", "v2"}}
		if diff := cmp.Diff([]string{"v1"}, DroppedVersions(live, manifest)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
		if diff := cmp.Diff(test.want, MigrationCommands(live, manifest)); diff != "" {
			t.Errorf("%s: %s", name, diff)
		}
	}
}
