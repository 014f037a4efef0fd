package engine_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func (s *story) skipSafeguardsAsAdvised(err error) {
	s.Helper()
	s.component.SkipSafeguards = s.advised(full(err), `skip_safeguards = (\w+)`) == "true"
}

func TestAdviceForASafeguardWithoutPermission(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", gadgetType)
	s.mustApply()
	t.Cleanup(s.failLists("gadgets", http.StatusForbidden, `gadgets is forbidden: User "deployer" cannot list resource "gadgets"`))
	err := s.destroy()
	s.wantError(err, "Missing permission")
	s.skipSafeguardsAsAdvised(err)
	s.mustApply()
	s.mustDestroy()
	s.compare(true, s.live("CustomResourceDefinition.apiextensions.k8s.io/gadgets.GROUP") == nil)
}

func TestAdviceKeepsAnOperatorForItsInstances(t *testing.T) {
	t.Parallel()
	kept := strings.Replace(gadgetType, "gadgets.GROUP}", "gadgets.GROUP, annotations: {"+keptByPolicy+"}}", 1)
	s := newRig(t).story("c", kept+gadgetOperator)
	s.mustApply()
	s.leaves(s.parse(kept)[0])
	s.create(gadgetWith("name: theirs"))
	s.component.AdditionalManagedTypes = []string{s.advised(s.deletionWarnings(), `additional_managed_types = \["(.*)"\]`)}
	s.mustApply()
	s.wantError(s.destroy(), "NAMESPACE/theirs", "Nothing was deleted")
	s.mustLive("Deployment.apps/operator")
}

// ordersWith is like [orders], for an annotation with its prefix.
func ordersWith(annotation, spec string) string {
	return strings.Replace(orders("", spec), "{}", "{"+annotation+"}", 1)
}

func TestAdviceForTheClaimOfACustomResource(t *testing.T) {
	t.Parallel()
	refusal := func(s *story) string {
		s.annotateClaim(ordersClaim, keptByHelm)
		err := s.destroy()
		s.wantError(err, "marked to be kept")
		return full(err)
	}
	for name, test := range map[string]struct {
		follow func(*story)
		lost   int
	}{
		"a destroy keeps it": {lost: 0, follow: func(s *story) {
			s.write(ordersWith(s.advisedAnnotation(refusal(s), "delete-policy"), "engine: a"))
			s.mustApply()
			s.mustDestroy()
		}},
		"a destroy deletes it": {lost: 1, follow: func(s *story) {
			s.annotateAsAdvised(ordersClaim, s.advised(refusal(s), `To delete the data(.*)`))
			s.mustDestroy()
		}},
		"an update keeps it": {lost: 0, follow: func(s *story) {
			s.write(orders("update-policy: recreate", "engine: a, size: 2"))
			s.write(ordersWith(s.advisedAnnotation(s.planWarnings(), "update-policy"), "engine: a, size: 2"))
			s.mustApply()
		}},
		"an immutable field deletes it": {lost: 1, follow: func(s *story) {
			s.write(orders("update-policy: recreate-if-immutable", "engine: b"))
			_, err := s.plan()
			s.wantError(err)
			s.write(ordersWith(s.advisedAnnotation(full(err), "update-policy"), "engine: b"))
			s.mustApply()
		}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := databaseStory(t, "")
			test.follow(s)
			s.compare(test.lost, len(s.lost))
		})
	}
}

func TestAdviceForAClaimThatCannotShrink(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", volumeClaim)
	s.mustApply()
	s.write(strings.Replace(claimWith("labels: {v: two}"), "1Gi", "1Mi", 1))
	_, err := s.plan()
	s.wantError(err, "cannot shrink")
	s.component.IgnoreFields = component.FieldPaths{"*": {s.advised(full(err), `add (\S+) to ignore_fields`)}}
	s.mustApply()
	s.wantFields(map[string]any{
		"PersistentVolumeClaim/data spec.resources.requests.storage": "1Gi", "PersistentVolumeClaim/data metadata.labels.v": "two",
	})
}

func TestAdviceForAnUnwantedObjectOfAnotherComponent(t *testing.T) {
	t.Parallel()
	const absent = "terraform-provider-component/reconcile-policy: absent"
	s := newRig(t).story("c", annotatedMap("a", absent, "v"))
	s.story("other", configMap("a")).mustApply()
	_, err := s.plan()
	s.wantError(err, "must be absent cannot be deleted")
	s.write(annotatedMap("a", absent+", "+s.advisedAnnotation(full(err), "adoption-policy"), "v"))
	s.mustApply()
	s.compare(true, s.live("ConfigMap/a") == nil)
}

func TestAdviceForADefinitionThatDropsAUsedField(t *testing.T) {
	t.Parallel()
	s := newRig(t).evolution()
	s.ships(evolving(withColor, "v1"), settings)
	s.mustApply()
	s.createColored("theirs")

	s.write(evolving(onlySize, "v1"))
	check := s.advised(s.planWarnings(), `add "(\w+)" to skip_checks`)
	s.engine.Access().Options.SkipChecks = component.Checks{component.Check(check)}
	s.wantPlanSays("!stored objects")

	s.ships(evolving(withShape, "v1"), evolvingWidget("v1", "own", "shape: round"))
	_, err := s.plan()
	s.wantError(err, "CRD removes fields or versions that are in use")
	folder := s.chart(map[string]string{"widget.json": s.asJSON(evolving(withShape, "v1"))})
	s.runAdvised(s.advised(full(err), `( kubectl apply [^.]*)`) + " --filename " + folder)
	s.eventually("the API server knows the shape", func() bool { return s.field("Widget.GROUP/theirs", "spec.color") == nil })
	s.mustApply()
	s.compare("applied again (2)", s.prior.Changes[s.place(evolvingID)])
	s.wantFields(map[string]any{"Widget.GROUP/own spec.shape": "round"})
}
