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
		if attribute.IsRequired() || attribute.IsOptional() {
			want = append(want, name)
		}
	}
	slices.Sort(want)

	if diff := cmp.Diff(want, slices.Sorted(slices.Values(component.Arguments))); diff != "" {
		t.Errorf("the table in engine/component/arguments.go differs from the schema:\n%s", diff)
	}
}

func TestTheGuideNamesTheCountedArguments(t *testing.T) {
	guide, err := os.ReadFile("../../templates/guides/helm-charts.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	_, list, _ := strings.Cut(string(guide), "## What counts as an upgrade\n\n")
	list, _, _ = strings.Cut(list, "\n\n")
	// The first three replace the component, and values_wo counts through its revision.
	named := []string{"name", "namespace", "cluster", "values_wo"}
	for _, match := range regexp.MustCompile("`(\\w+)`").FindAllStringSubmatch(list, -1) {
		named = append(named, match[1])
	}

	counted := slices.DeleteFunc(slices.Clone(component.Arguments), func(name string) bool {
		return slices.Contains(component.UncountedArguments, name)
	})
	slices.Sort(counted)
	slices.Sort(named)
	if diff := cmp.Diff(counted, named); diff != "" {
		t.Error(diff)
	}
}
