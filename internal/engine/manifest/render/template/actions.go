package template

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// HasActions reports whether any file contains "{{", or a left delimiter that a [ConfigFile] sets. If none does, no
// template can read the user's values. In doubt, as for an unreadable file, it returns true.
func HasActions(files fs.FS) bool {
	names, err := filesBelow(files, ".")
	if err != nil {
		return true
	}

	in := Input{FS: files, Origin: func(name string) object.Origin { return object.Origin{File: name} }}
	delimiters := []string{"{{"}
	for _, name := range names {
		if path.Base(name) == ConfigFile {
			settings, _ := readConfig(in, path.Dir(name)) // The evaluation reports invalid settings.
			delimiters = append(delimiters, cmp.Or(settings.leftDelimiter, "{{"))
		}
	}

	return slices.ContainsFunc(names, func(name string) bool {
		text, err := fs.ReadFile(files, name)
		text = object.UTF8(text)
		if err != nil {
			return true
		}
		if path.Base(name) == ConfigFile {
			// This file is no template, and contains a delimiter because it sets it.
			return false
		}
		return slices.ContainsFunc(delimiters, func(left string) bool { return bytes.Contains(text, []byte(left)) })
	})
}
