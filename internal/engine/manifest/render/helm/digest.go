package helm

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"hash"
	"maps"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
)

// digest identifies a content in the [Cache].
type digest [sha256.Size]byte

// hashedFiles are the files that were hashed last. Comparing them is much faster than hashing them for each pass.
type hashedFiles struct {
	files  []helmlib.File
	digest digest
}

// digestOf returns the digest of the names and contents of files. It only hashes them if they differ from the last
// ones.
func (h *hashedFiles) digestOf(files []helmlib.File) digest {
	sameFile := func(a, b helmlib.File) bool { return a.Name == b.Name && bytes.Equal(a.Data, b.Data) }
	if !slices.EqualFunc(files, h.files, sameFile) {
		sum := sha256.New()
		for _, file := range files {
			sum.Write(fmt.Appendf(nil, "%q%d:", file.Name, len(file.Data)))
			sum.Write(file.Data)
		}
		h.digest = digest(sum.Sum(nil))
	}
	h.files = files
	return h.digest
}

// digestOfValue identifies decoded JSON. Templates can tell 1 from 1.0, and an empty map from none, so these differ.
func digestOfValue(value any) digest {
	sum := sha256.New()
	hashValue(sum, value)
	return digest(sum.Sum(nil))
}

// hashValue writes a value to a hash. Each part begins with its type, and with its length if that varies, so that no
// two values give the same bytes.
func hashValue(sum hash.Hash, value any) {
	switch v := value.(type) {
	case map[string]any:
		fmt.Fprintf(sum, "{%t%d:", v == nil, len(v))
		for _, key := range slices.Sorted(maps.Keys(v)) {
			hashValue(sum, key)
			hashValue(sum, v[key])
		}
	case []any:
		fmt.Fprintf(sum, "[%t%d:", v == nil, len(v))
		for _, item := range v {
			hashValue(sum, item)
		}
	case string:
		fmt.Fprintf(sum, "'%d:%s", len(v), v)
	default:
		fmt.Fprintf(sum, "(%T %#[1]v)", v)
	}
}
