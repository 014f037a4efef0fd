package desired

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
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
		"a file with a secret input":  {renderedWith(masked(holding(aSecret, "one\ntwo"), "/data/a")), "one\ntwo", false},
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

func TestAFieldOfSensitiveFieldsIsHiddenEvenIfAnotherShowsIt(t *testing.T) {
	access := offline().Inputs.Access
	want := wantWith(aConfigMap, "data: {pin: k3-8812-pq, copy: k3-8812-pq}")
	c := chartWith("")
	c.SensitiveFields = component.FieldPaths{aConfigMap: {"/data/pin"}}
	markIgnoredAndSensitive(access, c, want)
	noteSecrets(access, renderedWith(want))
	if got := access.Clean("it says k3-8812-pq"); strings.Contains(got, "8812") {
		t.Errorf("got %q", got)
	}
}

func TestMessagesCanNameTheRenderedObjects(t *testing.T) {
	const name = "shop-x7tk2lm4"
	for what, rendered := range map[string]*Rendered{
		"an object":         renderedWith(wantWith("Job.batch/app/" + name)),
		"an awaited object": {Awaited: []*component.Want{wantWith("Job.batch/app/" + name)}},
		"a hook":            {Hooks: []EventHook{{Want: wantWith("Job.batch/app/" + name)}}},
	} {
		access := offline().Inputs.Access
		access.Secrets.Add("x7tk2lm4")
		noteNames(access, rendered)
		if got := access.Clean(name + " says x7tk2lm4"); !strings.HasPrefix(got, name) || strings.HasSuffix(got, "x7tk2lm4") {
			t.Errorf("%s: got %q", what, got)
		}
	}
}

// The fields are usually found by a rendering with other values, which such a chart refuses.
func TestAGeneratedValueIsMaskedIfTheChartAcceptsNoOther(t *testing.T) {
	c := chartWith(`{{ $password := randAlpha 12 }}
{{ if and .Values.accepted (ne (sha256sum $password) .Values.accepted) }}{{ fail "refused" }}{{ end }}
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: {{ $password | quote }}, b: x}}`)
	render := func(release ReleaseState) *Rendered {
		t.Helper()
		renderer := offline()
		in, err := renderer.Inputs.Read(t.Context(), c)
		if err != nil {
			t.Fatal(err)
		}
		rendered, err := renderer.Render(t.Context(), c, in, release, nil)
		if err != nil {
			t.Fatal(err)
		}
		return rendered
	}

	stored := render(ReleaseState{}).Generated
	c.Values = map[string]any{"accepted": fmt.Sprintf("%x", sha256.Sum256([]byte(generated.Texts(stored)[0])))}
	if diff := cmp.Diff(component.SecretFields{"/data/a": false}, render(ReleaseState{Generated: stored}).Wants[0].Secrets); diff != "" {
		t.Error(diff)
	}
}
