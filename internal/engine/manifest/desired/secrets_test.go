package desired

import (
	"encoding/base64"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/generated"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func TestWhichRenderedTextsMessagesHide(t *testing.T) {
	const token = "Zq9-x7Tk2-Lm4"
	masked := func(want *component.Want, pointer string) *component.Want {
		want.Secrets.Add(pointer)
		return want
	}
	holding := func(id, text string) *component.Want {
		if id == aSecret {
			text = base64.StdEncoding.EncodeToString([]byte(text))
		}
		return wantWith(id, "data: {a: "+text+", b: c2hvd24=}")
	}
	for name, c := range map[string]struct {
		rendered *Rendered
		text     string
		isHidden bool
	}{
		"a masked field":              {renderedWith(masked(holding(aConfigMap, token), "/data/a")), token, true},
		"one of a delete hook":        {&Rendered{Hooks: []EventHook{{Want: masked(holding(aJob, token), "/data/a")}}}, token, true},
		"a field beside it":           {renderedWith(masked(holding(aConfigMap, token), "/data/b")), token, false},
		"another object shows it":     {renderedWith(masked(holding(aConfigMap, token), "/data/a"), holding(aJob, token)), token, false},
		"a Secret has what is shown":  {renderedWith(holding(aSecret, token), holding(aJob, token)), token, true},
		"a plain word in a Secret":    {renderedWith(holding(aSecret, "elephant")), "elephant", false},
		"that word is a secret input": {renderedWith(masked(holding(aSecret, "elephant"), "/data/a")), "elephant", true},
		"a generated value":           {&Rendered{Wants: []*component.Want{wantWith(aJob)}, Generated: storedTexts(token)}, token, true},
		"the generated name of a Job": {&Rendered{Wants: []*component.Want{wantWith("Job.batch/app/a-x7tk2lm4")}, Generated: storedTexts("x7Tk2Lm4")}, "x7Tk2Lm4", false},
	} {
		access := offline().Inputs.Access
		noteSecrets(access, c.rendered)
		noteGenerated(access, c.rendered)
		if got := access.Clean("it says " + c.text); strings.Contains(got, c.text) == c.isHidden {
			t.Errorf("%s: got %q", name, got)
		}
	}
}

func TestWhatMessagesHideAfterARendering(t *testing.T) {
	c := chartWith(`{apiVersion: v1, kind: Secret, metadata: {name: login}, stringData: {password: Zq9-x7Tk2-Lm4}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {pin: "k3-8812-pq", sum: {{ randAlpha 12 | sha256sum | quote }} }}`)
	c.SensitiveFields = component.FieldPaths{aConfigMap: {"/data/pin"}}
	renderer := offline()
	set, err := renderer.Build(t.Context(), Request{Component: c, Inputs: &inputs.Set{Source: c.Source}})
	if err != nil {
		t.Fatal(err)
	}

	if diff := cmp.Diff(component.SecretFields{"/data/pin": false, "/data/sum": false}, set.Rendered.find(aConfigMap).Secrets); diff != "" {
		t.Error(diff)
	}
	for _, secret := range append(generated.Texts(set.GeneratedValues()), "Zq9-x7Tk2-Lm4", "k3-8812-pq") {
		if got := renderer.Inputs.Access.Clean("it says " + secret); strings.Contains(got, secret) {
			t.Errorf("got %q", got)
		}
	}
}

func TestASensitiveValueIsMaskedInItsObject(t *testing.T) {
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: {{ .Values.password }}, b: x}}")
	c.Sensitive = map[string]any{"password": "Zq9-x7Tk2"}
	renderer := offline()
	in, err := renderer.Inputs.Read(t.Context(), c)
	if err != nil {
		t.Fatal(err)
	}
	rendered, err := renderer.Render(t.Context(), c, in, ReleaseState{}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(component.SecretFields{"/data/a": false}, rendered.Wants[0].Secrets); diff != "" {
		t.Error(diff)
	}
}
