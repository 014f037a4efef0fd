package hook

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const prefix = object.AnnotationPrefix + "/"

// ours returns the annotations with our prefix, without it.
func ours(m object.Manifest) map[string]string {
	found := map[string]string{}
	for name, value := range m.Object.GetAnnotations() {
		if short, ok := strings.CutPrefix(name, prefix); ok {
			found[short] = value
		}
	}
	return found
}

// testHook makes a Job, or another kind, with annotations written as
// "name: value" lines; names without a slash are Helm's.
func testHook(t *testing.T, kind string, annotations ...string) Object {
	t.Helper()
	entries := map[string]any{}
	for _, annotation := range annotations {
		name, value, _ := strings.Cut(annotation, ": ")
		if !strings.Contains(name, "/") {
			name = "helm.sh/" + name
		}
		entries[name] = value
	}
	content := map[string]any{
		"apiVersion": "v1", "kind": kind,
		"metadata": map[string]any{"name": "x", "annotations": entries},
	}
	if kind == "CustomResourceDefinition" {
		content["apiVersion"] = "apiextensions.k8s.io/v1"
	}
	found, err := object.FromMap(object.Origin{File: "templates/x.yaml", Document: 1}, content)
	if err != nil {
		t.Fatal(err)
	}
	return Object{Manifest: found[0], Settings: SettingsOf(content)}
}

func TestHookAnnotations(t *testing.T) {
	const once, always = "once", "on-object-or-component-change"
	tests := map[string]struct {
		kind        string
		annotations []string
		upgrade     bool // a later revision
		want        map[string]string
		left        bool // out of the manifests
		// onDelete are the annotations of the delete hooks, by event.
		onDelete map[string]map[string]string
	}{
		"no hook": {annotations: []string{"x: y"}, want: map[string]string{}},
		"pre-install": {
			annotations: []string{"hook: pre-install"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"pre-install in a later revision has the same annotations": {
			annotations: []string{"hook: pre-install"}, upgrade: true,
			want: map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"post-install": {
			annotations: []string{"hook: post-install"},
			want:        map[string]string{"apply-order": "101", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"pre-upgrade is skipped at first": {annotations: []string{"hook: pre-upgrade"}, left: true},
		"pre-upgrade": {
			annotations: []string{"hook: pre-upgrade"}, upgrade: true,
			want: map[string]string{"apply-order": "-101", "reconcile-policy": always, "update-policy": "recreate"},
		},
		"post-upgrade": {
			annotations: []string{"hook: post-upgrade"}, upgrade: true,
			want: map[string]string{"apply-order": "101", "reconcile-policy": always, "update-policy": "recreate"},
		},
		"install and upgrade, with blanks and in capitals": {
			annotations: []string{"hook:  Pre-Install , pre-upgrade"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": always, "update-policy": "recreate"},
		},
		"pre and post has the earlier order": {
			annotations: []string{"hook: post-install,pre-install", "hook-weight: 3"},
			want:        map[string]string{"apply-order": "-98", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"the smallest usual weights": {
			annotations: []string{"hook: pre-install", "hook-weight: -100"},
			want:        map[string]string{"apply-order": "-201", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"the largest usual weights": {
			annotations: []string{"hook: post-install", "hook-weight: 100"},
			want:        map[string]string{"apply-order": "201", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"a weight out of the usual range widens it": {
			annotations: []string{"hook: pre-install", "hook-weight: 150"},
			want:        map[string]string{"apply-order": "-1", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"a weight that is no number counts as 0": {
			annotations: []string{"hook: pre-install", "hook-weight: first"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"hook-succeeded of a pre hook": {
			annotations: []string{"hook: pre-install", "hook-delete-policy: hook-succeeded"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate", "purge-order": "-1"},
		},
		"hook-succeeded of a post hook": {
			annotations: []string{"hook: post-install", "hook-delete-policy: before-hook-creation, hook-succeeded"},
			want:        map[string]string{"apply-order": "101", "reconcile-policy": once, "update-policy": "recreate", "purge-order": "201"},
		},
		"hook-succeeded of pre and post": {
			annotations: []string{"hook: pre-install,post-install", "hook-delete-policy: hook-succeeded"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate", "purge-order": "201"},
		},
		"hook-succeeded in a wider range": {
			annotations: []string{"hook: post-install", "hook-weight: -200", "hook-delete-policy: hook-succeeded"},
			want:        map[string]string{"apply-order": "1", "reconcile-policy": once, "update-policy": "recreate", "purge-order": "401"},
		},
		"hook-failed alone": {
			annotations: []string{"hook: pre-install", "hook-delete-policy: hook-failed"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate"},
		},
		"a Namespace is neither recreated nor purged": {
			kind: "Namespace", annotations: []string{"hook: pre-install", "hook-delete-policy: hook-succeeded"},
			want: map[string]string{"apply-order": "-101", "reconcile-policy": once},
		},
		"nor is a definition": {
			kind: "CustomResourceDefinition", annotations: []string{"hook: pre-install,pre-upgrade"},
			want: map[string]string{"apply-order": "-101", "reconcile-policy": always},
		},
		"keep": {annotations: []string{"resource-policy: keep"}, want: map[string]string{"delete-policy": "orphan"}},
		"keep of a hook": {
			annotations: []string{"hook: pre-install", "resource-policy:  KEEP"},
			want:        map[string]string{"apply-order": "-101", "reconcile-policy": once, "update-policy": "recreate", "delete-policy": "orphan"},
		},
		"the author's annotations win": {
			annotations: []string{"hook: pre-install", "hook-delete-policy: hook-succeeded", "resource-policy: keep", prefix + "apply-order: 7",
				prefix + "reconcile-policy: on-object-change", prefix + "update-policy: replace", prefix + "purge-order: 9",
				prefix + "delete-policy: delete"},
			want: map[string]string{"apply-order": "7", "reconcile-policy": "on-object-change", "update-policy": "replace", "purge-order": "9",
				"delete-policy": "delete"},
		},
		"test":               {annotations: []string{"hook: test"}, left: true},
		"test, of Helm 2":    {annotations: []string{"hook: test-success"}, left: true},
		"rollback":           {annotations: []string{"hook: pre-rollback,post-rollback"}, left: true},
		"pre-delete":         {annotations: []string{"hook: pre-delete"}, left: true, onDelete: onDelete("pre-delete", "0", "")},
		"test and post-dele": {annotations: []string{"hook: test,post-delete"}, left: true, onDelete: onDelete("post-delete", "0", "")},
		"pre-delete, with a weight and hook-succeeded": {
			annotations: []string{"hook: pre-delete", "hook-weight: -250", "hook-delete-policy: hook-succeeded"}, left: true,
			onDelete: onDelete("pre-delete", "-250", "501"),
		},
		"upgrade and rollback": {
			annotations: []string{"hook: pre-upgrade,pre-rollback"}, upgrade: true,
			want: map[string]string{"apply-order": "-101", "reconcile-policy": always, "update-policy": "recreate"},
		},
		"install and delete": {
			annotations: []string{"hook: post-install,pre-delete"}, onDelete: onDelete("pre-delete", "0", ""),
			want: map[string]string{"apply-order": "101", "reconcile-policy": once, "update-policy": "recreate"},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			kind := test.kind
			if kind == "" {
				kind = "Job"
			}
			in := Options{AnnotationPrefix: object.AnnotationPrefix, IsInstall: !test.upgrade}
			out := Place(in, nil, []Object{testHook(t, kind, test.annotations...)})
			if test.left != (len(out.Manifests) == 0) {
				t.Fatalf("manifests: %v, want none: %v", out.Manifests, test.left)
			}
			if !test.left {
				if diff := cmp.Diff(test.want, ours(out.Manifests[0])); diff != "" {
					t.Errorf("annotations (-want +got):\n%s", diff)
				}
			}
			var got map[string]map[string]string
			for _, hook := range out.Hooks {
				got = map[string]map[string]string{hook.Event: ours(hook.Manifest)}
			}
			if diff := cmp.Diff(test.onDelete, got); diff != "" {
				t.Errorf("delete hooks (-want +got):\n%s", diff)
			}
		})
	}
}

// onDelete are the annotations of the one delete hook of an event.
func onDelete(event, order, purge string) map[string]map[string]string {
	annotations := map[string]string{"apply-order": order, "update-policy": "recreate"}
	if purge != "" {
		annotations["purge-order"] = purge
	}
	return map[string]map[string]string{event: annotations}
}
