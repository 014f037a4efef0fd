package report

import (
	"fmt"
	"maps"
	"path"
	"reflect"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// takeDocuments removes the documents that Terraform marks as a whole from the attributes of a state, and returns them. One
// secret in templatefile or yamlencode marks all of its result. So the names and versions in it are no secrets.
func takeDocuments(inputs map[string]any, marks any) (documents []any) {
	takes := func(value, mark any) bool {
		isMap := func(layer any) bool { _, ok := layer.(map[string]any); return ok }
		return isMarked(mark) && slices.ContainsFunc(valuesLayers(value), isMap)
	}

	if layers, isList := inputs["values"].([]any); isList {
		for i, layer := range layers {
			if takes(layer, markOfItem(markOf(marks, "values"), i)) {
				documents = append(documents, layer)
				layers[i] = nil
			}
		}
	} else if takes(inputs["values"], markOf(marks, "values")) {
		documents = append(documents, inputs["values"])
		delete(inputs, "values")
	}

	for i, item := range jsonvalue.Items(jsonvalue.At(inputs, "post_build", "patch")) {
		patch, _ := item.(map[string]any)
		if takes(patch["patch"], markOf(markOfItem(markOf(marks, "post_build", "patch"), i), "patch")) {
			documents = append(documents, patch["patch"])
			delete(patch, "patch")
		}
	}

	// A template is no valid YAML, so the name of a file decides.
	files, _ := jsonvalue.At(inputs, "source", "files").(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if isMarked(marks, "source", "files", name) && slices.Contains([]string{".yaml", ".yml"}, path.Ext(name)) {
			documents = append(documents, files[name])
			delete(files, name)
		}
	}
	return documents
}

// changesMarkedDocument reports whether the apply has a document that is marked as a whole, and that the state lacks.
func (r resourceChange) changesMarkedDocument() bool {
	is := takeDocuments(rawAttributes(r.Change.After), r.Change.AfterSensitive)
	return len(is) > 0 && !reflect.DeepEqual(is, takeDocuments(rawAttributes(r.Change.Before), r.Change.BeforeSensitive))
}

// Advice says why the report hides values that are no secrets, and how to see them. It is empty if there are none.
func (r *Report) Advice() string {
	var addresses []string
	for _, c := range r.Components {
		if c.hidesDocument {
			addresses = append(addresses, c.Address)
		}
	}
	if len(addresses) == 0 {
		return ""
	}
	return fmt.Sprintf("Some values of %s are hidden, because Terraform marks a whole document as sensitive. "+
		"That happens if templatefile or yamlencode gets a secret. To see the other values, move the secret to sensitive_values.",
		phrase.FirstOf(addresses, 3))
}
