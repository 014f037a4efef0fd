package engine_test

import (
	"strings"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/engine"
)

func TestLostAccessDoesNotAskForAClusterID(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", settings)
	s.mustApply()
	b := r.blueprint(map[string]string{"all.yaml": settings})
	stored := r.mustStore(r.engine, b, nil)

	stranger := r.asStranger()
	_, ofComponent := stranger.Refresh(t.Context(), s.identity(), *s.prior)
	_, ofBlueprint := stranger.ReadBlueprint(t.Context(), b.Identity, stored.Private)
	for _, err := range []error{ofComponent, ofBlueprint} {
		r.wantError(err, "Missing permission", `cannot get resource "secrets"`)
		r.compare(false, strings.Contains(full(err), "cluster_id"))
	}

	created := r.story("new", settings)
	created.engine = stranger
	created.wantRefused("The provider needs cluster_id")
}

// asStranger returns an engine of a user without any role.
func (r *rig) asStranger() *engine.Engine {
	return r.newEngine(engine.Options{}, func(config *rest.Config) { config.Impersonate.UserName = "stranger-" + r.namespace })
}
