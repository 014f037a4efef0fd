package postbuild

import (
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// documentsOf splits a patch into its documents. It omits empty documents, unless all are empty.
func documentsOf(text string) []object.Document {
	documents := slices.DeleteFunc(object.Documents([]byte(text)), func(document object.Document) bool {
		value, err := document.Value()
		return err == nil && value == nil // An invalid document stays, so that its error is reported.
	})
	if len(documents) == 0 {
		return []object.Document{{}} // The caller needs a first document, and then reports that it is no patch.
	}
	return documents
}

// decodeDocument parses a document of a patch. Its error does not quote the patch, which may contain a secret, except
// for a number that is too large.
func decodeDocument(document object.Document) (any, error) {
	value, err := document.Value()
	if err == nil {
		return value, nil
	}
	if strings.HasPrefix(err.Error(), "number ") {
		// The message is one of DecodeValue's own, such as "number … does not fit into 64 bits: quote it".
		return nil, err
	}
	return nil, fmt.Errorf("the patch is not valid YAML (%s)", object.UnquotedReason(err))
}
