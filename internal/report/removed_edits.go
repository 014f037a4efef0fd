package report

import (
	"github.com/kubewave/terraform-provider-component/internal/diff"
	"github.com/kubewave/terraform-provider-component/internal/overview"
	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// removedEditFields returns the fields that people have added to an object, and that the apply removes. A saved plan
// has their authors, but not their values.
func removedEditFields(edits []overview.RemovedEdit) (fields []Field) {
	for _, edit := range edits {
		line := diff.Line{Sign: "-", Text: phrase.Visible(edit.Origin())}
		fields = append(fields, Field{Path: edit.Path, Lines: []diff.Line{line}})
	}
	return fields
}
