package migrate

import (
	"cmp"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A helmVersion is a major version of the Helm provider.
type helmVersion int

const (
	unclearVersion helmVersion = iota
	version2
	version3
	// bothVersions means that the callers of a module use different versions.
	bothVersions
)

// helmVersion returns the version for which the release is written. findProviders must have run before.
func (r *release) helmVersion() helmVersion {
	own := versionBySyntax(r.Body, "set", "set_list", "set_sensitive", "set_wo", "postrender")
	if own != unclearVersion {
		return own
	}

	// Otherwise, look at its provider blocks, and at each module on the way from the release to them.
	var signs []helmVersion
	for _, b := range r.wiring.providers {
		signs = append(signs, versionBySyntax(b.Body, "kubernetes", "registry", "registries", "experiments"))
	}
	for _, u := range r.wiring.uses {
		signs = append(signs, cmp.Or(u.at.module.requiredVersion(), u.at.module.lockedVersion()))
	}

	if slices.Contains(signs, version2) && slices.Contains(signs, version3) {
		return bothVersions
	}
	return cmp.Or(signs...) // the first one that is not unclearVersion
}

// versionBySyntax looks for names that are blocks in 2.x, and arguments in 3.x.
func versionBySyntax(body *hclsyntax.Body, names ...string) helmVersion {
	switch {
	case slices.ContainsFunc(body.Blocks, func(b *hclsyntax.Block) bool {
		return slices.Contains(names, blockTypeOf(b))
	}):
		return version2
	case slices.ContainsFunc(names, func(name string) bool { return body.Attributes[name] != nil }):
		return version3
	}
	return unclearVersion
}

// requiredVersion returns the version to which required_providers limits the Helm provider.
func (m *module) requiredVersion() helmVersion {
	terraform, required := m.requirements()
	if required == nil || argument(required.Body, helmProvider) == nil {
		return unclearVersion
	}

	// The entry is an object with a version, or in older code the constraint itself.
	entry := argument(required.Body, helmProvider)
	return versionByConstraint(cmp.Or(terraform.file.fieldsOf(entry).items["version"], entry))
}

// lockedVersion returns the version of the Helm provider in the lock file. A missing or invalid file shows none.
func (m *module) lockedVersion() helmVersion {
	path := filepath.Join(m.folder, ".terraform.lock.hcl")
	content, err := os.ReadFile(path)
	if err != nil {
		return unclearVersion
	}
	lock, err := parse(path, string(content))
	if err != nil {
		return unclearVersion
	}

	for _, b := range lock.body.Blocks {
		if len(b.Labels) == 1 && strings.HasSuffix(b.Labels[0], "/hashicorp/helm") {
			return versionByConstraint(argument(b.Body, "version"))
		}
	}
	return unclearVersion
}

// These match a part of a constraint that excludes the other major version.
var (
	onlyVersion2 = regexp.MustCompile(`^((=|~>|<=?)?2\b|<3(\.0)*$)`)
	onlyVersion3 = regexp.MustCompile(`^(=|~>|>=?)?3\b`)
)

// versionByConstraint returns the only major version that a constraint such as ">= 2.9, < 3.0.0" allows.
func versionByConstraint(e hclsyntax.Expression) helmVersion {
	text, _ := constantText(e)
	parts := strings.Split(strings.ReplaceAll(text, " ", ""), ",")
	switch {
	case slices.ContainsFunc(parts, onlyVersion2.MatchString):
		return version2
	case slices.ContainsFunc(parts, onlyVersion3.MatchString):
		return version3
	}
	return unclearVersion
}
