package engine_test

import (
	"maps"
	"slices"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// asNamespaceAdmin returns an engine of a user who has the role admin in the namespace of the rig, and nothing else.
func (r *rig) asNamespaceAdmin(clusterID string) *engine.Engine {
	r.Helper()
	r.apply("test", `{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: admin},
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: admin},
  subjects: [{kind: User, apiGroup: rbac.authorization.k8s.io, name: NAMESPACE}]}`)
	e := r.newEngine(engine.Options{}, func(config *rest.Config) { config.Impersonate.UserName = r.namespace })
	if clusterID != "" {
		e.Access().Cluster.UseID(clusterID)
	}
	r.eventually("the role is in force", func() bool {
		_, err := record.OpenStore(e.Access(), r.namespace, "c").Load(r.Context())
		return err == nil
	})
	return e
}

func TestANamespaceIsEnough(t *testing.T) {
	t.Parallel()
	const claim = `---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: backups},
  spec: {storageClassName: late, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`
	r := newRig(t)
	s := r.story("c", twoMaps+claim)
	s.engine = r.asNamespaceAdmin("")
	_, err := s.plan()
	r.wantError(err, "The provider needs cluster_id", `Add this line to the provider "component" block:`+"\n"+`  cluster_id = "my-cluster"`)

	s.engine = r.asNamespaceAdmin("blue")
	_, err = s.engine.Import(t.Context(), s.identity())
	r.wantError(err, "There is nothing to import", "no permission to search all kinds in all namespaces")
	s.mustApply()
	s.write(onlyOne(twoMaps) + "\n" + claim)
	s.mustApply()

	_, err = r.asNamespaceAdmin("").Refresh(t.Context(), s.identity(), *s.prior)
	r.wantError(err, `cluster_id = "blue"`)
	s.engine = r.asNamespaceAdmin(r.advised(full(err), `cluster_id = "(.*)"`))
	s.wantNothingToDo()

	r.remove("Secret/component.c")
	imported, err := s.engine.Import(t.Context(), s.identity())
	if err != nil {
		t.Fatal(err)
	}
	r.compare([]string{r.place("ConfigMap/NAMESPACE/one"), r.place("PersistentVolumeClaim/NAMESPACE/backups")},
		slices.Sorted(maps.Keys(imported.Items())))
	s.mustDestroy()
	if r.live("ConfigMap/one") != nil {
		t.Error("the destroy has left the ConfigMap")
	}
}

func TestDependenciesOutOfSight(t *testing.T) {
	t.Parallel()
	r, elsewhere := newRig(t), newRig(t)
	base := elsewhere.story("base", configMap("base"))
	base.mustApply()
	near := r.story("near", configMap("near"))
	near.component.Dependencies = []component.Identity{base.identity()}
	near.mustApply()

	s := r.story("c", configMap("c"))
	s.engine, s.component.Dependencies = r.inNamespaceOnly(), []component.Identity{base.identity()}
	s.wantWarnings("The dependencies of component NAMESPACE/c could not be checked")
	_, err := s.apply()
	r.wantError(err, "Missing permission", "records of the dependencies")

	// The search for a cycle ends where the permissions do.
	s.component.Dependencies = []component.Identity{near.identity()}
	s.mustApply()
}
