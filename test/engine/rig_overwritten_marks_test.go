package engine_test

import (
	"fmt"
	"testing"
)

// control makes the ConfigMap login the controller of an object. more are further fields of the metadata.
func (r *rig) control(manager, id, more string) {
	r.Helper()
	r.editAs(manager, id, fmt.Sprintf(`{"metadata": {%s"ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "login", `+
		`"controller": true, "uid": %q}]}}`, more, r.mustLive("ConfigMap/login").GetUID()))
}

// seal does what Sealed Secrets does to a managed Secret.
func (r *rig) seal(id string) { r.control("controller", id, `"labels": null, "annotations": null, `) }

// copyMarks does what External Secrets does with the creationPolicy Merge.
func (r *rig) copyMarks(id string) { r.copyMarksAs("external-secrets", id) }

func (r *rig) copyMarksAs(manager, id string) {
	r.Helper()
	r.editAs(manager, id, canonical(map[string]any{"metadata": map[string]any{
		"labels": r.field("ConfigMap/login", "metadata.labels"), "annotations": r.field("ConfigMap/login", "metadata.annotations"),
	}}))
}

// withEachOverwrite runs a test for each way to overwrite marks. The component login has the ConfigMap login.
func withEachOverwrite(t *testing.T, test func(r *rig, overwrite func(id string))) {
	for name, overwrite := range map[string]func(*rig, string){"removed": (*rig).seal, "copied": (*rig).copyMarks} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.story("login", loginMap).mustApply()
			test(r, func(id string) { overwrite(r, id) })
		})
	}
}
