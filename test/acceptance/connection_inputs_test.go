package acceptance

import "testing"

// The provider has no main cluster, so only the component's own one can supply its inputs and store its record.
func TestAccAComponentReadsItsInputsInItsOwnCluster(t *testing.T) {
	s := newStory(t, "own-inputs")
	s.makeNamespace()
	s.create(s.manifests(`{apiVersion: v1, kind: ConfigMap, metadata: {name: given}, data: {values.yaml: "size: large", REGION: north}}`)[0])
	s.replace("provider.tf", "kubernetes {", "cluster {\n    name = \"eu\"")
	s.file("manifests/app.yaml", `{apiVersion: v1, kind: ConfigMap, metadata: {name: config}, data: {text: "{{ .size }} ${REGION}"}}`)
	s.component(`cluster = "eu"

  values_from {
    kind = "ConfigMap"
    name = "given"
  }

  post_build {
    substitute_from {
      kind = "ConfigMap"
      name = "given"
    }
  }`)

	s.apply()
	s.expectPrinted("large north", oneMapID, "data", "text")
	s.expectExists("Secret/NAMESPACE/component.web")
}
