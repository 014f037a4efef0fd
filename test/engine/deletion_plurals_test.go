package engine_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// irregularKind is a kind whose plural is not what apimachinery guesses.
type irregularKind struct{ kind, plural string }

var irregularKinds = []irregularKind{
	{"Gateway", "gateways"},
	{"Elasticsearch", "elasticsearches"},
	{"Redis", "redis"},
}

const widgetCRDID = "CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP"

func (k irregularKind) crdID() string {
	return "CustomResourceDefinition.apiextensions.k8s.io/" + k.plural + ".GROUP"
}

func (k irregularKind) instanceID() string { return k.kind + ".GROUP/NAMESPACE/main" }

func (k irregularKind) crd() string {
	return strings.ReplaceAll(schemalessType(k.kind, "GROUP"), strings.ToLower(k.kind)+"s", k.plural) + "\n---\n"
}

func (k irregularKind) instance(annotations string) string {
	const manifest = "{apiVersion: GROUP/v1, kind: %s, metadata: {name: main, annotations: {%s}}}\n---\n"
	return fmt.Sprintf(manifest, k.kind, annotations)
}

// unguardedStory begins a story with skip_safeguards, in which only the component's own objects protect a CRD.
func (k irregularKind) unguardedStory(t *testing.T, manifests string) *story {
	t.Helper()
	r := newRig(t)
	r.leaves(r.named(k.crdID()))

	s := r.story("c", manifests)
	s.component.SkipSafeguards = true
	return s
}

// wantIntact fails if the CRD or its instance is gone, or is being deleted.
func (k irregularKind) wantIntact(s *story) {
	s.Helper()
	for _, id := range []string{k.crdID(), k.instanceID()} {
		if s.mustLive(id).GetDeletionTimestamp() != nil {
			s.Errorf("%s is being deleted", id)
		}
	}
}

func TestAnOrphanKeepsItsCRDWhateverItsPlural(t *testing.T) {
	t.Parallel()
	otherCRD := deletable(schemalessType("Widget", "GROUP")) + "\n---\n"
	for _, k := range irregularKinds {
		t.Run(k.kind+" in a destroy and a prune", func(t *testing.T) {
			t.Parallel()
			s := k.unguardedStory(t, deletable(k.crd())+otherCRD+k.instance(keptByPolicy)+configMap("x"))
			s.mustApply()

			s.wantError(s.destroy(), "cannot be deleted yet", k.crdID(), k.instanceID())

			s.write(configMap("x"))
			_, err := s.apply()
			s.wantError(err, "cannot be removed yet", k.crdID(), k.instanceID())

			s.write(k.crd() + configMap("x"))
			s.mustApply()
			if s.live(widgetCRDID) != nil {
				t.Error("the other CRD of the group is not pruned")
			}
			k.wantIntact(s)
		})
	}
}

func TestARollbackKeepsACRDWhateverItsPlural(t *testing.T) {
	t.Parallel()
	const order = "annotations: {terraform-provider-component/apply-order: '%d'}"
	rest := schemalessType("Widget", "GROUP") + "\n---\n" + configMap("x") + "\n---\n" +
		configMap(fmt.Sprintf("next, "+order, 1)) + "\n---\n" +
		configMap(fmt.Sprintf("last, namespace: NAMESPACE-absent, "+order, 2))

	type variant struct {
		irregularKind
		orphan bool
	}
	variants := map[string]variant{"Gateway with the policy orphan": {irregularKinds[0], true}}
	for _, k := range irregularKinds {
		variants[k.kind+" with a PVC"] = variant{k, false}
	}

	for name, k := range variants {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := k.unguardedStory(t, configMap("x"))
			s.component.OnNotReady = component.NotReadyRollsBack
			s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
			s.mustApply()

			if k.orphan {
				s.write(k.crd() + k.instance(keptByPolicy) + rest)
			} else {
				s.write(k.crd() + k.instance("") + rest)
				s.wire.onceBefore(writesTo("configmaps/next"), func() { s.giveClaim(k.instanceID(), "data") })
			}
			_, err := s.execute(t.Context(), nil)

			s.wantError(err, "was rolled back", k.instanceID()+" stays", k.crdID()+" stays")
			k.wantIntact(s)
			if s.live(widgetCRDID) != nil {
				t.Error("the other CRD of the group is not deleted")
			}
		})
	}
}

func TestAnOrphanKeepsACRDWhoseKindIsNotRecorded(t *testing.T) {
	t.Parallel()
	k := irregularKinds[0]
	manifests := k.crd() + k.instance(keptByPolicy) + configMap("x")

	t.Run("its spec is ignored", func(t *testing.T) {
		t.Parallel()
		s := k.unguardedStory(t, manifests)
		s.component.IgnoreFields = component.FieldPaths{s.place(k.crdID()): {"/spec"}}
		s.mustApply()

		s.wantError(s.destroy(), "cannot be deleted yet", k.crdID(), k.instanceID())
		k.wantIntact(s)
	})

	t.Run("the apply was killed", func(t *testing.T) {
		t.Parallel()
		s := k.unguardedStory(t, configMap("x"))
		s.mustApply()

		s.write(manifests)
		if !(succession{story: s}).killedAfter(writesTo("gateways/main")) {
			t.Fatal("the apply has finished")
		}

		s.wantError(s.destroy(), "cannot be deleted yet", k.crdID(), k.instanceID())
		k.wantIntact(s)
	})
}

func TestAnOrphanKeepsItsCRDFromBeingRecreated(t *testing.T) {
	t.Parallel()
	k := irregularKinds[0]
	recreated := strings.Replace(k.crd(), ".GROUP}", ".GROUP, annotations: {terraform-provider-component/update-policy: recreate}}", 1)

	for name, instance := range map[string]string{"while it leaves": "", "while it is rendered": k.instance(keptByPolicy)} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := k.unguardedStory(t, deletable(k.crd())+k.instance(keptByPolicy))
			s.mustApply()

			s.write(recreated + instance)
			_, err := s.apply()
			s.wantError(err, "cannot be removed yet", k.crdID(), k.instanceID(), "remove the update policy recreate")
			s.wantOmits(full(err), "delete-policy")
			k.wantIntact(s)

			s.write(k.crd() + instance)
			s.mustApply()
			k.wantIntact(s)
		})
	}

	t.Run("but no other instance does", func(t *testing.T) {
		t.Parallel()
		s := k.unguardedStory(t, deletable(k.crd()))
		s.mustApply()
		s.create(k.instance(""))

		s.write(recreated)
		s.mustApply()
		s.compare(true, s.live(k.instanceID()) == nil)
	})
}

func TestARollbackDoesNotRecreateACRDInUse(t *testing.T) {
	t.Parallel()
	k := irregularKinds[0]
	recreated := strings.Replace(k.crd(), ".GROUP}", ".GROUP, annotations: {terraform-provider-component/update-policy: recreate}}", 1)

	for name, c := range map[string]struct {
		skip    bool
		refusal string
	}{
		"by default":           {false, "still in use"},
		"with skip_safeguards": {true, "which the plan did not announce"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := k.unguardedStory(t, deletable(k.crd()))
			s.component.OnNotReady = component.NotReadyRollsBack
			s.component.MissingNamespaces = component.DoNotCreateMissingNamespaces
			s.component.SkipSafeguards = c.skip
			s.mustApply()

			s.write(recreated + configMap("last, namespace: NAMESPACE-absent, annotations: {terraform-provider-component/apply-order: '1'}"))
			s.wire.onceBefore(writesTo("configmaps/last"), func() { s.create(k.instance("")) })
			_, err := s.execute(t.Context(), nil)

			s.wantError(err, "partly rolled back", k.crdID(), c.refusal)
			k.wantIntact(s)
		})
	}
}
