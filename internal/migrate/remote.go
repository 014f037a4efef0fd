package migrate

import (
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/hcl/v2"
)

// remoteNotes names the modules with releases that terraform init has installed for this one, and that are
// not converted. It also returns their number. The notes omit the source, which can contain a token.
func (m *module) remoteNotes() (notes []Note, count int) {
	// Key has the names of the calls that lead to a module, separated by dots.
	var installed struct {
		Modules []struct {
			Key string `json:"Key"`
			Dir string `json:"Dir"`
		} `json:"Modules"`
	}
	list := filepath.Join(m.folder, ".terraform", "modules", "modules.json")
	content, err := os.ReadFile(list)
	if err == nil {
		err = json.Unmarshal(content, &installed)
	}
	r := report{subject: "module"}
	// The list does not exist before terraform init, or in a module that is only called.
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		r.note(hcl.Range{Filename: list, Start: hcl.InitialPos},
			"This file cannot be read, so remote modules may have further releases: %v. Delete it, and run terraform init.", err)
	}

	for _, entry := range installed.Modules {
		call, found := m.remoteCall(strings.Split(entry.Key, "."))
		if !found {
			continue // The module is in the directory, or is no longer called.
		}

		folder := filepath.FromSlash(entry.Dir)
		if !filepath.IsAbs(folder) {
			folder = filepath.Join(m.folder, folder)
		}
		r.subject = "module." + strings.ReplaceAll(entry.Key, ".", ".module.")
		has, err := hasRelease(folder)
		switch {
		case err != nil:
			r.note(call.DefRange(), "This module cannot be read, so it may have further releases: %v. Run terraform init.", err)
		case has:
			count++
			r.note(call.DefRange(), "This module has a helm_release, but its source is not in this directory. "+
				"Copy the module here, change source, and run the command again.")
		}
	}
	return r.notes, count
}

// remoteCall returns the first of a chain of calls that leaves the directory, and whether there is one. names are
// those of the module blocks, from the outermost one. Terraform's list can be out of date, so the code decides.
func (m *module) remoteCall(names []string) (block, bool) {
	for _, name := range names {
		calls := m.blocks("module", name)
		if len(calls) == 0 {
			break // The call was removed after terraform init.
		}
		m = m.called[calls[0].Block]
		if m == nil { // The source of this call is not in the directory.
			return calls[0], true
		}
	}
	return block{}, false
}

// hasRelease reports whether the module in a folder has a helm_release. It skips subfolders, such as examples.
func hasRelease(folder string) (bool, error) {
	entries, err := os.ReadDir(folder)
	if err != nil {
		return false, err
	}

	m := &module{folder: folder}
	for _, entry := range entries {
		if entry.IsDir() || strings.HasPrefix(entry.Name(), ".") {
			continue
		}
		if err := m.read(filepath.Join(folder, entry.Name())); err != nil {
			return false, err
		}
	}

	inJSON := slices.ContainsFunc(m.json, func(raw rawFile) bool {
		return strings.Contains(raw.text, strconv.Quote(releaseType))
	})
	return inJSON || len(m.blocks("resource", releaseType)) > 0, nil
}
