package engine_test

import "testing"

func TestAPullSecretWithoutANameRestartsNoPod(t *testing.T) {
	t.Parallel()
	ofTeam := func(team string) string {
		return `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {team: ` + team + `}}, spec: {
  selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
    spec: {imagePullSecrets: [{name: null}, {name: registry}], containers: [{name: c, image: app}]}}}}`
	}
	s := newRig(t).story("c", ofTeam("red"))
	s.mustApply()
	before := s.field("Deployment.apps/web", "spec.template")

	s.write(ofTeam("blue"))
	s.compare(false, announcesRestart(s.mustPlan(), s.place("Deployment.apps/NAMESPACE/web")))
	s.mustApply()
	s.compare(before, s.field("Deployment.apps/web", "spec.template"))
	s.wantFields(map[string]any{
		"Deployment.apps/web spec.template.spec.imagePullSecrets": []any{map[string]any{}, map[string]any{"name": "registry"}},
	})
}
