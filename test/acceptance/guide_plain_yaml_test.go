package acceptance

import "testing"

// "Leave files out" gives the same advice as the error.
func TestAccAStrayFileIsLeftOutAsAdvised(t *testing.T) {
	s := newStory(t, "stray")
	s.files(oneMap + `
-- manifests/alerts.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: alerts}, data: {text: "{{ $labels.job }} is down"}}
-- manifests/values.yaml --
replicas: 2
-- manifests/.github/workflow.yaml --
jobs: {}
`)
	s.component()
	s.expectSays(s.refused(), "values.yaml, document 1, line 1: apiVersion is missing", "list it in .component-ignore")

	s.file("manifests/.component-ignore", "values.yaml\n")
	s.apply()
	s.expectExists(oneMapID)
	s.expectPrinted("{{ $labels.job }} is down", "ConfigMap/NAMESPACE/alerts", "data", "text")
}
