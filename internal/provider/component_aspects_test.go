package provider

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

func TestEachArgumentSaysWhetherItRunsUpgradeHooks(t *testing.T) {
	counted := []string{
		"dependencies", "export", "values_wo_revision", "regenerate",
		"values_wo", // It counts through values_wo_revision.
	}
	for _, name := range slices.Concat(handlingAttributes, clusterAttributes) {
		if slices.Contains(counted, name) == slices.Contains(component.UncountedArguments, name) {
			t.Errorf("Does a change of %s run upgrade hooks? If so, list it only in this test, and otherwise only in UncountedArguments.", name)
		}
	}
	schema := componentSchema()
	for _, name := range slices.Concat(counted, component.UncountedArguments) {
		if schema.Attributes[name] == nil && schema.Blocks[name] == nil {
			t.Errorf("%s is no argument of a component", name)
		}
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
