package diff

import (
	"slices"
	"strconv"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
)

// Counterpart returns the JSON pointer to the same field in another state of an object. A variable in env keeps
// its name, but not its index, so list items are matched as [Compare] does. ok is false if the other state lacks
// such an item.
func Counterpart(pointer string, own, other any) (translated string, ok bool) {
	for _, token := range strings.Split(pointer, "/")[1:] {
		step := "/" + token
		items := jsonvalue.Items(own)
		own, _ = jsonvalue.ValueAt(own, step)

		// Only the index of a list item is translated. The key of a map stays, even if it is a number.
		index, err := strconv.Atoi(token)
		isItem := err == nil && 0 <= index && index < len(items)
		if isItem {
			index = sameItem(index, items, jsonvalue.Items(other))
			if index < 0 {
				return "", false
			}
			step = "/" + strconv.Itoa(index)
		}

		other, _ = jsonvalue.ValueAt(other, step)
		translated += step
	}
	return translated, true
}

// sameItem returns the index of own[index] in the other list. It is -1 if the items have names, and the other list
// lacks this one. An item that cannot be recognised keeps its index.
func sameItem(index int, own, other []any) int {
	if key := identifyingKey(own, other); key != "" {
		name := JSON(jsonvalue.At(own[index], key))
		return slices.IndexFunc(other, func(item any) bool { return JSON(jsonvalue.At(item, key)) == name })
	}

	// The secrets among the args of a container have no names, but a new flag leaves their order as it is.
	// So if both lists have equally many masked items, the second one here is the second one there.
	ownMasks := maskIndexes(own)
	otherMasks := maskIndexes(other)
	if rank := slices.Index(ownMasks, index); rank >= 0 && len(ownMasks) == len(otherMasks) {
		return otherMasks[rank]
	}
	return index
}

// maskIndexes returns the indexes of the items that stand for secrets.
func maskIndexes(list []any) (indexes []int) {
	for i, item := range list {
		if IsHidden(item) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}
