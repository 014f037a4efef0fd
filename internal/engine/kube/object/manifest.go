package object

import (
	"fmt"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// Manifest is one object as a source renders it.
type Manifest struct {
	Object *unstructured.Unstructured
	Origin Origin
	// Hook is nil unless the object runs as a Helm hook.
	Hook *Hook
	// UnlessExists means that templates omit the object once it exists.
	UnlessExists bool
	// Substituted are the fields that variables have filled.
	Substituted []Substituted
	// Notes tell the user what the post-build has done to the object.
	Notes []string
}

// ID returns the identity of the object as it is written.
func (m Manifest) ID() ID { return IDOf(m.Object) }

// Origin says where a manifest was written. Error messages name it.
type Origin struct {
	// File is the path within the source, or `files["name"]` for an inline one.
	File string
	// Document is the number of the YAML document in the file, from 1; 0 if it is unknown.
	Document int
	// Line is the first line of the document in the file as its author wrote it, or the line of a
	// problem, from 1. It is 0 if it is unknown, as in a chart.
	Line int
	// Folder is the part of a Helm chart that the file belongs to; empty for other sources.
	Folder ChartFolder
}

// ChartFolder is a folder with manifests in a Helm chart or in one of its subcharts.
type ChartFolder string

// The folders of a chart.
const (
	ChartTemplates ChartFolder = "templates"
	ChartCRDs      ChartFolder = "crds"
)

// String returns the origin as it reads in an error message.
func (o Origin) String() string {
	switch {
	case o.File == "":
		return "the rendered manifests"
	case o.Document == 0 && o.Line == 0:
		return o.File
	case o.Document == 0:
		return fmt.Sprintf("%s, line %d", o.File, o.Line)
	case o.Line == 0:
		return fmt.Sprintf("%s, document %d", o.File, o.Document)
	default:
		return fmt.Sprintf("%s, document %d, line %d", o.File, o.Document, o.Line)
	}
}

// Error is a problem of one manifest. ID is empty if the document could not be read far enough to
// know it.
type Error struct {
	ID     ID
	Origin Origin
	Err    error
}

func (e *Error) Error() string {
	if e.ID.Kind == "" || e.ID.Name == "" {
		return fmt.Sprintf("%s: %v", e.Origin, e.Err)
	}
	return fmt.Sprintf("%s, from %s: %v", e.ID, e.Origin, e.Err)
}

func (e *Error) Unwrap() error { return e.Err }
