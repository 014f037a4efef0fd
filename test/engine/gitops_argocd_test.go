package engine_test

import (
	"fmt"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
)

const argoTracking = "argocd.argoproj.io/tracking-id"

// syncAsArgoCD deploys a role as Argo CD 3.4 does. One field manager creates it, and another one applies it client-side.
func (r *rig) syncAsArgoCD(application, manifest string) {
	r.Helper()
	obj := r.parse(manifest)[0]
	obj.SetAnnotations(map[string]string{
		argoTracking: fmt.Sprintf("%s:%s/%s:%s/%s", application, obj.GroupVersionKind().Group, obj.GetKind(), r.namespace, obj.GetName()),
	})
	_, err := r.client(obj).Create(r.Context(), obj, metav1.CreateOptions{FieldManager: "argocd-application-controller"})
	r.must(err)
	applied := fmt.Appendf(nil, `{"metadata": {"annotations": {"kubectl.kubernetes.io/last-applied-configuration": %q}}}`, canonical(obj.Object))
	_, err = r.client(obj).Patch(r.Context(), obj.GetName(), types.MergePatchType, applied, metav1.PatchOptions{FieldManager: "argocd-controller"})
	r.must(err)
}

func TestARoleMovesFromArgoCD(t *testing.T) {
	t.Parallel()
	const id = "Role.rbac.authorization.k8s.io/web"
	role := func(labels, resources string) string {
		return "{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: web, labels: {" + labels + "}}, " +
			"rules: [{apiGroups: [''], verbs: [get], resources: [" + resources + "]}]}"
	}
	for name, adopted := range map[string][]string{"by default": nil, "without adopted field managers": {}} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			r := newRigWith(t, engine.Options{Settings: session.Options{AdoptedFieldManagers: adopted}})
			first := role("app: web, tier: front", "pods, secrets")
			r.syncAsArgoCD("shop", first)
			s := r.story("c", first)
			s.wantSays(s.planWarnings(), "deployed by the Argo CD Application shop; fields set by argocd-")
			r.compare(false, strings.Contains(s.planWarnings(), "no owner"))
			s.mustApply()
			r.compare(adopted != nil, r.mustLive(id).GetAnnotations()[argoTracking] != "")

			// Nobody has edited the role, and Argo CD keeps nothing alive that leaves the manifest.
			s.write(role("app: web", "pods"))
			if adopted == nil {
				s.wantNoWarning()
			}
			s.mustApply()
			r.wantFields(map[string]any{id + " metadata.labels.tier": nil})
			r.compare(`[{"apiGroups":[""],"resources":["pods"],"verbs":["get"]}]`, canonical(r.field(id, "rules")))
		})
	}
}
