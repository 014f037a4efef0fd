package fields

import "slices"

// contains reports whether outer has all values of inner. Its maps may have further keys. They may also lack keys whose
// value is false, "" or [], because controllers drop these. Lists must have the same length and order.
func contains(outer, inner any) bool {
	switch part := inner.(type) {
	case nil:
		return true // A null asks for nothing.
	case map[string]any:
		whole, isMap := outer.(map[string]any)
		for key, value := range part {
			dropped := whole[key] == nil && IsZero(value)
			if !dropped && !contains(whole[key], value) {
				return false
			}
		}
		return isMap
	case []any:
		whole, isList := outer.([]any)
		return isList && slices.EqualFunc(whole, part, contains)
	}
	return outer == inner
}

// matchItems recognises the items of a list without keys among former ones, and returns their former indexes by their
// own. extended are the former items with the keys that others have added.
func matchItems(items, former, extended []any) map[int]int {
	m := matching{pairs: map[int]int{}, items: len(items), taken: make([]bool, len(former))}

	// The surest criterion comes first, because a pair is final. Equal items are paired in their order.
	for i, item := range items {
		isEqual := func(_, j int) bool { return contains(item, former[j]) && contains(former[j], item) }
		if equal := m.candidates(i, isEqual); len(equal) > 0 {
			m.pairs[i] = equal[0]
			m.taken[equal[0]] = true
		}
	}

	// For the other criteria, an item that could be one of several is none of them.
	hasSameName := func(i, j int) bool { return nameOf(items[i]) != "" && nameOf(items[i]) == nameOf(former[j]) }
	hasOnlyLostKeys := func(i, j int) bool { return contains(extended[j], items[i]) }
	hasOnlyGainedKeys := func(i, j int) bool { return contains(items[i], former[j]) }
	m.pairUnique(hasSameName)
	m.pairUnique(hasOnlyLostKeys)
	m.pairUnique(hasOnlyGainedKeys)
	return m.pairs
}

// nameOf returns the field "name" of a list item; empty if it has none.
func nameOf(item any) string {
	content, _ := item.(map[string]any)
	name, _ := content["name"].(string)
	return name
}

// matching pairs the indexes of items with those of former items.
type matching struct {
	// items is the number of items.
	items int
	// pairs has the former index of each recognised item, and taken says which former items are in a pair.
	pairs map[int]int
	taken []bool
}

// candidates returns the unpaired former items that fit the item i; nil if that item is already paired.
func (m matching) candidates(i int, fits func(i, j int) bool) (found []int) {
	_, paired := m.pairs[i]
	for j, taken := range m.taken {
		if !paired && !taken && fits(i, j) {
			found = append(found, j)
		}
	}
	return found
}

// pairUnique pairs each item that has a single candidate, unless that is also the only one of another item.
func (m matching) pairUnique(fits func(i, j int) bool) {
	// A new pair takes a candidate away from other items, so repeat until a round finds none.
	for before := -1; before < len(m.pairs); {
		before = len(m.pairs)
		wantedBy := map[int][]int{}
		for i := range m.items {
			if found := m.candidates(i, fits); len(found) == 1 {
				wantedBy[found[0]] = append(wantedBy[found[0]], i)
			}
		}

		for j, by := range wantedBy {
			if len(by) == 1 {
				m.pairs[by[0]] = j
				m.taken[j] = true
			}
		}
	}
}
