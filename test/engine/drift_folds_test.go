package engine_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
)

// longSettings has a text and bytes that plans fold. The API server drops the line break after the bytes.
var longSettings = fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {text: %q}, binaryData: {bytes: %q}}",
	longSetting, base64.StdEncoding.EncodeToString([]byte(longSetting))+"\n")

var longSetting = strings.Repeat("a line of settings\n", 500)

const (
	longSettingsKey = "ConfigMap/NAMESPACE/settings"
	queuesKey       = "CustomResourceDefinition.apiextensions.k8s.io/queues.GROUP"
)

func TestATakeoverShowsTheDriftOfLongValues(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct{ edit, entry string }{
		"no edit": {`{}`, "taken over (1)"},
		"a text":  {`{"data": {"text": "edited"}}`, "updated (1): .data.text"},
		"bytes":   {`{"binaryData": {"bytes": "AAAA"}}`, "updated (1): .binaryData.bytes"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", longSettings)
			s.must(s.upgrade())
			s.editAs("kubectl-edit", "ConfigMap/settings", c.edit)
			s.importIt()
			s.compare(c.entry, s.mustApply().Changes[s.place(longSettingsKey)])
			s.compare(longSetting, s.field("ConfigMap/settings", "data.text"))
			s.compare(base64.StdEncoding.EncodeToString([]byte(longSetting)), s.field("ConfigMap/settings", "binaryData.bytes"))
		})
	}
}

// Helm does not upgrade the folder crds/, but the takeover does. The API server drops "nullable: false".
func TestATakeoverShowsASchemaThatHelmHasNotUpgraded(t *testing.T) {
	t.Parallel()
	const size = "size: {type: number, nullable: false, minimum: 1.0, maximum: 1e+9, default: 2, description: ''}"
	for name, c := range map[string]struct{ properties, entry string }{
		"the same schema": {size, "taken over (1)"},
		"a new field":     {size + ", colour: {type: string}", "updated (1): .spec.versions[v1].schema"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", releasedMaps("app"))
			for _, properties := range []string{size, c.properties} {
				s.chart()["crds/queue.yaml"] = s.queueDefinition("Namespaced", properties)
				s.must(s.upgrade())
			}
			s.importIt()
			key := s.place(queuesKey)
			s.compare(c.entry, s.mustApply().Changes[key])
			s.compare(c.properties != size, strings.Contains(canonical(s.field(key, "spec.versions")), "colour"))
		})
	}
}

func TestATakeoverKeepsANewerSchema(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app"))
	s.chart()["crds/queue.yaml"] = s.queueDefinition("Namespaced", "size: {type: number}")
	s.must(s.upgrade())
	key := s.place(queuesKey)
	newer := s.parse(s.queueDefinition("Namespaced", "size: {type: number}, colour: {type: string}"))[0]
	s.editAs("kubectl-edit", key, canonical(newer.Object))
	s.importIt()
	s.wantSays(s.planWarnings(), "newer", key)
	s.mustApply()
	s.wantSays(canonical(s.field(key, "spec.versions")), "colour")
}

func TestALongTextDriftsWithoutARecord(t *testing.T) {
	t.Parallel()
	s := newRig(t).story("c", longSettings)
	s.mustApply()
	s.remove("Secret/component.c")
	s.editAs("kubectl-edit", "ConfigMap/settings", `{"data": {"text": "edited"}}`)
	s.compare("updated (2): .data.text", s.mustApply().Changes[s.place(longSettingsKey)])
	s.compare(true, longSetting == s.field("ConfigMap/settings", "data.text"))
}
