package acceptance

import (
	"fmt"
	"math/rand/v2"
	"runtime"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// unknownManager is a field manager that the provider does not know.
const unknownManager = "web-console"

// setBy changes one field of a live object as a field manager.
func (s *story) setBy(fieldManager, id string, value any, path ...string) {
	s.Helper()
	s.editBy(fieldManager, id, func(object map[string]any) { s.succeeds(unstructured.SetNestedField(object, value, path...)) })
}

// dropManagers leaves a live object without managedFields.
func (s *story) dropManagers(id string) {
	s.Helper()
	s.setBy(unknownManager, id, []any{map[string]any{}}, "metadata", "managedFields")
}

// trouble lets an unknown tool label an object, if that exists. With unmanaged, the object then loses its managedFields.
func (s *story) trouble(id string, unmanaged bool) {
	s.Helper()
	if !s.exists(id) || s.get(id).GetDeletionTimestamp() != nil {
		return
	}
	s.setBy(unknownManager, id, "yes", "metadata", "labels", "edited")
	if unmanaged {
		s.dropManagers(id)
	}
}

// restoreWithoutManagers deletes an object, and creates it again as a backup tool does that has not saved its managedFields.
func (s *story) restoreWithoutManagers(id string) {
	s.Helper()
	saved := s.get(id)
	s.delete(id)
	saved.SetUID("")
	saved.SetResourceVersion("")
	saved.SetManagedFields(nil)
	resource, _ := s.resource(id)
	_, err := resource.Create(s.ctx, saved, metav1.CreateOptions{FieldManager: "backup-tool"})
	s.succeeds(err)
}

// addVariable gives the first container of a workload a variable, as kubectl set env does.
func (s *story) addVariable(fieldManager, id, name string) {
	s.Helper()
	s.editBy(fieldManager, id, func(object map[string]any) {
		container := firstContainer(s, object)
		variables, _ := container["env"].([]any)
		container["env"] = append(variables, map[string]any{"name": name, "value": "by hand"})
	})
}

// setImageBy gives the first container of a workload another image.
func (s *story) setImageBy(fieldManager, id string) {
	s.Helper()
	s.editBy(fieldManager, id, func(object map[string]any) { firstContainer(s, object)["image"] = "registry.example/hotfix:1" })
}

// throughKiller connects the provider through a killer. Further commands run on the same machine, so that they need
// not wait for the Lease.
func (s *story) throughKiller() *killer {
	s.Helper()
	if runtime.GOOS != "linux" {
		s.Skip("the process of the provider is found in /proc")
	}
	s.onOneMachine()
	k := s.startKiller()
	s.provider(fmt.Sprintf("host = %q", k.url))
	return k
}

// killCreate kills the provider after the n-th write of the first apply, unless that has fewer writes.
func (s *story) killCreate(n int) {
	s.Helper()
	s.Logf("the create is killed after write %d: %t", n, s.killed(s.throughKiller(), n, "apply"))
	s.connectAsSet()
}

// applyApproved saves a plan and applies it, so that the judge can tell its warnings from those of the apply. It
// returns what the plan has said.
func (s *story) applyApproved() string {
	s.Helper()
	said := s.plan("-out=saved.tfplan")
	s.applySaved(0)
	s.expectEmptyPlan()
	return said
}

func drawOneOf[T ~string](random *rand.Rand, choices ...T) T {
	return choices[random.IntN(len(choices))]
}
