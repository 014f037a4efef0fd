package overview

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

func isCRD(key string) bool {
	return strings.HasPrefix(key, "CustomResourceDefinition.apiextensions.k8s.io/")
}

// groupOfCRD returns the API group that a CRD defines. The name of a CRD has the form PLURAL.GROUP.
func groupOfCRD(key string) string {
	_, group, _ := strings.Cut(parseKey(key).name, ".")
	return group
}

// pluralOfCRD returns the name of the resource that a CRD defines.
func pluralOfCRD(key string) string {
	plural, _, _ := strings.Cut(parseKey(key).name, ".")
	return plural
}

// crdChanges collects the CRDs that are new or change.
type crdChanges struct {
	// created holds the new resources of each API group.
	created orderedGroups[string]
	changed int
	// unserved holds the resources for each API version that is no longer served.
	unserved orderedGroups[string]
}

// add notes a CRD that is new or changes, and the versions that it stops serving.
func (t *crdChanges) add(s states) {
	if s.before == nil {
		t.created.add(groupOfCRD(s.key), pluralOfCRD(s.key))
		return
	}

	t.changed++
	served := servedVersions(s.after)
	for _, version := range servedVersions(s.before) {
		if !slices.Contains(served, version) {
			t.unserved.add(groupOfCRD(s.key)+"/"+version, pluralOfCRD(s.key))
		}
	}
}

// servedVersions returns the versions that a CRD serves, or may serve behind a mask.
func servedVersions(crd any) []string {
	var names []string
	for _, version := range jsonvalue.Items(jsonvalue.At(crd, "spec", "versions")) {
		// "served" is true, false, absent, or a text that masks its value.
		if served := jsonvalue.At(version, "served"); served != false && served != nil {
			names = append(names, asText(jsonvalue.At(version, "name")))
		}
	}
	return names
}

// lines returns the part "CRDs" of the overview: the counts, and below them the lost versions and changed schemas.
func (t *crdChanges) lines(c Change) []string {
	var counts, lines []string
	if t.changed > 0 {
		counts = append(counts, fmt.Sprintf("%d changed", t.changed))
	}
	for _, group := range t.created.keys {
		counts = append(counts, fmt.Sprintf("%d new in %s", len(t.created.values[group]), group))
	}
	for _, version := range t.unserved.keys {
		lines = append(lines, titledList(version+" is no longer served", t.unserved.values[version])...)
	}

	if len(counts) == 0 {
		return nil
	}
	return append(titledList("CRDs", counts), phrase.Indented("  ", append(lines, c.schemaLines()...))...)
}
