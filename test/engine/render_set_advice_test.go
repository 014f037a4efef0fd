package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// The provider refuses an annotation itself, and the API server refuses a field of the spec.
func TestAdviceForStringsFromSet(t *testing.T) {
	t.Parallel()
	const template = `
apiVersion: v1
kind: Service
metadata: {name: web, annotations: {{ toJson .Values.annotations }} }
spec: {selector: {{ toJson .Values.selector }}, ports: [{port: 80}]}
`
	s := newRig(t).chartStory("c", template)
	set := func(name, value string, kind component.AssignmentType) {
		s.component.Set = []component.Assignment{{Attribute: component.SetInput, Name: name, Value: value, Type: kind}}
	}
	refusal := func() string {
		_, err := s.plan()
		s.wantError(err, "must be a string")
		return full(err)
	}
	// Messages show escapes as in HCL, where two backslashes stand for one.
	advisedEscape := func(pattern string) string {
		return strings.ReplaceAll(s.advised(refusal(), pattern), `\\`, `\`)
	}

	for key, field := range map[string]string{"annotations": "metadata.annotations", "selector": "spec.selector"} {
		set(key+".example.com/internal", "true", component.AssignAuto)
		name := key + ".example" + advisedEscape(`each dot of a key as (\S+)`) + "com/internal"

		set(name, "true", component.AssignAuto)
		set(name, "true", component.AssignmentType(s.advised(refusal(), `add type = "(\w+)"`)))
		s.mustApply()
		entries, _ := s.field("Service/web", field).(map[string]any)
		s.compare("true", entries["example.com/internal"])
	}

	set("selector.a", "{b,c}", component.AssignString)
	s.wantSays(refusal(), "It is a list")

	set("annotations.a", "{b,c}", component.AssignString)
	escape := advisedEscape(`write (\S+) before each brace and comma`)
	set("annotations.a", escape+"{b"+escape+",c"+escape+"}", component.AssignString)
	s.mustApply()
	s.compare("{b,c}", s.field("Service/web", "metadata.annotations.a"))
}
