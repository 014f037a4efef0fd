// Package migrate rewrites the helm_release resources of a Terraform configuration into components.
//
// It works on the text alone, and knows neither the state nor the values of variables. So it converts a
// release only if no value makes the result deploy other objects. A null that the code does not show fails the plan.
// So does an option without a counterpart, if a caller turns it on.
// The exception is the order of computed set blocks, which the Helm provider 2.x does not define. They get a note.
//
// A release "stays" if it is not converted: its helm_release block remains as it is, and a note gives the reason.
package migrate

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/hashicorp/hcl/v2"
)

// Options describe the environment in which Terraform runs.
type Options struct {
	// Namespace is the namespace of releases that set none. If it is empty, that is "default".
	Namespace string
}

// A Result describes a migration that is not written yet.
type Result struct {
	Changes []Change
	Notes   []Note
	// Converted and Unconverted count the helm_release blocks.
	Converted, Unconverted int
	// Remote counts the installed modules with further releases, whose sources are not in the directory.
	Remote int
}

// A Note tells the user why a release stays, or what to do or check after a conversion. Nothing else gets a note.
type Note struct {
	File    string
	Line    int
	Subject string // such as helm_release.web
	Text    string
	// Stays is true if the note is a reason why the release is not converted.
	Stays bool
}

func (n Note) String() string {
	if n.Stays {
		return fmt.Sprintf("%s:%d: %s stays: %s", n.File, n.Line, n.Subject, n.Text)
	}
	return fmt.Sprintf("%s:%d: %s: %s", n.File, n.Line, n.Subject, n.Text)
}

// A report collects the notes about one subject. obstacles are the reasons why a release cannot be converted.
type report struct {
	subject          string
	notes, obstacles []Note
}

// note tells the user what to do or check. The release is converted all the same.
func (r *report) note(at hcl.Range, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.notes = append(r.notes, Note{File: at.Filename, Line: at.Start.Line, Subject: r.subject, Text: text})
}

// refuse records a reason why the release cannot be converted. One such reason leaves the whole release as it is.
func (r *report) refuse(at hcl.Range, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	r.obstacles = append(r.obstacles,
		Note{File: at.Filename, Line: at.Start.Line, Subject: r.subject, Text: text, Stays: true})
}

// Directory converts the modules in a directory and below it. It writes nothing.
func Directory(root string, options Options) (*Result, error) {
	options.Namespace = cmp.Or(options.Namespace, "default")
	modules, err := load(root)
	if err != nil {
		return nil, err
	}

	// Decide for all releases whether they can be converted, before the first edit is planned.
	result := &Result{}
	var converted []*release
	for _, m := range modules {
		remote, count := m.remoteNotes()
		result.Notes = slices.Concat(result.Notes, m.rawFileNotes(), remote)
		result.Remote += count

		for _, r := range m.releases(options) {
			r.examine()
			if len(r.obstacles) > 0 {
				result.Notes = append(result.Notes, r.obstacles...)
				result.Unconverted++
				continue
			}
			result.Notes = append(result.Notes, r.notes...)
			converted = append(converted, r)
		}
	}
	result.Converted = len(converted)
	result.Notes = append(result.Notes, loadBalancerNotes(modules, converted)...)

	// References come first, because the other steps copy expressions that contain them.
	repairReferences(converted)
	var needed wiring // the provider blocks and requirements, which several releases can share
	for _, r := range converted {
		r.rewrite()
		needed.merge(r.wiring)
	}
	result.Notes = append(result.Notes, needed.addToFiles()...)

	slices.SortStableFunc(result.Notes, func(a, b Note) int {
		return cmp.Or(cmp.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	result.Notes = slices.Compact(result.Notes)

	result.Changes, err = changesOf(root, modules)
	if err != nil {
		return nil, err
	}
	return result, nil
}
