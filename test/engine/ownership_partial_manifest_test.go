package engine_test

import "testing"

// partialDeployment sets only the replicas of the Deployment dns.
func partialDeployment(annotation string) string {
	return "{apiVersion: apps/v1, kind: Deployment, metadata: {name: dns, annotations: {" + annotation + "}}, " +
		"spec: {replicas: 1}}"
}

func TestAdviceForAPartialManifest(t *testing.T) {
	t.Parallel()
	for manager, advice := range map[string]func(*story) string{
		"platform": func(s *story) string {
			said := s.planWarnings()
			s.wantSays(said, "will be adopted", "A destroy deletes it, unless its delete policy orphans it")
			return said
		},
		// The adoption would remove the fields of kubectl, such as the selector.
		"kubectl": func(s *story) string {
			_, err := s.plan()
			s.wantError(err, "an adoption never recreates")
			return full(err)
		},
	} {
		t.Run("the object is from "+manager, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			r.apply(manager, deploymentOf("dns", ""))
			s := r.story("c", partialDeployment(""))

			s.write(partialDeployment(s.advisedAnnotation(advice(s), "update-policy")))
			s.wantOmits(s.planWarnings(), "is incomplete")
			s.mustApply()
			r.compare(int64(1), r.field("Deployment.apps/dns", "spec.replicas"))

			s.mustDestroy()
			r.compare(int64(0), r.field("Deployment.apps/dns", "spec.replicas"))
		})
	}
}

func TestAPartialManifestStillAdopts(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	r.apply("platform", deploymentOf("dns", ""))
	s := r.story("c", deploymentOf("dns", ""))
	complete := s.planWarnings()
	s.wantSays(complete, "will be adopted")
	s.wantOmits(complete, "update-policy", "A destroy deletes")

	s.write(partialDeployment(""))
	s.mustApply()
	r.compare(int64(1), r.field("Deployment.apps/dns", "spec.replicas"))

	s.mustDestroy()
	r.compare(true, r.live("Deployment.apps/dns") == nil)
}
