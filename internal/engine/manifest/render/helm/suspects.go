package helm

import (
	"maps"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/usage"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// chartKeys is what a chart and all of its subcharts say about the keys of values, whether these
// enable them or not.
type chartKeys struct {
	defaults map[string]any
	// subcharts are the JSON pointers to the values of subcharts. switches are those to the values that
	// enable subcharts, and to their parents.
	subcharts, switches map[string]bool
}

// keysOf collects the default keys of a chart and its subcharts. The empty pointer stands for the chart's own values.
func keysOf(chart helmlib.Part) chartKeys {
	k := chartKeys{subcharts: map[string]bool{"": true}, switches: map[string]bool{}}
	k.defaults = k.add(chart, nil)
	return k
}

// add notes the subcharts of a chart whose values are at a path. It returns the defaults of all.
func (k chartKeys) add(chart helmlib.Part, at jsonvalue.Path) map[string]any {
	defaults := map[string]any{}
	for _, subchart := range chart.Subcharts {
		for _, key := range chart.KeysOf(subchart.Name) {
			inner := append(slices.Clip(at), key)
			k.subcharts[inner.Pointer()] = true
			defaults[key] = k.add(subchart, inner)
		}
	}

	// Conditions and tags enable subcharts, so they have an effect even if no template reads them.
	for _, path := range chart.Switches() {
		// Helm reads tags from the values of the root chart, and conditions from those of this chart. Both places
		// count.
		for _, full := range []jsonvalue.Path{path, slices.Concat(at, path)} {
			for end := range full {
				k.switches[full[:end+1].Pointer()] = true
			}
		}
	}
	return overlaid(defaults, chart.Defaults)
}

// overlaid merges the keys of two maps, without changing them. A map in under keeps its keys even if over has
// something else there, such as null.
func overlaid(under, over map[string]any) map[string]any {
	all := maps.Clone(under)
	for key, value := range over {
		below, isMap := all[key].(map[string]any)
		if isMap {
			above, _ := value.(map[string]any)
			value = overlaid(below, above)
		}
		all[key] = value
	}
	return all
}

// suspects returns the sorted paths of the values that the defaults lack. An empty map in the defaults
// accepts any key. values and defaults are the maps at the path at.
func (k chartKeys) suspects(values, defaults map[string]any, at jsonvalue.Path) []jsonvalue.Path {
	if len(defaults) == 0 {
		return nil
	}

	var found []jsonvalue.Path
	for _, key := range slices.Sorted(maps.Keys(values)) {
		path := append(slices.Clip(at), key)
		if known, exists := defaults[key]; exists {
			inner, _ := values[key].(map[string]any)
			innerDefaults, _ := known.(map[string]any)
			found = append(found, k.suspects(inner, innerDefaults, path)...)
		} else if values[key] != nil && !k.switches[path.Pointer()] && !holdsAnchors(key) && !k.isGlobal(path) {
			// The defaults lack the key. That is normal for a null, for a key that enables a subchart, for one that
			// holds YAML anchors, and for global. This is none of them.
			found = append(found, path)
		}
	}
	return found
}

// holdsAnchors reports whether a key has one of the usual prefixes for YAML that only exists to be repeated.
func holdsAnchors(key string) bool {
	return strings.HasPrefix(key, "x-") || strings.HasPrefix(key, "_") || strings.HasPrefix(key, ".")
}

// isGlobal reports whether a path is the key global, which Helm defines for every chart.
func (k chartKeys) isGlobal(path jsonvalue.Path) bool {
	last := len(path) - 1
	return path[last] == "global" && k.subcharts[path[:last].Pointer()]
}

// mayBeUsed reports whether a template may use a value, now or when some feature is switched on.
func (k chartKeys) mayBeUsed(u *usage.Usage, path jsonvalue.Path) bool {
	parent := path[:len(path)-1]
	key := path[len(path)-1]
	isTypo := misspells(path, nearestKey(k.defaults, path))

	// Each chart on the way to the value has its own path for it: redis.auth.user is auth.user in the subchart redis.
	for start := range path {
		if !k.subcharts[path[:start].Pointer()] {
			continue
		}
		inChart := parent[start:]
		if isTypo && len(inChart) > 0 {
			// With toYaml .Values.ingress in any template, all keys of that map would count as used, even the typo
			// ingress.enable. So a likely typo inside a map only counts if a template reads it by name. A key at the top
			// level needs no such rule, because MayUse then also needs a template that can spell its name.
			if u.Reads(inChart, key) {
				return true
			}
		} else if u.MayUse(inChart, key) || isPassedOn(u, inChart) {
			return true
		}
	}
	return false
}

// isPassedOn reports whether a template may use the whole of a map that contains the one at a path, as with toYaml.
// The values as a whole do not count.
func isPassedOn(u *usage.Usage, path jsonvalue.Path) bool {
	for end := 1; end < len(path); end++ {
		if u.IsUsedWhole(path[:end]) {
			return true
		}
	}
	return false
}

// misspells reports whether a key has swapped two letters of its sibling, differs by one letter inside a
// long word, or confuses enable and enabled. Real keys differ in other ways, as port and ports, cpu and gpu,
// or ipv4Only and ipv6Only.
func misspells(path, nearest jsonvalue.Path) bool {
	// Either no key is close, or the key has moved to another level.
	if len(nearest) != len(path) {
		return false
	}
	key := path[len(path)-1]
	meant := nearest[len(path)-1]
	if phrase.EditDistance(key, meant) != 1 || strings.ContainsAny(key+meant, "0123456789") {
		return false
	}

	const longWord = 6
	isLong := min(len(key), len(meant)) >= longWord
	differsInside := isLong && key[0] == meant[0] && key[len(key)-1] == meant[len(meant)-1]
	isSwitch := min(key, meant) == "enable" && max(key, meant) == "enabled"
	sortedLetters := func(word string) []byte { return slices.Sorted(slices.Values([]byte(word))) }
	return differsInside || isSwitch || slices.Equal(sortedLetters(key), sortedLetters(meant))
}

// usageOf reads the templates of a chart, and the values and files that it can pass to tpl.
func usageOf(chart helmlib.Part, values map[string]any) *usage.Usage {
	u := usage.New()
	addTexts := func(values map[string]any) {
		for _, text := range jsonvalue.Texts(values) {
			u.Add("value", text)
		}
	}
	addTexts(values)

	// pending is a queue of the chart and its subcharts.
	for pending := []helmlib.Part{chart}; len(pending) > 0; pending = append(pending[1:], pending[0].Subcharts...) {
		part := pending[0]
		addTexts(part.Defaults)
		for _, file := range slices.Concat(part.Templates, part.Files) {
			u.Add(part.Folder+file.Name, string(file.Data))
		}
	}
	return u
}
