package judge

import (
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

// texts returns the lines of a difference that have one of the signs.
func (f field) texts(signs string) (texts []string) {
	for _, line := range f.lines {
		if strings.IndexByte(signs, line.sign) >= 0 {
			texts = append(texts, line.text)
		}
	}
	return texts
}

// asWholeMap converts the lines of a map that is added or removed as a whole to two sides.
func (f field) asWholeMap() (converted field, ok bool) {
	for _, sign := range []string{"+", "-"} {
		texts := f.texts(sign)
		if len(texts) == 0 || len(texts) < len(f.lines) || f.abridged {
			continue
		}
		text, err := yaml.YAMLToJSON([]byte(strings.Join(texts, "\n") + "\n"))
		whole, _, ok := readSide(string(text))
		if _, isMap := whole.value.(map[string]any); err != nil || !ok || !isMap {
			return f, false
		}
		f.lines, f.before, f.after = nil, side{absent: true}, whole
		if sign == "-" {
			f.before, f.after = f.after, f.before
		}
		return f, true
	}
	return f, false
}

// items returns the items of a list that have one of the signs. It leaves out excerpts, and items that take several lines.
func (f field) items(signs string) (items []any) {
	for _, text := range f.texts(signs) {
		if item, rest, ok := readSide(text); ok && rest == "" {
			items = append(items, item.value)
		}
	}
	return items
}

// listFollows reports whether a list has changed as the lines say. was is its value before the apply.
func (f field) listFollows(was any, list []any) bool {
	for _, text := range f.texts("+") {
		// A line of a script. Other parts of an item are interrupted by its defaults.
		isPlain := !strings.Contains(strings.ReplaceAll(text, `\"`, ""), `"`) && strings.HasSuffix(text, `\n`)
		if isPlain && !hasExcerpt(encoded(list), text) {
			return false
		}
	}
	if f.abridged {
		return holds(list, f.items("+ "))
	}
	former, _ := was.([]any)
	return holds(list, f.items("+ ")) && !keepsItem(former, list, f.items("-"), f.items("+"))
}

// keepsItem reports whether a list has a removed item as often as before. An item that looks like an added one
// may be that one.
func keepsItem(before, after, removed, added []any) bool {
	return slices.ContainsFunc(removed, func(item any) bool {
		count := func(list []any) int {
			return len(slices.DeleteFunc(slices.Clone(list), func(live any) bool {
				return !holds(live, item) || slices.ContainsFunc(added, func(other any) bool { return holds(live, other) })
			}))
		}
		return !isMasked(item) && !asksForDefault(item) && count(after) > 0 && count(after) >= count(before)
	})
}

// textFollows reports whether a single value has changed as the lines say.
func (f field) textFollows(was, is any) bool {
	if !hasLines(is, f.texts("+")) {
		return false
	}
	count := func(value any, line string) int {
		text, _ := value.(string)
		lines := append(strings.Split(text, "\n"), encoded(value))
		return len(slices.DeleteFunc(lines, func(other string) bool { return strings.TrimRight(other, " \t\r") != line }))
	}
	return f.abridged || !slices.ContainsFunc(f.texts("-"), func(line string) bool {
		moves := slices.Contains(f.texts("+"), line)
		return line != "" && !moves && count(is, line) > 0 && count(is, line) >= count(was, line)
	})
}

// hasLines reports whether a single value contains lines of a difference. A text on one line is printed as JSON.
func hasLines(value any, lines []string) bool {
	text, _ := value.(string)
	return !slices.ContainsFunc(lines, func(line string) bool { return !hasExcerpt(text, line) && !hasExcerpt(encoded(value), line) })
}

// hasExcerpt reports whether a text contains a line of a difference, as far as that can be read. White space does not
// count, because the plan gives each field of long JSON a line.
func hasExcerpt(text, line string) bool {
	squeeze := func(text string) string { return strings.Join(strings.Fields(text), "") }
	if mask.MatchString(line) {
		return true
	}
	line, _, _ = strings.Cut(strings.TrimPrefix(line, ellipsis), ellipsis)
	line, _, _ = strings.Cut(line, "-*") // It stands for the hash of a generated Secret.
	line, _, _ = strings.Cut(line, `\u`) // It stands for a character that cannot be seen.
	return strings.Contains(squeeze(text), squeeze(line))
}
