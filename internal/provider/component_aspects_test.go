package provider

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestEachArgumentOfTheSchemaIsClassifiedOnce(t *testing.T) {
	schema := componentSchema()
	want := slices.Collect(maps.Keys(schema.Blocks))
	for name, attribute := range schema.Attributes {
		if !attribute.IsComputed() {
			want = append(want, name)
		}
	}
	slices.Sort(want)

	if diff := cmp.Diff(want, slices.Sorted(slices.Values(component.Arguments))); diff != "" {
		t.Errorf("the table in engine/component/arguments.go differs from the schema:\n%s", diff)
	}
}

func TestTheRulesNameTheUncountedArguments(t *testing.T) {
	rules, err := os.ReadFile("../../templates/guides/rules-updates.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(rules), "These arguments do not count:")
	list, _, _ = strings.Cut(list, "\n- ")
	var named []string
	for _, match := range regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(list, -1) {
		named = append(named, match[1])
	}
	if diff := cmp.Diff(component.UncountedArguments, named); diff != "" {
		t.Error(diff)
	}
}
