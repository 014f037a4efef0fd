package object

import (
	"bytes"
	"fmt"
	"regexp"

	"go.yaml.in/yaml/v3"
)

// CheckAliases returns an error if the aliases of a YAML text would take much more memory than the
// text itself. Invalid YAML passes: whoever parses it reports the error.
//
// Call it before you decode a text. The YAML library counts values, but not the size that aliases expand to.
func CheckAliases(text []byte) error {
	if aliasGrowth(text) > maxAliasGrowth {
		return ErrAliasGrowth
	}
	return nil
}

// aliasGrowth returns the largest number of bytes by which aliases make a document of a text grow. Above
// maxAliasGrowth, it stops counting.
func aliasGrowth(text []byte) int {
	// The parser also reads UTF-16, in which hasName would miss the names.
	mayBeUTF16 := bytes.IndexByte(text, 0) >= 0
	mayHaveAliases := mayBeUTF16 || (hasName(text, '&') && hasName(text, '*'))
	if !mayHaveAliases {
		return 0
	}

	// The multiple of the text's length leaves room for a large document without any alias.
	room := 4 * len(text)
	growth := 0
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for growth <= maxAliasGrowth {
		var document yaml.Node
		if err := decoder.Decode(&document); err != nil {
			break // This is the end, or no YAML.
		}
		sizes := expansion{most: room + maxAliasGrowth, known: map[*yaml.Node]int{}}
		growth = max(growth, sizes.of(&document)-room)
	}
	return growth
}

// ErrAliasGrowth is the error of [CheckAliases]. It quotes nothing, and continues the name of the text.
var ErrAliasGrowth = fmt.Errorf("its YAML aliases (*name) expand to more than %d MiB: replace them with their content", maxAliasGrowth>>20)

// maxAliasGrowth is the number of bytes by which aliases may make a YAML text grow. Aliases of
// aliases multiply each other: a few hundred bytes can exhaust the memory of any machine.
const maxAliasGrowth = 4 << 20

// hasName reports whether a text may have an anchor (&name) or an alias (*name). Texts without both
// need no parsing.
func hasName(text []byte, indicator byte) bool {
	for {
		var found bool
		_, text, found = bytes.Cut(text, []byte{indicator})
		if !found {
			return false
		}
		if len(text) > 0 && anchorName.Match(text[:1]) {
			return true
		}
	}
}

// anchorName matches the characters that the parser allows in the name of an anchor.
var anchorName = regexp.MustCompile(`[\w-]`)

// expansion computes the size of a document with its aliases replaced by what they stand for.
type expansion struct {
	// most is the largest allowed size.
	most int
	// known has the sizes of the nodes with an anchor, so that each is counted only once for all its aliases.
	known map[*yaml.Node]int
}

// of returns the size of a node with its aliases expanded: the bytes of its values, and one for each node. Above
// the limit, it stops counting.
func (e expansion) of(node *yaml.Node) int {
	if node.Kind == yaml.AliasNode {
		node = node.Alias
	}
	if node == nil {
		return 0
	}
	if size, ok := e.known[node]; ok {
		return size
	}

	if node.Anchor != "" {
		e.known[node] = e.most + 1 // a node that contains itself has no end
	}
	size := len(node.Value) + 1
	for _, inner := range node.Content {
		size += e.of(inner)
		if size > e.most {
			size = e.most + 1
			break
		}
	}

	// Only a node with an anchor can be reached again.
	if node.Anchor != "" {
		e.known[node] = size
	}
	return size
}
