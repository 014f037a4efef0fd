package engine_test

import (
	"strings"
	"testing"
)

func TestChartThatRendersACRDOnlyIfItIsMissing(t *testing.T) {
	t.Parallel()
	definition, _, _ := strings.Cut(crdAndInstance, "---")
	const id = "CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP"
	for _, api := range []string{"GROUP/v1", "GROUP/v1/Widget"} {
		optional := "---\n{{ if not (.Capabilities.APIVersions.Has \"" + api + "\") }}\n" + definition + "{{ end }}"
		t.Run("it installs and keeps "+api, func(t *testing.T) {
			_, app := widgetsAnd(t, valueOf("one")+optional)
			app.mustApply()
			uid := app.mustLive(id).GetUID()
			app.writeTemplate(valueOf("two") + optional)
			app.mustApply()
			app.compare(uid, app.mustLive(id).GetUID())
			app.wantNothingToDo()

			app.writeTemplate(valueOf("{{ " + hasWidgets + " }}"))
			app.compare(1, len(app.mustPlan().Checked.Removals))
		})
		t.Run("it leaves another component "+api, func(t *testing.T) {
			widgets, app := widgetsAnd(t, valueOf("one")+optional)
			widgets.mustApply()
			app.mustApply()
			app.compare(1, len(app.record().Inventory))
		})
	}
}
