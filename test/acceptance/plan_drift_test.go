package acceptance

import "testing"

// Terraform plans an update only if an attribute differs. Some kinds of drift leave "objects" as it is.
func TestAccEachDriftPlansAnUpdate(t *testing.T) {
	const (
		token  = "Secret/NAMESPACE/token"
		banned = "ConfigMap/NAMESPACE/banned"
		record = "Secret/NAMESPACE/component.web"
	)
	s := newStory(t, "eachdrift")
	s.files(oneMap)
	s.file("manifests/token.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: token}, stringData: {key: first-S3cret}}")
	s.file("manifests/banned.yaml",
		"{apiVersion: v1, kind: ConfigMap, metadata: {name: banned, annotations: {terraform-provider-component/reconcile-policy: absent}}}")
	s.component()
	s.terraform(0, approved...)

	s.set(token, base64Of("other-S3cret"), "data", "key")
	s.expectSays(s.applyApproved(), token+": changed outside Terraform")
	if key := s.field(token, "data", "key"); key != base64Of("first-S3cret") {
		t.Errorf("the Secret still has %v", key)
	}

	s.delete(oneMapID)
	s.expectDetails(s.applyApproved(), oneMapID+": deleted outside Terraform; to add")
	s.expectExists(oneMapID)

	s.create(s.manifests("{apiVersion: v1, kind: ConfigMap, metadata: {name: banned}}")[0])
	s.expectDetails(s.applyApproved(), banned+": to delete")
	s.expectGone(banned)

	// No object changes, and the second plan has the same entries as the first.
	for range 2 {
		s.delete(record)
		s.expectSays(s.applyApproved(), "component.web will be updated in-place")
		s.expectExists(record)
	}
}
