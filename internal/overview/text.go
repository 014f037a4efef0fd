package overview

import "fmt"

// width is the length up to which a line of the overview lists things. It counts the rest.
const width = 130

// listed returns a title with as many items as fit on its line, but at least one. Without items, there is no line.
func listed(title string, all []string) []string {
	if len(all) == 0 {
		return nil
	}
	line := title + ": " + all[0]
	for i, item := range all[1:] {
		if len(line)+len(item) > width {
			return []string{fmt.Sprintf("%s and %d more", line, len(all)-1-i)}
		}
		line += ", " + item
	}
	return []string{line}
}

// groups collects values by key, and keeps the keys in the order of their first use.
type groups[K comparable] struct {
	keys   []K
	values map[K][]string
}

func (g *groups[K]) add(key K, value string) {
	if g.values == nil {
		g.values = map[K][]string{}
	}
	if g.values[key] == nil {
		g.keys = append(g.keys, key)
	}
	g.values[key] = append(g.values[key], value)
}
