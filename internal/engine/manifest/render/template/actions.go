package template

import (
	"bytes"
	"cmp"
	"io/fs"
	"path"
	"slices"

	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
)

// HasActions reports whether any file contains "{{", or another left delimiter of the settings. Otherwise,
// nothing can read a value. A file that cannot be read may contain one.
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
			delimiters = append(delimiters, cmp.Or(settings.left, "{{"))
		}
	}
	return slices.ContainsFunc(names, func(name string) bool {
		text, err := fs.ReadFile(files, name)
		text = object.UTF8(text)
		if err != nil {
			return true
		}
		if path.Base(name) == ConfigFile {
			return false
		}
		return slices.ContainsFunc(delimiters, func(left string) bool { return bytes.Contains(text, []byte(left)) })
	})
}
