package desired

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/inputs"
)

func renderAnnotated(t *testing.T, annotations string) (*Rendered, error) {
	t.Helper()
	c := chartWith("{apiVersion: v1, kind: ConfigMap, metadata: {name: x, annotations: {" + annotations + "}}}")
	return offline().Render(t.Context(), c, &inputs.Set{Source: c.Source}, ReleaseState{Revision: 1}, nil)
}

func TestAMisspeltAnnotationIsAnError(t *testing.T) {
	const key = "terraform-provider-component/deletion-policy"
	for name, test := range map[string]struct {
		events string
		wants  int
	}{
		"a regular object":         {"", 1},
		"an install hook":          {"pre-install", 1},
		"a delete hook":            {"post-delete", 0},
		"a test":                   {"test", 0},
		"a hook of several events": {"pre-install,pre-delete,post-delete,test", 1},
	} {
		t.Run(name, func(t *testing.T) {
			rendered, err := renderAnnotated(t, key+": orphan, helm.sh/hook: '"+test.events+"'")
			problems := object.Problems(err)
			if len(problems) != 1 || !strings.Contains(err.Error(), "the annotation "+key+" is unknown") {
				t.Fatalf("want one error about the annotation, got %v", err)
			}
			// The takeover of a Helm release ignores the error, and needs the object.
			if len(rendered.Wants) != test.wants {
				t.Errorf("got %d objects, want %d", len(rendered.Wants), test.wants)
			}
		})
	}
}

func TestUnknownAnnotationsOfOthersAreNoError(t *testing.T) {
	const ofOperator = object.OperatorPrefix + "/aply-order"
	rendered, err := renderAnnotated(t, ofOperator+": '1', example.org/deletion-policy: orphan, deletion-policy: orphan")
	if err != nil {
		t.Fatal(err)
	}
	want := []string{"ConfigMap/app/x: the annotation " + ofOperator + " is unknown and has no effect"}
	if diff := cmp.Diff(want, rendered.Notes); diff != "" {
		t.Error(diff)
	}
}

func TestWhichPrefixesCountAsMisspelt(t *testing.T) {
	for key, isRefused := range map[string]bool{
		"terraform-provder-component/delete-policy":      true,
		"terraform-provider-component.io/delete-policy":  true,
		"terraform-provider-components/apply-order":      true,
		"terraform-provider-component.dev/delete-policy": true,
		"terraform-provider-component.io/team":           false,
		"terraform-provider-kubernetes/delete-policy":    false,
		"example.org/delete-policy":                      false,
	} {
		_, err := renderAnnotated(t, key+": orphan")
		if got := err != nil && strings.Contains(err.Error(), "the annotation "+key+" is unknown"); got != isRefused {
			t.Errorf("%s: got %v", key, err)
		}
	}

	ofOtherTeam := map[string]string{"team-b.example/delete-policy": "orphan"}
	if keys := withMisspeltPrefix(ofOtherTeam, "team-a.example"); keys != nil {
		t.Errorf("the prefix of another team counts as misspelt: %v", keys)
	}
}
