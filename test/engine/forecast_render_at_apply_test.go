package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/apply"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan"
)

// applyUnknown applies a plan that has left its objects to the apply. Only the data that it has named may go.
func (s *story) applyUnknown() *apply.Result {
	s.Helper()
	p, err := s.engine.Plan(s.Context(), s.component, s.prior, plan.Options{Apply: true})
	s.must(err)
	result, err := s.run(s.Context(), p, p.Preview.Planned.Objects)
	s.must(err)
	return result
}

// planUnedited is a plan with the arguments of the state.
func (s *story) planUnedited() *plan.Plan {
	s.Helper()
	s.refresh()
	p, err := s.engine.Plan(s.Context(), s.component, s.prior, plan.Options{SameArguments: true})
	s.must(err)
	return p
}

func TestRenderAtApplyOfACreate(t *testing.T) {
	widgets, app := widgetsAnd(t, "{apiVersion: v1, kind: Service, metadata: {name: app}, spec: {ports: [{port: 99999}]}}"+optionalWidget)
	app.component.RenderAtApply = true
	app.wantRefused("99999")
	app.writeTemplate(valueOf("x") + optionalWidget)
	app.wantDeferred(app.mustPlan(), "render_at_apply", "New: ConfigMap app")
	app.wantExact(widgets.mustPlan(), "Component NAMESPACE/app depends on another one")
	app.wantDeferred(app.mustPlan(), "component NAMESPACE/widgets installs it", "Widget")

	app.installWidgets()
	app.applyUnknown()
	app.mustLive("Widget.GROUP/app")
	app.wantExact(app.planUnedited())
	app.edit("ConfigMap/app", `{"data": {"v": "drift"}}`)
	app.wantDeferred(app.planUnedited(), "1 to update")
	app.applyUnknown()
	app.wantNothingToDo()
}

func TestRenderAtApplyOfAnUpdateThatOnlyAKindReveals(t *testing.T) {
	_, app := widgetsAnd(t, valueOf("x")+"{{ if .Values.on }}"+optionalWidget+"{{ end }}")
	app.mustApply()
	app.component.RenderAtApply, app.component.Values = true, map[string]any{"on": true}
	app.wantDeferred(app.mustPlan(), "render_at_apply")
	app.installWidgets()
	app.applyUnknown()
	app.mustLive("Widget.GROUP/app")
	app.wantNothingToDo()
}

// The repeated plan still has the discovery of an earlier component, so its lookup finds nothing.
func TestRenderAtApplyLooksUpAnObjectOfANewKind(t *testing.T) {
	_, app := widgetsAnd(t, valueOf("x")+`{{ if lookup "GROUP/v1" "Widget" "NAMESPACE" "app" }}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: found}}
{{ end }}`)
	app.component.RenderAtApply = true
	earlier := app.story("earlier", "{apiVersion: v1, kind: ConfigMap, metadata: {name: earlier}}")
	earlier.engine = app.engine
	earlier.mustApply()

	app.installWidgets()
	app.create("{apiVersion: GROUP/v1, kind: Widget, metadata: {name: app, namespace: NAMESPACE}}")
	app.mustPlan()
	app.applyUnknown()
	app.mustLive("ConfigMap/found")
}

func TestRenderAtApplyDestroysOnlyNamedData(t *testing.T) {
	unnamed := valueOf("x") + "{{ if not " + hasWidgets + " }}\n---\n" + deletable(claimNamed("unnamed")) + "\n{{ end }}"
	_, app := widgetsAnd(t, unnamed+"\n---\n"+deletable(claimNamed("named")))
	app.component.RenderAtApply = true
	app.mustApply()
	app.writeTemplate(unnamed)
	app.wantDeferred(app.mustPlan(), "1 object of component NAMESPACE/app will be deleted with its data")
	app.installWidgets()
	app.applyUnknown()
	if app.mustLive("PersistentVolumeClaim/unnamed").GetDeletionTimestamp() != nil || app.live("PersistentVolumeClaim/named") != nil {
		t.Errorf("the apply has deleted %v", app.lost)
	}
	app.wantNothingToDo()
}

func TestRenderAtApplyOfFailingTemplates(t *testing.T) {
	_, app := widgetsAnd(t, valueOf("x"))
	app.mustApply()
	app.engine.Access().TypesGrace = 0
	for _, template := range []string{valueOf(`{{ (lookup "v1" "ConfigMap" "NAMESPACE" "found").data.k }}`), requiredWidget} {
		app.writeTemplate(template)
		app.component.RenderAtApply = false
		app.wantRefused("render_at_apply = true")
		app.component.RenderAtApply = true
		app.wantMissingInput("render_at_apply is set")
		_, err := app.engine.Plan(t.Context(), app.component, nil, plan.Options{Replaces: &app.prior.Private})
		app.wantError(err, "must render at plan")
		_, err = app.execute(t.Context(), nil)
		app.wantError(err, "to depends_on")
	}
	app.installWidgets()
	app.applyUnknown()
	app.mustLive("Widget.GROUP/app")
	app.writeTemplate(`{{ required "set a size" .Values.size }}`)
	app.wantRefused("set a size")
}

func TestRenderAtApplyIsAdvisedOnlyIfAnObjectMayHelp(t *testing.T) {
	t.Parallel()
	lookup := func(name string) string {
		return `{{ $found := lookup "v1" "Secret" "NAMESPACE" "` + name + `" }}` + "\n"
	}
	const requiresHost = `{{ required "set a host" .Values.host }}`
	for name, test := range map[string]struct {
		template string
		helps    bool
	}{
		"the chart looks up its own Secret":   {lookup("c-login") + `{{ fail "set a host" }}`, false},
		"the chart looks up an optional one":  {lookup("tls") + requiresHost, false},
		"the Secret replaces the value":       {lookup("tls") + "{{ if not $found }}\n" + requiresHost + "\n{{ end }}", true},
		"a key of the Secret replaces it":     {lookup("tls") + `{{ required "set a host" (.Values.host | default ($found.data).host) }}`, true},
		"the chart needs a key of the Secret": {lookup("tls") + `{{ required "set a host" (dig "data" "host" "" $found) }}`, true},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newRig(t).chartStory("c", settings+"# "+test.template)
			_, err := s.plan()
			s.wantError(err, "set a host")
			if strings.Contains(full(err), "render_at_apply") != test.helps {
				t.Fatalf("the argument helps = %v, but the error says:\n%s", test.helps, full(err))
			}
		})
	}
}
