package decrypt

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"

	"go.yaml.in/yaml/v3"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// separator is a line that begins a YAML document.
var separator = regexp.MustCompile(`(?m)^---(?:\s|$)`)

// documentsOf splits a YAML file at its separators, which stay with the document that they begin.
func documentsOf(text []byte) [][]byte {
	var documents [][]byte
	start := 0
	for _, at := range separator.FindAllIndex(text, -1) {
		if at[0] > start { // No document comes before a separator in the first line.
			documents = append(documents, text[start:at[0]])
			start = at[0]
		}
	}
	return append(documents, text[start:])
}

// metadataOf returns the metadata of SOPS in one YAML document; nil if there is none, or if the cluster decrypts it.
func metadataOf(document []byte) (*yaml.Node, error) {
	var root yaml.Node
	if err := yaml.NewDecoder(bytes.NewReader(document)).Decode(&root); err != nil {
		if errors.Is(err, io.EOF) {
			return nil, nil // The document is empty.
		}
		return nil, err
	}
	// root stands for the document, and its only child is the top-level value.
	if len(root.Content) != 1 || isDecryptedInCluster(root.Content[0]) {
		return nil, nil
	}

	// A chart may have values called "sops", too. Only a map with a field such as "mac" is the metadata.
	metadata := field(root.Content[0], "sops")
	for _, name := range metadataFields {
		if field(metadata, name) != nil {
			return metadata, nil
		}
	}
	return nil, nil
}

// isDecryptedInCluster reports whether the top-level value of a document is an object that must stay encrypted.
func isDecryptedInCluster(top *yaml.Node) bool {
	annotations := field(field(top, "metadata"), "annotations")
	return object.IsDecryptedInCluster(fieldText(top, "kind"), fieldText(annotations, object.DecryptAnnotation))
}

// fieldText returns the text of a field of a map; empty if it does not exist.
func fieldText(node *yaml.Node, name string) string {
	if value := field(node, name); value != nil {
		return value.Value
	}
	return ""
}

// field returns a field of a map; nil if it does not exist.
func field(node *yaml.Node, name string) *yaml.Node {
	if node == nil || node.Kind != yaml.MappingNode {
		return nil
	}
	// Content has keys and values in turn.
	for i := 0; i+1 < len(node.Content); i += 2 {
		if node.Content[i].Value == name {
			return node.Content[i+1]
		}
	}
	return nil
}

// encryptedSeparately reports whether the documents of a file were encrypted one by one and combined later, so that
// each is decrypted on its own. SOPS itself gives all documents of a file the same checksum.
func encryptedSeparately(documents [][]byte) (bool, error) {
	var checksums []string
	for _, document := range documents {
		metadata, err := metadataOf(document)
		if err != nil {
			return false, err
		}
		mac := fieldText(metadata, "mac")
		// A document in clear text counts with an empty checksum, so that it differs from the encrypted ones.
		// One with only comments does not count.
		if metadata != nil || hasContent(document) {
			checksums = append(checksums, mac)
		}
	}

	for _, mac := range checksums {
		if mac != checksums[0] {
			return true, nil
		}
	}
	return false, nil
}

// hasContent reports whether a document contains more than comments.
func hasContent(document []byte) bool {
	var root yaml.Node
	err := yaml.NewDecoder(bytes.NewReader(document)).Decode(&root)
	return err == nil && len(root.Content) > 0 && root.Content[0].ShortTag() != "!!null"
}

// refuseAliases returns an error if a text contains aliases. SOPS writes none, and its library
// would follow them without end or multiply them.
func refuseAliases(text []byte) error {
	decoder := yaml.NewDecoder(bytes.NewReader(text))
	for {
		var root yaml.Node
		err := decoder.Decode(&root)
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return unreadableError("YAML", err)
		}
		if alias := firstAlias(&root); alias != nil {
			return fmt.Errorf("line %d: the file is encrypted with SOPS, but contains a YAML alias, which SOPS never writes. Encrypt it again",
				alias.Line)
		}
	}
}

func firstAlias(node *yaml.Node) *yaml.Node {
	if node.Kind == yaml.AliasNode {
		return node
	}
	for _, child := range node.Content {
		if alias := firstAlias(child); alias != nil {
			return alias
		}
	}
	return nil
}
