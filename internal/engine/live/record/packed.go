package record

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"io"
)

// unpackLimit is the size in bytes up to which private state is unpacked. It is twice what the objects of a
// component may have, of which private state keeps only a small part.
const unpackLimit = 128 << 20

// PackedPrivate is a [Private] that is written compressed. [Private.UnmarshalJSON] reads both forms.
//
// The size matters, because Terraform encodes private state twice in base64, and that of each chart lists all kinds
// of the cluster.
type PackedPrivate Private

// MarshalJSON leaves the number of the format readable, so that an earlier provider asks for an upgrade.
func (m PackedPrivate) MarshalJSON() ([]byte, error) {
	packed, err := encode(privateFields(m))
	if err != nil {
		return nil, err
	}
	return json.Marshal(storedPrivate{Schema: SchemaVersion, Packed: packed})
}

// unpack reads the fields of a [PackedPrivate].
func (m *privateFields) unpack(packed []byte) error {
	reader, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return err
	}
	text, err := ReadUnpacked(reader)
	if err != nil {
		return err
	}

	if json.Unmarshal(text, m) != nil {
		// The parser's own error could quote the content.
		return errNotOurFormat
	}
	return nil
}

// ReadUnpacked reads private state from a decompressor. Its limit keeps a damaged state from exhausting the memory.
func ReadUnpacked(reader io.Reader) ([]byte, error) {
	text, err := io.ReadAll(io.LimitReader(reader, unpackLimit+1))
	if len(text) > unpackLimit {
		return nil, fmt.Errorf("it has more than %d MiB when it is unpacked", unpackLimit>>20)
	}
	return text, err
}
