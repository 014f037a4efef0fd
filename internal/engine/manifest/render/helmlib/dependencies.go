package helmlib

import (
	"cmp"
	"strings"
)

// dependency is an entry of the list in Chart.yaml.
type dependency struct {
	name, alias, condition string
	tags                   []string
}

// KeysOf returns the keys under which a subchart of [Chart.Content] gets its values: its aliases, or its name.
func (p Part) KeysOf(subchart string) []string {
	var keys []string
	for _, d := range p.dependencies {
		if d.name == subchart {
			keys = append(keys, cmp.Or(d.alias, d.name))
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
		// A condition can list several paths, as in "redis.enabled,global.redis.enabled".
		for condition := range strings.SplitSeq(d.condition, ",") {
			paths = append(paths, strings.Split(strings.TrimSpace(condition), "."))
		}
		for _, tag := range d.tags {
			paths = append(paths, []string{"tags", tag})
		}
	}
	return paths
}
