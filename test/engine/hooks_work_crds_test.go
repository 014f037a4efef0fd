package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

const (
	ownerKey        = object.AnnotationPrefix + "/owner-id"
	deletePolicyKey = object.AnnotationPrefix + "/delete-policy"
)

// withCRDHook returns a chart whose pre-upgrade hook works on its CRD, with the account of an operator.
func withCRDHook(t *testing.T, work func(*errandStory, hookAccount) error) *errandStory {
	s := newErrandStory(t, errandCRD)
	s.addHook(s.target.hook("pre-upgrade", `"*"`), func(as hookAccount) error { return work(s, as) })
	s.unannounced = []string{s.place(s.target.id)}
	return s
}

// replaceCRD sends the chart's file, with a short name that the manifest lacks.
func replaceCRD(s *errandStory, as hookAccount) error {
	return as.replaceWithFile(s.target.id, strings.Replace(s.target.manifest(1), "plural:", "shortNames: [drv], plural:", 1))
}

// The GPU Operator's chart does that before each upgrade.
func TestACRDThatAHookReplacesStaysOurs(t *testing.T) {
	s := withCRDHook(t, replaceCRD)
	s.deploy(1)
	before := s.mustLive(s.target.id)
	s.compare("orphan", before.GetAnnotations()[deletePolicyKey])

	for version := 2; version <= 3; version++ {
		s.compare("", s.deploy(version))
		after := s.mustLive(s.target.id)
		s.compare(before.GetLabels(), after.GetLabels())
		s.compare(before.GetAnnotations(), after.GetAnnotations())
		s.compare([]any{"drv"}, s.field(s.target.id, "spec.names.shortNames"))
	}

	s.mustDestroy()
	s.compare([]string(nil), s.ourMarks(s.mustLive(s.target.id)))
}

func TestACRDThatAHookReplacesKeepsTheProtectionOfItsUser(t *testing.T) {
	s := withCRDHook(t, replaceCRD)
	inTemplates := errandChart{target: s.target}
	s.component.Source = inTemplates.files(s.rig, 1, s.hooks)
	s.mustApply()
	s.edit(s.target.id, `{"metadata": {"annotations": {"`+deletePolicyKey+`": "orphan"}}}`)

	s.component.Source = inTemplates.files(s.rig, 2, s.hooks)
	s.mustApply()
	s.mustDestroy()
	s.compare(false, object.IsGoneOrTerminating(s.live(s.target.id)))
}

func TestACRDThatLeavesDuringAHookIsNotLabelledAgain(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		meanwhile func(*errandStory)
		wantOwner string
	}{
		"a user releases it": {
			meanwhile: func(s *errandStory) { s.edit(s.target.id, `{"metadata": {"labels": {"`+ownerKey+`": null}}}`) },
		},
		"another component adopts it": {
			meanwhile: func(s *errandStory) {
				s.edit(s.target.id, `{"metadata": {"labels": {"`+ownerKey+`": "other"}, "annotations": {"`+ownerKey+`": "other"}}}`)
			},
			wantOwner: "other",
		},
		"another CRD takes its name": {
			meanwhile: func(s *errandStory) {
				s.remove(s.target.id)
				s.eventually("the CRD is gone", func() bool { return s.live(s.target.id) == nil })
				s.rig.apply("kubectl", s.target.manifest(1))
			},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := withCRDHook(t, func(s *errandStory, _ hookAccount) error {
				c.meanwhile(s)
				return nil
			})
			s.deploy(1)
			s.use(2)
			_, err := s.apply()
			s.must(err)
			s.compare(c.wantOwner, s.mustLive(s.target.id).GetLabels()[ownerKey])
		})
	}
}

func TestTheCRDOfAnotherComponentDoesNotBecomeOursThroughAHook(t *testing.T) {
	s := withCRDHook(t, replaceCRD)
	s.rig.story("owner", s.target.manifest(1)).mustApply()
	s.deploy(1)

	s.spare(reported, s.target.id)
	s.use(2)
	_, err := s.apply()
	s.must(err)
	s.compare([]string(nil), s.ourMarks(s.mustLive(s.target.id)))
}

// kube-prometheus-stack has a hook that applies the files of crds/ again.
func TestWhoSharesAValueIsNamedOnlyIfItWillPutItBack(t *testing.T) {
	s := newErrandStory(t, errandCRD)
	s.addHook(s.target.hook("post-install", "get, patch"), func(as hookAccount) error {
		return as.apply(s.parse(s.target.manifest(1))[0])
	})
	s.withinReapplyInterval()
	s.compare("", s.deploy(1))

	s.component.Source = errandChart{target: s.target, isInCRDs: true, changesTarget: true}.files(s.rig, 2, s.hooks)
	s.wantOmits(s.planWarnings(), "modified outside Terraform")

	s.rig.apply("kustomize-controller", s.target.manifest(1))
	s.wantSays(s.planWarnings(), "modified outside Terraform", "set by kustomize-controller:", "edition")

	s.rig.apply("kubectl", s.target.manifest(7))
	s.wantSays(s.planWarnings(), "modified outside Terraform", "set by kubectl:", "edition")
}
