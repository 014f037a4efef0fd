package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/notice"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/moves"
)

func TestARenameWarnsOnlyOfDataThatTheNewPodsMiss(t *testing.T) {
	t.Parallel()
	const (
		unmounted = "may no longer mount their PVCs"
		secrets   = "will get other names"
		advice    = `target_name = "shop"`
		login     = `{apiVersion: v1, kind: Secret, metadata: {name: "{{ .Release.Name }}"}, stringData: {user: app}}` + "\n---\n"
	)
	for name, c := range map[string]struct {
		manifests, targetNamespace string
		says, omits                []string
	}{
		"all names stay":                  {dbWith(""), "", nil, []string{unmounted, secrets, advice}},
		"the PVC has the release name":    {setWithClaims(`"{{ .Release.Name }}"`), "", []string{unmounted, advice}, nil},
		"only the Secret has it":          {login + dbWith(""), "", []string{secrets, advice}, []string{unmounted}},
		"no data needs that Secret":       {login, "", nil, []string{unmounted, secrets}},
		"the objects leave the namespace": {dbWith(""), "NAMESPACE-other", []string{unmounted}, []string{advice}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("shop", c.manifests)
			s.mustApply()

			renamed := s.component
			renamed.Name = "store"
			renamed.TargetNamespace = s.place(c.targetNamespace)
			planned, err := s.engine.Plan(t.Context(), renamed, nil, plan.Options{Replaces: &s.prior.Private})
			s.must(err)
			said := text(notice.ReplacedMounts(s.identity(), *s.prior, "shop", planned.Checked.Changes))
			s.wantSays(said, c.says...)
			s.wantOmits(said, c.omits...)
		})
	}
}

// With a new resource address, Terraform plans a create and a destroy.
func TestADestroyPromisesNoTakeoverThatThePlanRefuses(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	former, successor := r.story("a", twoMaps), r.story("b", twoMaps)
	former.mustApply()
	planBoth := func() (promisesTakeover bool, err error) {
		former.engine = r.newEngine(engine.Options{Moves: moves.New()}, nil)
		successor.engine = former.engine
		_, err = successor.plan()
		return strings.Contains(former.deletionWarnings(), "takes it over"), err
	}

	promisesTakeover, err := planBoth()
	r.wantError(err, "Object belongs to another component")
	r.compare(false, promisesTakeover)

	successor.component.Defaults.Adoption = component.AdoptAlways
	promisesTakeover, err = planBoth()
	r.must(err)
	r.compare(true, promisesTakeover)
}
