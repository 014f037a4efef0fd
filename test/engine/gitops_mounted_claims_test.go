package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// The stories have their own cluster, because others install this CRD, too.
func TestAMoveNamesAMountedClaimOfTheParent(t *testing.T) {
	t.Parallel()
	const named = "Kustomization NAMESPACE/shop still deploys PersistentVolumeClaim/NAMESPACE/data."
	r := newRigInOwnCluster(t)
	r.create(schemalessType("Kustomization", "kustomize.toolkit.fluxcd.io"))
	web := func(labels string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {app: web, ` + labels + `}}, spec: {replicas: 0,
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: web, image: app}], volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]}}}}`
	}
	commitClaim := func(s *story, name, annotations string) {
		s.rig.apply("kustomize-controller", "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: "+name+", "+kustomizeController.marks+
			", annotations: {"+annotations+"}}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}")
	}
	begin := func(t *testing.T) *story {
		s := newRigIn(t, r.kubeconfigFile(), r.options).chartStory("c", web(""))
		s.create("{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: shop}}")
		commitClaim(s, "data", "")
		commitClaim(s, "unmounted", "")
		s.anotherRun()
		return s
	}

	t.Run("an adoption", func(t *testing.T) {
		s := begin(t)
		s.rig.apply("kubectl", web(""))
		planned := s.mustPlan()
		warnings := func() string { return text(s.engine.FormerTools(s.Context(), s.component, nil, planned)) }
		readsClaim := func(q request) bool { return strings.Contains(q.path, "persistentvolumeclaims") }
		s.wire.clear()
		s.compare("", warnings())
		s.compare(0, len(s.wire.all(readsClaim)))

		s.rig.apply("kustomize-controller", web("kustomize.toolkit.fluxcd.io/name: gone, kustomize.toolkit.fluxcd.io/namespace: NAMESPACE"))
		s.anotherRun()
		planned = s.mustPlan()
		s.wantSays(warnings(), named)
		repair := s.failing(http.StatusForbidden, readsClaim)
		s.compare("", warnings())
		repair()
		commitClaim(s, "data", "kustomize.toolkit.fluxcd.io/prune: Disabled")
		s.compare("", warnings())
	})
	t.Run("a takeover", func(t *testing.T) {
		s := helmRelease{begin(t), testneed.Program(t, "helm3")}
		s.template(web("helm.toolkit.fluxcd.io/name: c, helm.toolkit.fluxcd.io/namespace: NAMESPACE"))
		s.must(s.upgrade())
		s.template(web(""))
		s.importIt()
		s.wantSays(s.formerToolWarnings(), named)
		withUnknownValues := s.engine.FormerTools(s.Context(), s.component, s.prior, nil)
		s.wantSays(text(withUnknownValues), named)
		s.mustApply()
		s.compare("", s.formerToolWarnings())
	})
}
