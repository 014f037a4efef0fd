package source

import (
	"bytes"
	"path"
	"slices"
	"strings"
	"unicode/utf8"
)

// FileUses says how a rendering uses the selected files.
//
// Checkouts of one commit differ between machines: git on Windows writes CRLF, and file managers leave
// files behind. Neither may change the digest, because a new digest runs the hooks of an upgrade.
type FileUses interface {
	// IsOnlyParsed reports whether a file is a manifest or a template whose bytes reach no object.
	IsOnlyParsed(name string) bool
	// IsNamed reports whether a template or a generator asks for the content of a file by its name.
	IsNamed(name string) bool
}

// IsPortable reports whether the selection has neither CRLF nor files of an operating system.
func (s *Selection) IsPortable() bool {
	for name, content := range s.withFetched(s.own) {
		if isSystemFile(name) || hasWindowsLines(content) {
			return false
		}
	}
	return true
}

// Portable returns the selection that every checkout of the same files has.
func (s *Selection) Portable(uses FileUses) *Selection {
	portable := *s
	portable.uses = uses
	portable.assemble()
	return &portable
}

// normalise removes what depends on the machine from files, if the selection is one of [Selection.Portable]. It
// changes the map, and returns it.
func (s *Selection) normalise(files map[string][]byte) map[string][]byte {
	if s.uses == nil {
		return files
	}

	for name, content := range files {
		switch {
		case isSystemFile(name) && !s.uses.IsNamed(name):
			delete(files, name)
		case hasWindowsLines(content) && s.uses.IsOnlyParsed(name):
			files[name] = bytes.ReplaceAll(content, []byte("\r\n"), []byte("\n"))
		}
	}
	return files
}

// hasWindowsLines reports whether a text has CRLF. Git leaves UTF-16 as it is, like any binary file.
func hasWindowsLines(content []byte) bool {
	return bytes.Contains(content, []byte("\r\n")) && utf8.Valid(content)
}

// systemFiles are what the file managers of macOS, Windows and KDE write into folders, in lower case.
var systemFiles = []string{".ds_store", "thumbs.db", "ehthumbs.db", "desktop.ini", ".directory"}

// isSystemFile reports whether an operating system or a tool has written a file. macOS keeps the attributes of a
// file in one that begins with "._". Terragrunt lists absolute paths in each folder that it copies.
func isSystemFile(name string) bool {
	base := strings.ToLower(path.Base(name))
	return slices.Contains(systemFiles, base) || strings.HasPrefix(base, "._") || strings.HasPrefix(base, ".terragrunt-")
}
