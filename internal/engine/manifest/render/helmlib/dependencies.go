package helmlib

import (
	"cmp"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// dependency is an entry of the list in Chart.yaml.
type dependency struct {
	name, alias, condition string
	tags                   []string
}

// key returns the key under which the dependency gets its values.
func (d dependency) key() string { return cmp.Or(d.alias, d.name) }

// conditions returns the paths of the dependency's condition, which can list several, as in
// "redis.enabled,global.redis.enabled".
func (d dependency) conditions() (paths [][]string) {
	for condition := range strings.SplitSeq(d.condition, ",") {
		paths = append(paths, strings.Split(strings.TrimSpace(condition), "."))
	}
	return paths
}

// KeysOf returns the keys under which a subchart of [Chart.Content] gets its values: its aliases, or its name.
func (p Part) KeysOf(subchart string) []string {
	var keys []string
	for _, d := range p.dependencies {
		if d.name == subchart {
			keys = append(keys, d.key())
		}
	}
	if keys == nil {
		// The subchart lies in charts/ without an entry in Chart.yaml.
		return []string{subchart}
	}
	return keys
}

// Switches returns the paths of the values that enable subcharts: conditions and tags.
func (p Part) Switches() [][]string {
	var paths [][]string
	for _, d := range p.dependencies {
		paths = append(paths, d.conditions()...)
		for _, tag := range d.tags {
			paths = append(paths, []string{"tags", tag})
		}
	}
	return paths
}

// Gap is a dependency that the folder charts/ of a subchart lacks. Helm renders the subchart without it.
type Gap struct {
	// Subchart and Dependency are the names of the two charts, and no aliases.
	Subchart, Dependency string
}

// Gaps returns the sorted dependencies that the subcharts of a chart lack, at any depth. It leaves out those that the
// values of configured disable.
func (c *Chart) Gaps(configured *Configured) []Gap {
	search := gapSearch{tags: configured.Values["tags"]}
	gaps := search.below(c.Content, configured.Part, configured.Values)
	slices.SortFunc(gaps, func(a, b Gap) int {
		return cmp.Or(cmp.Compare(a.Subchart, b.Subchart), cmp.Compare(a.Dependency, b.Dependency))
	})
	return slices.Compact(gaps) // A subchart can have several aliases.
}

// gapSearch is what [Chart.Gaps] passes down from a chart to its subcharts.
type gapSearch struct {
	tags any
	// ignoresSwitches means that Helm has read no condition and no tag, as below a chart that lists no dependencies.
	ignoresSwitches bool
}

// below returns the gaps of the subcharts of a chart. loaded has all of them under their own names, and configured the
// enabled ones under their aliases. values are those of that chart.
func (s gapSearch) below(loaded, configured Part, values any) (gaps []Gap) {
	s.ignoresSwitches = s.ignoresSwitches || loaded.dependencies == nil

	for _, subchart := range loaded.Subcharts {
		for _, enabled := range configured.Subcharts {
			if enabled.Name != subchart.Name && !slices.Contains(loaded.KeysOf(subchart.Name), enabled.Name) {
				continue
			}

			own := jsonvalue.At(values, enabled.Name)
			for _, d := range subchart.dependencies {
				isPresent := slices.ContainsFunc(subchart.Subcharts, func(p Part) bool { return p.Name == d.name })
				if !isPresent && s.isEnabled(d, enabled, own) {
					gaps = append(gaps, Gap{Subchart: subchart.Name, Dependency: d.name})
				}
			}
			gaps = append(gaps, s.below(subchart, enabled, own)...)
		}
	}
	return gaps
}

// isEnabled reports whether the user wants a dependency of a configured chart, which has the given values.
func (s gapSearch) isEnabled(d dependency, configured Part, values any) bool {
	if !s.ignoresSwitches {
		// Helm has dropped the disabled ones from the list.
		return slices.ContainsFunc(configured.dependencies, func(other dependency) bool { return other.key() == d.key() })
	}

	isFalseCondition := func(path []string) bool { return jsonvalue.At(values, path...) == false }
	isFalseTag := func(tag string) bool { return jsonvalue.At(s.tags, tag) == false }
	return !slices.ContainsFunc(d.conditions(), isFalseCondition) && !slices.ContainsFunc(d.tags, isFalseTag)
}
