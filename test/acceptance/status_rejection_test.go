package acceptance

import "testing"

// The apply may have run elsewhere, so the plugin has to say why it has failed.
func TestAccStatusShowsRejections(t *testing.T) {
	// The API server names the quota in its answer, which so contains the secret value.
	const password, counted = "hidden-4815", "count/roles.rbac.authorization.k8s.io"
	const quota = "ResourceQuota/NAMESPACE/" + password
	s := newStory(t, "rejected")
	s.files(`
-- chart/Chart.yaml --
{apiVersion: v2, name: roles, version: 1.0.0}
-- chart/templates/roles.yaml --
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: first}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: second, annotations: {terraform-provider-component/apply-order: "1"}}
`)
	s.makeNamespace()
	// Each dry run fits into the quota, but two more roles do not.
	limit := func(roles string) {
		s.create(s.manifests(`{apiVersion: v1, kind: ResourceQuota, metadata: {name: ` + password + `, namespace: NAMESPACE},
  spec: {hard: {` + counted + `: "` + roles + `"}}}`)[0])
		s.eventually("the quota counts", func() bool { return s.field(quota, "status", "used", counted) != nil })
	}
	limit("1")
	s.chart(`sensitive_values = yamlencode({ login = "`+password+`" })`, `ready_timeout = "20s"`, `on_not_ready = "rollback"`)
	s.applyFails()

	said := s.plugin(notReady, "status web")
	s.expectSays(said, "✗ Role.rbac.authorization.k8s.io/NAMESPACE/second", "Rejected by the API server:", "exceeded quota")
	inJSON := s.plugin(notReady, "status web -o json")
	s.expectSays(inJSON, `"state": "Rejected"`, `"rejections"`, "exceeded quota")
	s.expectNoLeak("the status and the record", said+inJSON+s.recordText("web"), password)

	s.delete(quota)
	s.apply()
	s.expectOmits(s.plugin(0, "status web"), "Rejected")

	limit("3")
	s.replace("chart/templates/roles.yaml", "first", "third")
	s.replace("chart/templates/roles.yaml", "second", "fourth")
	s.applyFails()
	s.expectSays(s.plugin(0, "status web"), "rolled back", "NAMESPACE/fourth", "exceeded quota")
}
