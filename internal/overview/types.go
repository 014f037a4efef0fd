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

// groupOf returns the API group that a CRD defines.
func groupOf(key string) string {
	_, group, _ := strings.Cut(idOf(key).name, ".")
	return group
}

// pluralOf returns the name of the resource that a CRD defines.
func pluralOf(key string) string {
	plural, _, _ := strings.Cut(idOf(key).name, ".")
	return plural
}

// types collects the CRDs that are new or change.
type types struct {
	// created holds the new resources of each API group.
	created groups[string]
	changed int
	// unserved holds the resources for each API version that is no longer served.
	unserved groups[string]
}

func (t *types) add(s states) {
	if s.before == nil {
		t.created.add(groupOf(s.key), pluralOf(s.key))
		return
	}
	t.changed++
	served := servedBy(s.after)
	for _, version := range servedBy(s.before) {
		if !slices.Contains(served, version) {
			t.unserved.add(groupOf(s.key)+"/"+version, pluralOf(s.key))
		}
	}
}

// servedBy returns the versions that a CRD serves, or may serve behind a mask.
func servedBy(crd any) []string {
	var names []string
	for _, version := range jsonvalue.Items(jsonvalue.At(crd, "spec", "versions")) {
		if served := jsonvalue.At(version, "served"); served != false && served != nil {
			names = append(names, plain(jsonvalue.At(version, "name")))
		}
	}
	return names
}

func (t *types) lines(c Change) []string {
	var counts, lines []string
	if t.changed > 0 {
		counts = append(counts, fmt.Sprintf("%d changed", t.changed))
	}
	for _, group := range t.created.keys {
		counts = append(counts, fmt.Sprintf("%d new in %s", len(t.created.values[group]), group))
	}
	for _, version := range t.unserved.keys {
		lines = append(lines, listed(version+" is no longer served", t.unserved.values[version])...)
	}
	if len(counts) == 0 {
		return nil
	}
	return append(listed("CRDs", counts), phrase.Indented("  ", append(lines, c.schemaLines()...))...)
}
