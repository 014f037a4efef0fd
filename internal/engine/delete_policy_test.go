package engine

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/leave"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// grid prints a decision table.
func grid(corner string, rows, columns []string, cell func(row, column int) string) string {
	var out strings.Builder
	fmt.Fprintf(&out, "%s | %s\n", corner, strings.Join(columns, " | "))
	for i, row := range rows {
		cells := make([]string, len(columns))
		for j := range columns {
			cells[j] = cell(i, j)
		}
		fmt.Fprintf(&out, "%s | %s\n", row, strings.Join(cells, " | "))
	}
	return out.String()
}

// lines drops the indentation of a text written between backquotes.
func lines(text string) string {
	var out strings.Builder
	for line := range strings.Lines(strings.TrimPrefix(text, "\n")) {
		line = strings.TrimSpace(line)
		if line != "" {
			out.WriteString(line + "\n")
		}
	}
	return out.String()
}

func TestDeletePolicyMeetsRemoval(t *testing.T) {
	policies := []component.DeletePolicy{
		component.DeleteDelete, component.DeleteOrphan, component.DeleteOrphanOnApply, component.DeleteOrphanOnDelete,
	}
	got := grid("delete policy", []string{"delete", "orphan", "orphan-on-apply", "orphan-on-delete"},
		[]string{"pruned by an apply", "deleted with the component"},
		func(row, column int) string {
			item := record.Item{ID: object.ID{Kind: "ConfigMap", Namespace: "n", Name: "x"}, Traits: record.Traits{DeletePolicy: policies[row]}}
			return fate(leave.ByPolicy(item, column == 1))
		})
	want := lines(`
		delete policy | pruned by an apply | deleted with the component
		delete | deleted | deleted
		orphan | orphaned | orphaned
		orphan-on-apply | orphaned | deleted
		orphan-on-delete | deleted | orphaned
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func fate(removal *leave.Fate) string {
	if removal.Stays() {
		return "orphaned"
	}
	return "deleted"
}

func TestAdoptedObjectsThatHoldOthersAreOrphaned(t *testing.T) {
	kinds := []object.ID{
		{Kind: "Namespace"}, {Group: "apiextensions.k8s.io", Kind: "CustomResourceDefinition"}, {Kind: "PersistentVolume"},
		{Kind: "PersistentVolumeClaim"}, {Group: "apps", Kind: "Deployment"}, {Kind: "Secret"},
	}
	var rows []string
	for _, kind := range kinds {
		rows = append(rows, kind.Kind)
	}
	got := grid("kind", rows, []string{"created", "adopted", "adopted, delete by its own annotation", "adopted, orphan by its own annotation"},
		func(row, column int) string {
			item := record.Item{
				ID: kinds[row], Traits: record.Traits{DeletePolicy: component.DeleteDelete, Adopted: column > 0, DeleteExplicit: column > 1},
			}
			if column == 3 {
				item.DeletePolicy = component.DeleteOrphan
			}
			return fate(leave.ByPolicy(item, true))
		})
	want := lines(`
		kind | created | adopted | adopted, delete by its own annotation | adopted, orphan by its own annotation
		Namespace | deleted | orphaned | deleted | orphaned
		CustomResourceDefinition | deleted | orphaned | deleted | orphaned
		PersistentVolume | deleted | orphaned | deleted | orphaned
		PersistentVolumeClaim | deleted | orphaned | deleted | orphaned
		Deployment | deleted | deleted | deleted | orphaned
		Secret | deleted | deleted | deleted | orphaned
	`)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

// TestVerdictOnADelete checks the rules (a) to (e) of the package comment.
func TestVerdictOnADelete(t *testing.T) {
	self := component.Identity{Namespace: "n", Name: "c"}
	other := component.Identity{Namespace: "n", Name: "other"}
	some := map[string]string{"ConfigMap/n/x": "{}"}
	rec := func(instance string, phase record.Phase) *record.Record {
		return &record.Record{Instance: instance, Phase: phase}
	}
	for name, c := range map[string]struct {
		instance string
		planned  *component.Identity
		status   string
		objects  map[string]string
		record   *record.Record
		want     Verdict
	}{
		"(a) an own instance that is not the record's deletes nothing": {
			instance: "mine", record: rec("theirs", record.Ready), want: LeaveToOther,
		},
		"(a) also when the other one is not ready": {
			instance: "mine", record: rec("theirs", record.Error), want: LeaveToOther,
		},
		"(b) an own instance that is the record's deletes": {
			instance: "mine", record: rec("mine", record.Ready), status: component.StatusReady, want: Proceed,
		},
		"(b) also when the component never became ready": {
			instance: "mine", record: rec("mine", record.Error), status: "Error", want: Proceed,
		},
		"(b) an own instance whose record is gone deletes": {
			instance: "mine", objects: some, want: Proceed,
		},
		"(c) no instance, this very component planned, record not ready: the create resumes": {
			planned: &self, record: rec("mine", record.Error), status: component.StatusReady, want: LeaveToCreate,
		},
		"(c) no instance, this very component planned, interrupted while it was applied: the create resumes": {
			planned: &self, record: rec("mine", record.Processing), want: LeaveToCreate,
		},
		"(c) no instance, this very component planned, no record and status not ready: the create resumes": {
			planned: &self, status: "Error", want: LeaveToCreate,
		},
		"(d) no instance, this very component planned, but it is ready: it is deleted": {
			planned: &self, record: rec("mine", record.Ready), status: component.StatusReady, want: Proceed,
		},
		"(d) no instance, this very component planned, no record, but it was ready: it is deleted": {
			planned: &self, status: component.StatusReady, objects: some, want: Proceed,
		},
		"(d) no instance, another component planned in its place: it is deleted": {
			planned: &other, record: rec("mine", record.Error), want: Proceed,
		},
		"(d) no instance, the same name planned in another cluster: it is deleted": {
			planned: &component.Identity{Cluster: "eu", Namespace: "n", Name: "c"}, record: rec("mine", record.Error), want: Proceed,
		},
		"(e) neither instance nor plan: an error": {
			record: rec("mine", record.Ready), status: component.StatusReady, objects: some, want: Unexplained,
		},
		"(e) neither instance nor plan, no record, but state has objects: an error": {
			objects: some, want: Unexplained,
		},
		"nothing at all is deleted at once": {want: Proceed},
	} {
		t.Run(name, func(t *testing.T) {
			d := Deletion{Identity: self, Planned: c.planned}
			d.Prior = record.Prior{State: record.State{Objects: c.objects, Status: c.status}, Private: record.Private{Instance: c.instance}}
			if diff := cmp.Diff(c.want, verdictOn(d, c.record)); diff != "" {
				t.Error(diff)
			}
		})
	}
}

// A create does not continue a component that was ready once, so the deletion must not leave it.
func TestATaintedComponentIsDeletedAfterAFailedUpdate(t *testing.T) {
	id := component.Identity{Namespace: "shop", Name: "db"}
	if got := verdictOn(Deletion{Identity: id, Planned: &id}, &record.Record{Installed: true, Phase: record.Error}); got != Proceed {
		t.Errorf("the verdict is %q, want %q", got, Proceed)
	}
}
