package engine_test

import (
	"context"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// sizedWidget returns a custom resource whose CRD is not in the component. metadata follows its name.
func sizedWidget(metadata, size string) string {
	return "{apiVersion: GROUP/v1, kind: Widget, metadata: {name: own" + metadata + "}, spec: {size: " + size + "}}"
}

func (r *rig) serveSizedWidgets(scope string) {
	r.create(strings.Replace(evolvingCRD("properties: {size: {type: integer}}", "v1"), "Namespaced", scope, 1))
	r.awaitSchema(sizedWidget("", "1"))
}

func TestAnObjectWithAnotherKeyIsUpdated(t *testing.T) {
	t.Parallel()
	const (
		placed, bare = "Widget.GROUP/NAMESPACE/own", "Widget.GROUP/own"
		inNamespace  = ", namespace: NAMESPACE"
		version      = ", labels: {app.kubernetes.io/version: v2}"
	)
	for name, c := range map[string]struct {
		scope, from, to, size, key, entry string
		losesRecord                       bool
	}{
		"it gains the namespace": {"Namespaced", "", inNamespace, "2", placed, "updated (2): .spec.size", false},
		"it loses the namespace": {"Namespaced", inNamespace, "", "2", bare, "updated (2): .spec.size", false},
		"it is cluster-scoped":   {"Cluster", "", inNamespace, "2", placed, "updated (2): .spec.size", false},
		"the record is lost":     {"Namespaced", "", inNamespace, "2", placed, "updated (2): .spec.size", true},
		"nothing else changes":   {"Namespaced", "", inNamespace, "1", placed, "updated (2)", false},
		"a label changes":        {"Namespaced", ", labels: {app.kubernetes.io/version: v1}", inNamespace + version, "1", placed, "updated (2): ", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.serveSizedWidgets(c.scope)
			s := r.story("c", sizedWidget(c.from, "1"))
			s.mustApply()
			uid := r.mustLive(typedID).GetUID()
			if c.losesRecord {
				r.remove("Secret/component.c")
			}
			s.write(sizedWidget(c.to, c.size))
			p := s.mustPlan()
			r.compare("1 to update", p.Preview.Planned.Summary)
			if entry := p.Preview.Planned.Changes[r.place(c.key)]; p.NothingToDo || !strings.HasPrefix(entry, c.entry) {
				t.Errorf("the entry is %q, want %q; the plan is empty: %t", entry, c.entry, p.NothingToDo)
			}
			r.compare(c.size == "2", strings.Contains(s.plannedDetails(), ".spec.size: 1 -> 2"))
			r.compare("", text(p.Checked.Warnings))
			s.unannounced = []string{r.place(c.key)} // The check of the audit log may ascribe the write to the former key.
			s.mustApply()
			r.compare(uid, r.mustLive(typedID).GetUID())
			r.compare(c.size, canonical(r.field(typedID, "spec.size")))
		})
	}
}

func TestAMoveToAnotherNamespaceIsADeletion(t *testing.T) {
	t.Parallel()
	for name, move := range map[string]func(*story){
		"by the manifest":     func(s *story) { s.write(sizedWidget(", namespace: NAMESPACE-new", "1")) },
		"by target_namespace": func(s *story) { s.component.TargetNamespace = s.namespace + "-new" },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.serveSizedWidgets("Namespaced")
			r.create("{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-new}}")
			s := r.story("c", sizedWidget("", "1"))
			s.mustApply()
			move(s)
			shown, _ := s.mustPlan().Preview.Overview()
			if !strings.Contains(shown, "1 to create, 1 to delete") || !strings.Contains(shown, "Deleted: Widget own") {
				t.Errorf("the overview is:\n%s", shown)
			}
			s.unannounced = []string{r.place(typedID)} // The audit log has two objects for this key.
			s.mustApply()
			r.mustLive("Widget.GROUP/NAMESPACE-new/own")
			r.compare(true, r.live(typedID) == nil)
		})
	}
}

func TestACreateNamesWhatItPrunes(t *testing.T) {
	t.Parallel()
	const (
		kept   = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: kept, annotations: {terraform-provider-component/delete-policy: orphan}}}"
		pruned = "\n---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: pruned}}"
	)
	for title, begin := range map[string]func(*story){
		"will be taken over": func(s *story) { s.mustApply() },
		"will be resumed": func(s *story) {
			s.write(sizedWidget("", "1") + kept + pruned + neverReady)
			ctx, kill := context.WithCancel(s.Context())
			defer kill()
			approved := s.mustPlan().Preview.Planned.Objects
			s.wire.ended = kill
			s.wire.refuseAfter(writesTo("deployments/d"))
			if _, err := s.execute(ctx, approved); err == nil {
				s.Fatal("the create was not killed")
			}
			s.wire.refuseAfter(nil)
		},
	} {
		t.Run(title, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.serveSizedWidgets("Namespaced")
			begin(r.story("c", sizedWidget("", "1")+kept+pruned))
			r.mustLive("ConfigMap/pruned")
			s := r.story("c", sizedWidget(", namespace: NAMESPACE", "2"))
			s.component.Defaults.Adoption = component.AdoptAlways
			said := text(s.mustPlan().Checked.Warnings[:1])
			for part, want := range map[string]bool{title: true, "/pruned\n": true, "/kept": false, "Widget": false, "nothing is destroyed": false} {
				if strings.Contains(said, part) != want {
					t.Errorf("want %q: %t, but the plan says:\n%s", part, want, said)
				}
			}
			s.mustApply()
			r.compare(true, r.live("ConfigMap/pruned") == nil)
			r.mustLive("ConfigMap/kept")
			r.compare(int64(2), r.field(typedID, "spec.size"))
		})
	}
}
