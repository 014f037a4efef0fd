// Package diagram draws the objects of a component: in which order they are applied, and which of
// them refer to each other.
package diagram

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// Limits of a diagram that people can read. Mermaid itself refuses more than 500 lines and 50,000
// characters.
const (
	maxNodes  = 60
	maxLines  = 150
	maxLength = 40000
)

// item is an object in a diagram.
type item struct {
	id      object.ID
	wave    int
	content map[string]any
	// selector are the labels of the pods that the object selects, and podLabels those of the pods
	// that it creates.
	selector, podLabels map[string]string
	// linked says that a line begins or ends here.
	linked bool
}

// line connects an object with one that it uses. It begins at the one in the earlier wave, so that Mermaid draws
// the waves from left to right.
type line struct{ from, to *item }

// Of returns a Mermaid flowchart of objects as the attribute "objects" has them. If there are too
// many, it draws one node for all objects of a kind.
func Of(objects map[string]string) (string, error) {
	items, err := itemsOf(objects)
	if err != nil {
		return "", err
	}
	lines := linesBetween(items)

	// The first readable diagram is the most detailed one. The last grouping has a single node, so it always fits.
	var text string
	for _, group := range groupings {
		c := chart{nodes: map[node][]*item{}, group: group}
		text = c.draw(items, lines)
		if c.isReadable(text) {
			break
		}
	}
	return text, nil
}

// itemsOf reads the objects in the order in which they are drawn.
func itemsOf(objects map[string]string) ([]*item, error) {
	var items []*item
	for _, key := range slices.Sorted(maps.Keys(objects)) {
		id, err := object.ParseID(key)
		if err != nil {
			return nil, err
		}

		i := &item{id: id}
		// Without details, the attribute has no manifests. The objects are drawn anyway, in wave 0 and without
		// lines.
		if content, err := object.DecodeCanonical(objects[key]); err == nil {
			i.content = content
			i.selector = selectorOf(id, content)
			i.podLabels = podLabelsOf(content)

			manifest := &unstructured.Unstructured{Object: content}
			policies, _ := component.PoliciesOf(manifest, object.AnnotationPrefix, component.Defaults{})
			i.wave = policies.ApplyOrder
		}
		items = append(items, i)
	}

	slices.SortStableFunc(items, func(a, b *item) int { return cmp.Compare(a.wave, b.wave) })
	return items, nil
}

// linesBetween returns a line for each reference from one of the objects to another.
func linesBetween(items []*item) []line {
	byName := map[string]*item{}
	nameOf := func(namespace string, r reference) string { return namespace + "/" + r.kind + "/" + r.name }
	for _, i := range items {
		byName[nameOf(i.id.Namespace, reference{i.id.Kind, i.id.Name})] = i
	}

	var lines []line
	for _, from := range items {
		needed := map[*item]bool{}
		for _, r := range referencesOf(from.content) {
			// The object is in the same namespace, or has none, as a ClusterRole does.
			if to := cmp.Or(byName[nameOf(from.id.Namespace, r)], byName[nameOf("", r)]); to != nil {
				needed[to] = true
			}
		}
		if len(needed)+len(from.selector) == 0 {
			continue // The object refers to nothing, so the search below can be saved.
		}

		for _, to := range items {
			refers := needed[to] || from.selects(to)
			if to != from && refers {
				from.linked = true
				to.linked = true
				if from.wave <= to.wave {
					lines = append(lines, line{from, to})
				} else {
					lines = append(lines, line{to, from})
				}
			}
		}
	}
	return lines
}

// node is a box of the diagram. Objects that belong to the same node are drawn as one.
type node struct {
	wave       int
	kind, name string
}

// groupings draw objects as nodes, each with fewer nodes than the one before.
var groupings = []func(i *item) node{
	// A node for each object.
	func(i *item) node { return node{i.wave, i.id.GroupKind().String(), i.id.Namespace + "/" + i.id.Name} },
	// Objects without a line share a node for their kind and wave.
	func(i *item) node {
		if i.linked {
			return node{i.wave, i.id.GroupKind().String(), i.id.Namespace + "/" + i.id.Name}
		}
		return node{wave: i.wave, kind: i.id.GroupKind().String()}
	},
	// A node for each kind and wave.
	func(i *item) node { return node{wave: i.wave, kind: i.id.GroupKind().String()} },
	// A node for each kind.
	func(i *item) node { return node{kind: i.id.GroupKind().String()} },
	// One node for everything.
	func(*item) node { return node{} },
}

// chart is a diagram with one way of grouping objects.
type chart struct {
	group func(*item) node
	nodes map[node][]*item
	// lines counts those that are drawn, including the arrows between waves.
	lines int
}

func (c *chart) isReadable(text string) bool {
	return len(c.nodes) <= maxNodes && c.lines <= maxLines && len(text) <= maxLength
}

// draw returns the text of the diagram.
func (c *chart) draw(items []*item, lines []line) string {
	var order []node
	names := map[node]string{}
	for _, i := range items {
		n := c.group(i)
		if c.nodes[n] == nil {
			names[n] = fmt.Sprintf("n%d", len(order))
			order = append(order, n)
		}
		c.nodes[n] = append(c.nodes[n], i)
	}

	var b strings.Builder
	b.WriteString("flowchart LR\n")
	c.drawWaves(&b, order, names)

	// Objects that share a node get no line between them, and their lines to another node are drawn once.
	drawn := map[[2]string]bool{}
	for _, l := range lines {
		ends := [2]string{names[c.group(l.from)], names[c.group(l.to)]}
		if ends[0] != ends[1] && !drawn[ends] {
			drawn[ends] = true
			fmt.Fprintf(&b, "  %s --- %s\n", ends[0], ends[1])
		}
	}
	c.lines += len(drawn)
	return b.String()
}

// drawWaves draws the nodes, in a frame for each wave if there are several waves.
func (c *chart) drawWaves(b *strings.Builder, order []node, names map[node]string) {
	waves := map[int]bool{}
	for _, n := range order {
		waves[n.wave] = true
	}
	sorted := slices.Sorted(maps.Keys(waves))

	for i, wave := range sorted {
		if len(sorted) > 1 {
			fmt.Fprintf(b, "  subgraph w%d [\"wave %d\"]\n", i, wave)
		}
		for _, n := range order {
			if n.wave == wave {
				fmt.Fprintf(b, "    %s[\"%s\"]\n", names[n], labelOf(c.nodes[n]))
			}
		}
		if len(sorted) > 1 {
			b.WriteString("  end\n")
		}
	}

	// Arrows connect the frames in the order of the waves.
	for i := 1; i < len(sorted); i++ {
		fmt.Fprintf(b, "  w%d ==> w%d\n", i-1, i)
		c.lines++
	}
}

// labelOf names a single object, and counts several ones.
func labelOf(items []*item) string {
	kind := items[0].id.Kind
	if len(items) == 1 {
		return escaped(kind) + "<br>" + escaped(items[0].id.Name)
	}
	if slices.ContainsFunc(items, func(i *item) bool { return i.id.Kind != kind }) {
		kind = "objects"
	}
	return fmt.Sprintf("%d × %s", len(items), escaped(kind))
}

// escaped replaces characters that have a meaning for Mermaid by their codes.
func escaped(text string) string {
	var b strings.Builder
	for _, r := range text {
		if unicode.IsLetter(r) || unicode.IsDigit(r) || strings.ContainsRune("-._", r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, "#%d;", r)
		}
	}
	return b.String()
}
