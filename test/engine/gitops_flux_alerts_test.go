package engine_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

// The CRD of Flux's Alerts lists v1beta3 last, after the versions that Flux has not removed yet.
func TestTheGuidesPatchLetsAlertsNameComponents(t *testing.T) {
	t.Parallel()
	guide, err := os.ReadFile("../../examples/monitoring/README.md")
	if err != nil {
		t.Fatal(err)
	}
	for flux, names := range map[string]string{"2.6": "v1beta1 v1beta2 v1beta3", "2.8": "v1beta2 v1beta3", "2.9": "v1beta3"} {
		t.Run(flux, func(t *testing.T) {
			t.Parallel()
			r := newRig(t)
			var versions []string
			for name := range strings.FieldsSeq(names) {
				versions = append(versions, fmt.Sprintf(`{name: %s, served: true, storage: %t, schema: {openAPIV3Schema: {type: object,
  properties: {spec: {type: object, properties: {eventSources: {type: array, items: {type: object,
  properties: {kind: {type: string, enum: [Kustomization]}}}}}}}}}}`, name, name == "v1beta3"))
			}
			patches := r.offeredIn(string(guide), "(?s)```yaml\n(patches:.*?)```")[0]
			s := r.story("flux", "")
			s.component.Source = source.Files{
				"kustomization.yaml": r.place("resources: [crd.yaml]\n" + strings.ReplaceAll(patches, "notification.toolkit.fluxcd.io", "GROUP")),
				"crd.yaml": r.place(`{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: alerts.GROUP},
  spec: {group: GROUP, scope: Namespaced, names: {kind: Alert, plural: alerts}, versions: [` + strings.Join(versions, ", ") + "]}}"),
			}
			s.mustApply()
			r.create("{apiVersion: GROUP/v1beta3, kind: Alert, metadata: {name: a}, spec: {eventSources: [{kind: Component}]}}")
			r.remove("Alert.GROUP/a")
			s.mustDestroy()
		})
	}
}
