package display

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"unicode"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/fields"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// lineLimit is the length up to which a map is printed on one line.
const lineLimit = 100

// PrivacyOf says what is not printed of the object with a key.
type PrivacyOf func(key string) diff.Privacy

// versionLabels lists the labels that charts set to their version, so that they change with every
// upgrade on every object.
var versionLabels = []string{"helm.sh/chart", "app.kubernetes.io/version", "chart"}

// Details returns a text for people about the fields in which objects differ, given what is shown
// of the objects before and after. The version labels of all objects take one line together. With
// manifests, the text also contains the manifests of new objects.
func Details(before, after map[string]string, unknown map[string]bool, manifests bool, privacyOf PrivacyOf) string {
	var lines []string
	labels := relabelling{}
	renamed := renamedObjects(before, after)
	for _, key := range slices.Sorted(maps.Keys(after)) {
		old, title := before[key], key
		if former := renamed[key]; former != "" {
			old, title = before[former], stemOf(key)+"*"
		}
		switch {
		case old == "" && !manifests, old == after[key] && !unknown[key]:
		case unknown[key]:
			lines = append(lines, key+": (known after apply)")
		case old == "":
			lines = append(lines, manifestLines(key, after[key], privacyOf(key))...)
		default:
			privacy := privacyOf(key)
			changes := labels.without(fields.Compare(old, after[key], privacy, diff.Whole), privacy)
			lines = append(lines, objectLines(title, changes, privacy)...)
		}
	}
	lines = append(lines, labels.line()...)
	if len(lines) == 0 {
		return ""
	}
	for i, line := range lines {
		lines[i] = visible(strings.TrimRight(line, " "))
	}
	// Terraform prints a text with a line break as it is, and quotes others.
	return strings.Join(lines, "\n") + "\n"
}

// relabelling collects the changes of version labels.
type relabelling struct {
	objects int
	labels  []string
}

// without enters the version labels among the changes of an object, and returns the other changes.
func (r *relabelling) without(changes []diff.Change, privacy diff.Privacy) []diff.Change {
	var others []diff.Change
	for _, c := range changes {
		if isVersionLabel(c.Path.String()) {
			r.labels = append(r.labels, labelOf(c.Path.String())+" "+fromTo(c, privacy))
			continue
		}
		others = append(others, c)
	}
	if len(others) < len(changes) {
		r.objects++
	}
	return others
}

// line returns the line about all version labels, if any change.
func (r *relabelling) line() []string {
	if r.objects == 0 {
		return nil
	}
	slices.Sort(r.labels)
	return []string{fmt.Sprintf("Version labels of %s: %s", fault.Counted(r.objects, "object", "objects"), strings.Join(slices.Compact(r.labels), ", "))}
}

// OnlyVersionLabels reports whether two texts of an object differ, and in nothing but labels that
// contain the version of a chart or of an application.
func OnlyVersionLabels(before, after string) bool {
	changes := fields.Compare(before, after, diff.Privacy{}, diff.Whole)
	return len(changes) > 0 && !slices.ContainsFunc(changes, func(c diff.Change) bool { return !isVersionLabel(c.Path.String()) })
}

// WithoutVersionLabels returns the fields that are no version labels, or all if there are no others.
func WithoutVersionLabels(fields []string) []string {
	others := slices.DeleteFunc(slices.Clone(fields), isVersionLabel)
	if len(others) == 0 {
		return fields
	}
	return others
}

func isVersionLabel(path string) bool { return slices.Contains(versionLabels, labelOf(path)) }

// labelOf returns the name of a label of the object, or the whole path of another field.
func labelOf(path string) string { return strings.TrimPrefix(path, ".metadata.labels.") }

// renamedObjects finds objects whose names end in a hash of their content, as those of a
// configMapGenerator do. It returns the former key of each new one.
func renamedObjects(before, after map[string]string) map[string]string {
	gone, created := map[string][]string{}, map[string][]string{}
	for key := range before {
		if _, stays := after[key]; !stays {
			gone[stemOf(key)] = append(gone[stemOf(key)], key)
		}
	}
	for key := range after {
		if _, existed := before[key]; !existed {
			created[stemOf(key)] = append(created[stemOf(key)], key)
		}
	}
	renamed := map[string]string{}
	for stem, keys := range created {
		if former := gone[stem]; stem != "" && len(keys) == 1 && len(former) == 1 && len(keys[0]) == len(former[0]) {
			renamed[keys[0]] = former[0]
		}
	}
	return renamed
}

// stemOf returns the key of an object without the hash at its end, or "" if there is none.
func stemOf(key string) string {
	const shortestHash = 5
	end := strings.LastIndex(key, "-") + 1
	hash := key[end:]
	isOther := func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') }
	if end == 0 || len(hash) < shortestHash || strings.ContainsFunc(hash, isOther) || !strings.ContainsAny(hash, "0123456789") {
		return ""
	}
	return key[:end]
}

// objectLines returns the lines about one object. If they fit, there is only one.
func objectLines(title string, changes []diff.Change, privacy diff.Privacy) []string {
	var lines []string
	for _, c := range changes {
		if c.Path.String() != ".metadata.name" {
			lines = append(lines, fieldLines(c, privacy)...)
		}
	}
	if len(lines) == 1 {
		return []string{title + ": " + lines[0]}
	}
	return titled(title, lines)
}

// titled indents lines below a title. Without lines there is no title.
func titled(title string, lines []string) []string {
	if len(lines) == 0 {
		return nil
	}
	all := []string{title}
	for _, line := range lines {
		all = append(all, "  "+line)
	}
	return all
}

// manifestLines returns the lines about a new object.
func manifestLines(key, text string, privacy diff.Privacy) []string {
	content, err := object.DecodeCanonical(text)
	if err != nil || privacy.NoValues {
		return nil
	}
	manifest, err := yaml.Marshal(privacy.Cover(content))
	if err != nil {
		return nil
	}
	return titled(key, textLines(string(manifest)))
}

// fieldLines returns the old and the new value of a field: on one line if they are short, else line by
// line.
func fieldLines(c diff.Change, privacy diff.Privacy) []string {
	title := c.Path.String() + ":"
	old, young := valueLines(c.Before), valueLines(c.After)
	if privacy.NoValues || len(old) <= 1 && len(young) <= 1 {
		return []string{title + " " + fromTo(c, privacy)}
	}
	var lines []string
	for _, line := range diff.Lines(old, young) {
		lines = append(lines, line.Sign+" "+line.Text)
	}
	switch {
	case len(lines) > 0:
		return titled(title, lines)
	case diff.JSON(c.Before) == diff.JSON(c.After):
		return []string{title + " a sensitive value changes"}
	}
	return []string{title + " only white space at the ends of lines differs"}
}

// fromTo returns both sides of a change on one line.
func fromTo(c diff.Change, privacy diff.Privacy) string {
	if privacy.NoValues {
		return c.Verb()
	}
	return oneLine(c.Before, absentBefore) + " -> " + oneLine(c.After, absentAfter)
}

// oneLine returns a value as JSON, or the given text if there is no value. Placeholders of
// masked values have no quotes.
func oneLine(value any, absent string) string {
	if fields.IsMasked(value) {
		return fmt.Sprint(value)
	}
	return shownLeaf(value, absent)
}

// valueLines returns a value as lines that can be compared: the lines of a text, the items of a
// list, or the YAML of a large map.
func valueLines(value any) []string {
	switch v := value.(type) {
	case nil:
		return nil
	case string:
		if strings.Contains(v, "\n") {
			return textLines(v)
		}
	case []any:
		var lines []string
		for _, item := range v {
			// A script among the items takes several lines.
			lines = append(lines, strings.SplitAfter(shownLeaf(item, "null"), `\n`)...)
		}
		return lines
	case map[string]any:
		if encoded := shownLeaf(v, ""); len(encoded) > lineLimit {
			if text, err := yaml.JSONToYAML([]byte(encoded)); err == nil {
				return textLines(string(text))
			}
		}
	}
	return []string{shownLeaf(value, "")}
}

// textLines splits a text into lines. White space at their ends does not count.
func textLines(text string) []string {
	lines := strings.Split(strings.TrimRight(text, "\r\n"), "\n")
	for i, line := range lines {
		lines[i] = strings.TrimRight(line, " \t\r")
	}
	return lines
}

// visible replaces characters that a terminal would interpret instead of printing them.
func visible(line string) string {
	if !object.Deceives(line) {
		return line
	}
	var b strings.Builder
	for _, r := range line {
		if r == '\t' || unicode.IsPrint(r) {
			b.WriteRune(r)
		} else {
			fmt.Fprintf(&b, `\u%04x`, r)
		}
	}
	return b.String()
}
