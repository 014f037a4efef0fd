package postbuild

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// separator is a line between the documents of a patch.
var separator = regexp.MustCompile(`(?m)^---(?:[ \t]+#.*)?\r?$`)

// documentsOf splits a patch into its documents. It omits empty documents, unless all are empty.
func documentsOf(text string) []string {
	var documents []string
	for _, document := range separator.Split(text, -1) {
		if value, err := object.DecodeValue([]byte(document)); err == nil && value == nil {
			continue // The document is empty, or has only comments. An invalid one stays, so that its error is reported.
		}
		documents = append(documents, document)
	}
	if len(documents) == 0 {
		return []string{text} // The caller needs a first document, and then reports that it is no patch.
	}
	return documents
}

var yamlLine = regexp.MustCompile(`\bline \d+`)

// decodeDocument parses a document of a patch. The message of the parser may quote the patch, which may
// contain a secret. So the error only contains the line, or a number that is too large.
func decodeDocument(document string) (any, error) {
	value, err := object.DecodeValue([]byte(document))
	if err == nil {
		return value, nil
	}
	if strings.HasPrefix(err.Error(), "number ") {
		// The message is one of DecodeValue's own, such as "number … does not fit into 64 bits: quote it".
		return nil, err
	}

	where := ""
	if line := yamlLine.FindString(err.Error()); line != "" {
		where = " (" + line + ")"
	}
	return nil, fmt.Errorf("the patch is not valid YAML%s", where)
}
