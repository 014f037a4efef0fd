package helmlib

import (
	"maps"
	"slices"
	"sort"
	"strings"

	"helm.sh/helm/v3/pkg/releaseutil"
	releaseutil4 "helm.sh/helm/v4/pkg/release/v1/util"
)

// Split implements [Library].
func (helm3) Split(text string) []string {
	// Helm's regular expression takes longer than the template. Most texts have one document. An empty text has none,
	// so it is left to Helm.
	only := strings.TrimSpace(text)
	hasSeparator := strings.HasPrefix(only, "---") || strings.Contains(only, "\n---")
	if only != "" && !hasSeparator {
		return []string{only}
	}
	return inOrder(releaseutil.SplitManifests(text))
}

// Split implements [Library].
func (helm4) Split(text string) []string { return inOrder(releaseutil4.SplitManifests(text)) }

// inOrder returns the documents of SplitManifests, whose keys have their numbers, in the order of the text.
func inOrder(documents map[string]string) []string {
	keys := slices.Collect(maps.Keys(documents))
	sort.Sort(releaseutil.BySplitManifestsOrder(keys))
	return mapped(keys, func(key string) string { return documents[key] })
}
