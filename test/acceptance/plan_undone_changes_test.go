package acceptance

import "testing"

func TestAccAdmissionUndoesAWholeChange(t *testing.T) {
	s := newStory(t, "undone")
	const id = "ConfigMap/NAMESPACE/settings"
	s.inject()
	s.file("manifests/app.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, annotations: {injected: 'yes'}}, data: {team: platform}}\n")
	s.component()
	s.apply()
	s.unannounced = []string{s.place(id)} // The API server would store the same object.

	s.replace("manifests/app.yaml", "team: platform", "team: mine")
	s.expectSays(warnings(s.plan()), "will differ from its manifest", `.data.team: "mine" -> "platform"`)
	s.apply()
	s.expectPrinted("platform", id, "data", "team")

	s.replace("manifests/app.yaml", ", annotations: {injected: 'yes'}", "")
	s.expectSays(warnings(s.plan()), "will keep values that are not in its manifest", `.injected: "yes" -> (removed)`)
	s.apply()
	s.expectPrinted("yes", id, "metadata", "annotations", "injected")
}
