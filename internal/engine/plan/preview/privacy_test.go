package preview

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/desired"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/memfs"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

const entryKey = "ConfigMap/shop/entry"

func entryOf(text string) map[string]string {
	return map[string]string{entryKey: `{"data":{"a":"` + text + `"}}`}
}

// updateOfEntry returns the update of one entry of a ConfigMap, from a source with some text and a component with inputs.
func updateOfEntry(source, before, after string) Preview {
	content, _ := jsonvalue.Object(entryOf(after)[entryKey]).(map[string]any)
	rendered := &desired.Rendered{Wants: []*component.Want{{Key: entryKey, Object: &unstructured.Unstructured{Object: content}}}}
	rendered.Input.Files.FS = memfs.New(map[string][]byte{"a.yaml": []byte(source)})

	p := Preview{Inputs: &inputs.Set{}, Desired: desired.Set{Rendered: rendered}}
	p.Component.Hidden.Inputs = func() []redact.Input { return []redact.Input{{Name: "values.licence", Text: "amber-Heron-31"}} }
	p.Baseline.Prior = &record.Prior{State: record.State{Objects: entryOf(before), Changes: map[string]string{}, Status: component.StatusReady}}
	p.Planned.Objects = entryOf(after)
	return p
}

func TestWhatIsPrintedOfTheOldSide(t *testing.T) {
	t.Parallel()
	const hidden, shown = `(hidden text) -> "info"`, `"trace" -> "info"`
	drifts := func(p *Preview) { p.Baseline.Prior.Changes[entryKey] = "drifted: .data.a" }
	for name, test := range map[string]struct {
		edit func(p *Preview)
		want string
	}{
		"nothing is known of it":   {func(*Preview) {}, hidden},
		"the former source had it": {func(p *Preview) { p.Baseline.Prior.Private.PublicWords = "trace" }, shown},
		"there are no inputs":      {func(p *Preview) { p.Component.Hidden.Inputs = func() []redact.Input { return nil } }, hidden},
		"somebody has typed it":    {drifts, shown},
		"but the manifest changes, too": {func(p *Preview) {
			drifts(p)
			p.Planned.ManifestDigests = map[string]string{entryKey: "new"}
		}, hidden},
		"but the last apply has failed": {func(p *Preview) {
			drifts(p)
			p.Baseline.Prior.Status = "Error"
		}, hidden},
	} {
		p := updateOfEntry("info", "trace", "info")
		test.edit(&p)
		if got, _ := p.WithPrivacy("").Details(false); !strings.Contains(got, test.want) {
			t.Errorf("%s: got %s", name, got)
		}
	}
}

func TestWhichPublicWordsAreStored(t *testing.T) {
	t.Parallel()
	p := updateOfEntry("info unused", "trace amber-Heron-31", "info amber-Heron-31")
	p.Baseline.Prior.Private.PublicWords = "gone trace"
	p = p.WithPrivacy("")

	if got := p.PublicWordsToStore(p.Planned.Objects, true); got != "a info" {
		t.Errorf("after a success: %q", got)
	}
	if got := p.PublicWordsToStore(p.Baseline.Prior.Objects, false); got != "a info trace" {
		t.Errorf("after a failure: %q", got)
	}
}

func TestOnlyAMentionedVariableMakesTextsUnknown(t *testing.T) {
	t.Parallel()
	for source, want := range map[string]bool{"info debug ROLE": true, "info debug ${ROLE}": false} {
		p := updateOfEntry(source, "info", "debug")
		p.Component.Unresolved = []string{"ROLE"}
		if _, known := p.WithPrivacy("").Details(false); known != want {
			t.Errorf("%s: the details are known: %v", source, known)
		}
	}
}

func TestDetailsHaveNoHashOfASecret(t *testing.T) {
	t.Parallel()
	p := updateOfEntry("", "login-4896dffgh7", "login-5f7b9ck2mt")
	p.Component.Hidden.Inputs = nil
	p.Baseline.Prior.Changes["Secret/shop/login-4896dffgh7"] = "created (1)"
	p.Planned.Changes = map[string]string{"Secret/shop/login-5f7b9ck2mt": "created (2)"}

	actions, _ := p.Actions(false)
	details, _ := p.Details(false)
	if want := "Secret/shop/login-*: to add\n" + entryKey + `: .data.a: "login-*" gets another hash` + "\n"; actions+details != want {
		t.Errorf("got %s", actions+details)
	}
}
