package preview

import (
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestANewMaskIsNoChangeOfARelease(t *testing.T) {
	show := func(value string, secrets map[string]bool) (*component.Want, string) {
		want := &component.Want{Secrets: secrets, Object: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "v1", "kind": "ConfigMap", "data": map[string]any{"settings": value},
		}}}
		text, _, err := display.Masker{}.Show("settings", want)
		if err != nil {
			t.Fatal(err)
		}
		return want, text
	}
	for name, value := range map[string]string{
		"a short text":                         "token=one",
		"a text that is folded for its length": strings.Repeat("# comment\n", 1000) + "token=one",
		"a text that would steer the terminal": "token=one\n\x1b[31m",
		"a text that looks like a fold":        "(one KiB, sha256:0)",
	} {
		want, planned := show(value, map[string]bool{"/data/settings": false})
		for helmValue, same := range map[string]bool{value: true, strings.Replace(value, "one", "two", 1): false} {
			_, stateJSON := show(helmValue, nil)
			if got, err := maskedAs(stateJSON, want, planned); err != nil || (got == planned) != same {
				t.Errorf("%s: the release has %s, and the plan %s; want them equal: %v; %v", name, got, planned, same, err)
			}
		}
	}
}

func TestAMaskInASchemaIsNoChangeOfARelease(t *testing.T) {
	show := func(login, kind string, secrets map[string]bool) (*component.Want, string) {
		schema := map[string]any{"openAPIV3Schema": map[string]any{"default": login, "type": kind}}
		want := &component.Want{Secrets: secrets, Object: &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
			"spec": map[string]any{"versions": []any{map[string]any{"schema": schema}}},
		}}}
		text, _, err := display.Masker{}.Show("things", want)
		if err != nil {
			t.Fatal(err)
		}
		return want, text
	}
	want, planned := show("one", "string", map[string]bool{"/spec/versions/0/schema/openAPIV3Schema/default": false})
	for helmValue, same := range map[[2]string]bool{{"one", "string"}: true, {"two", "string"}: false, {"one", "object"}: false} {
		_, stateJSON := show(helmValue[0], helmValue[1], nil)
		if got, err := maskedAs(stateJSON, want, planned); err != nil || (got == planned) != same {
			t.Errorf("%v: the release has %s, and the plan %s; want them equal: %v; %v", helmValue, got, planned, same, err)
		}
	}
}
