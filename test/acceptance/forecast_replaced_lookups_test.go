package acceptance

import "testing"

// These stories check what "Replacement and data" says about a configuration that reads objects.

const (
	paintedSettings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: paint}, data: {colour: '{{ .Values.colour }}'}}"

	loopOverObjects = `resource "terraform_data" "each" { for_each = toset(keys(nonsensitive(component.web.objects))) }`

	dependentResource   = `resource "terraform_data" "dependent" { triggers_replace = component.web.objects["ConfigMap/NAMESPACE/paint"] }`
	dependentIsReplaced = "terraform_data.dependent must be replaced"

	forbiddenRed = `values = { colour = "red" }
  lifecycle {
    postcondition {
      condition     = jsondecode(self.objects["ConfigMap/NAMESPACE/paint"]).data.colour != "red"
      error_message = "Red is forbidden."
    }
  }`
)

// blueChartWithDependent applies a chart, and a resource that is replaced if its object changes.
func blueChartWithDependent(t *testing.T, template string) *story {
	s := newStory(t, "dependent")
	s.files(minimalChart)
	s.file("chart/templates/all.yaml", template)
	s.chart(`values = { colour = "blue" }`)
	s.file("dependent.tf", dependentResource)
	s.apply()
	return s
}

func TestAccObjectsOfAReplacedChartWithALookupAreUnknown(t *testing.T) {
	s := blueChartWithDependent(t, `{{ $_ := lookup "v1" "ConfigMap" .Release.Namespace "paint" }}`+paintedSettings)
	s.expectSays(s.plan("-replace=component.web"), dependentIsReplaced)

	s.file("each.tf", loopOverObjects)
	s.expectSays(s.refused("-replace=component.web"), "Invalid for_each argument")
	s.removeFile("each.tf")

	s.chart(forbiddenRed)
	s.expectSays(s.applyFails("-replace=component.web"), "Red is forbidden.")
	if colour := s.field("ConfigMap/NAMESPACE/paint", "data", "colour"); colour != "red" {
		s.Errorf("the colour is %v, so the condition has failed before the apply", colour)
	}
}

func TestAccObjectsOfAReplacedChartWithoutALookupAreKnown(t *testing.T) {
	s := blueChartWithDependent(t, paintedSettings)
	s.file("each.tf", loopOverObjects)
	s.expectOmits(s.plan("-replace=component.web"), dependentIsReplaced)

	s.chart(forbiddenRed)
	s.expectSays(s.refused("-replace=component.web"), "Red is forbidden.")
}
