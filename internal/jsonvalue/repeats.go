package jsonvalue

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

// Repeats are JSON pointers to list items that equal the item before them, in the order of the document.
// Each index counts all items, including the repeated ones.
//
// For example, a chart writes a variable twice into env. Server-side apply refuses that, so the repeat is dropped.
type Repeats []string

// RepeatsIn finds the maps that repeat the item before them. chosen gets the pointer to a list, and says whether
// its repeats count.
func RepeatsIn(content map[string]any, chosen func(list string) bool) (found Repeats) {
	var visit func(value any, at Path)
	visit = func(value any, at Path) {
		switch v := value.(type) {
		case map[string]any:
			for _, key := range slices.Sorted(maps.Keys(v)) {
				visit(v[key], append(at, key))
			}
		case []any:
			for i, item := range v {
				// Other items can be repeated on purpose, such as -v in a container's args.
				_, isMap := item.(map[string]any)
				isRepeat := isMap && i > 0 && reflect.DeepEqual(item, v[i-1])
				if isRepeat && chosen(at.Pointer()) {
					found = append(found, append(at, strconv.Itoa(i)).Pointer())
				} else {
					visit(item, append(at, strconv.Itoa(i)))
				}
			}
		}
	}

	visit(content, nil)
	return found
}

// Drop returns an object without the repeated items. It does not change its argument.
func (r Repeats) Drop(content map[string]any) map[string]any {
	if len(r) == 0 {
		return content
	}

	gone := map[string]bool{}
	for _, pointer := range r {
		gone[pointer] = true
	}
	kept, _ := without(content, "", gone).(map[string]any)
	return kept
}

// Restore is the reverse of [Repeats.Drop].
func (r Repeats) Restore(dropped map[string]any) map[string]any {
	return r.RestoreAsIn(dropped, dropped)
}

// RestoreAsIn is [Repeats.Restore] for a later state of the object that Drop has returned as dropped. It leaves a list
// alone if that has gained or lost items since then, because another item may have the index now.
func (r Repeats) RestoreAsIn(later, dropped map[string]any) map[string]any {
	if len(r) == 0 {
		return later
	}

	// With nothing to leave out, without makes a deep copy.
	restored, _ := without(later, "", nil).(map[string]any)
	for _, pointer := range r {
		list, i := splitIndex(pointer)
		items := listAt(restored, list)

		// later and dropped lack all repeats, so a nested list can be at another index there.
		shifted := r.Shift(list)
		sameLength := len(listAt(later, shifted)) == len(listAt(dropped, shifted))
		hasOriginal := i > 0 && i <= len(items) // the item before the repeat, which is copied
		if sameLength && hasOriginal {
			SetValueAt(restored, list, slices.Insert(items, i, without(items[i-1], "", nil)))
		}
	}
	return restored
}

// Shift returns where the value at a pointer is after [Repeats.Drop]. A repeated item leads to the one that stays.
func (r Repeats) Shift(pointer string) string {
	// Begin with the last repeat, because removing it does not move the earlier ones.
	for _, repeat := range slices.Backward(r) {
		list, droppedIndex := splitIndex(repeat)
		rest, within := strings.CutPrefix(pointer, list+"/")
		token, _, _ := strings.Cut(rest, "/")
		i, err := strconv.Atoi(token)
		if within && err == nil && i >= droppedIndex {
			// The pointer leads through the dropped item or a later one of the same list.
			pointer = list + "/" + strconv.Itoa(i-1) + rest[len(token):]
		}
	}
	return pointer
}

// Lists returns the pointers to the lists that have repeated items.
func (r Repeats) Lists() (lists []string) {
	for _, pointer := range r {
		list, _ := splitIndex(pointer)
		lists = append(lists, list)
	}
	return Union(lists)
}

// splitIndex splits a pointer such as /env/2 into /env and 2. An invalid index becomes 0.
func splitIndex(pointer string) (list string, index int) {
	last := max(strings.LastIndex(pointer, "/"), 0)
	index, _ = strconv.Atoi(strings.TrimPrefix(pointer[last:], "/")) // No repeated item has the index 0.
	return pointer[:last], index
}

func listAt(content map[string]any, pointer string) []any {
	value, _ := ValueAt(content, pointer)
	items, _ := value.([]any)
	return items
}
