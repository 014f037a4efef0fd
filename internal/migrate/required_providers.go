package migrate

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2/hclsyntax"
)

const providerSource = "kubewave/component"

// requirements returns the block required_providers of a module, and the block terraform for it. Each can be
// missing. A module has at most one such block outside its override files.
func (m *module) requirements() (terraform block, required *hclsyntax.Block) {
	for _, b := range m.blocks("terraform") {
		name := strings.TrimSuffix(filepath.Base(b.file.path), filepath.Ext(b.file.path))
		if name == "override" || strings.HasSuffix(name, "_override") {
			continue
		}

		for _, nested := range b.Body.Blocks {
			if nested.Type == "required_providers" {
				return b, nested
			}
		}
		if terraform.Block == nil {
			// If no block has requirements, they are added to the first one.
			terraform = b
		}
	}
	return terraform, nil
}

// checkRequirements refuses the release if a module cannot require this provider.
func (r *release) checkRequirements(m *module) {
	for _, raw := range m.json {
		for _, word := range []string{`"required_providers"`, `"helm"`} {
			if at, found := raw.find(word); found {
				r.refuse(at, "A JSON file declares providers, and such files are not converted.")
				break
			}
		}
	}

	terraform, required := m.requirements()
	if required == nil || required.Body.Attributes[componentType] == nil {
		return
	}

	// The module already requires a provider with the local name "component", which must be this one.
	entry := required.Body.Attributes[componentType]
	source, _ := constantText(terraform.file.fieldsOf(entry.Expr).items["source"])
	if !strings.HasSuffix(source, providerSource) {
		r.refuse(entry.NameRange, "The name component already stands for a provider other than %s.", providerSource)
	}
}

// addRequirement adds this provider to required_providers in the module of a block, with the aliases that callers pass.
// It overwrites the slice of aliases.
func addRequirement(user block, aliases []string) {
	for i, alias := range aliases {
		aliases[i] = providerName(componentType, alias)
	}

	terraform, required := user.module.requirements()
	entry := "component = {\nsource = \"" + providerSource + "\"\n"
	if len(aliases) > 0 {
		entry += "configuration_aliases = [" + strings.Join(aliases, ", ") + "]\n"
	}
	entry += "}"

	// Add the outermost part that is missing.
	switch {
	case terraform.Block == nil:
		// The new block stands at the top of the file, above the comments of the first block.
		f := user.file
		at := f.leadingStart(f.body.Blocks[0].Range().Start.Byte)
		f.insert(at, format("terraform {\nrequired_providers {\n"+entry+"\n}\n}\n\n"))
	case required == nil:
		terraform.file.appendTo(terraform.Block, 0, "required_providers {\n"+entry+"\n}")
	case required.Body.Attributes[componentType] == nil:
		terraform.file.appendTo(required, 1, entry)
	default:
		terraform.file.addAliases(required.Body.Attributes[componentType].Expr, aliases)
	}
}

// appendTo adds content at the end of a block that is nested at a depth.
func (f *file) appendTo(b *hclsyntax.Block, depth int, content string) {
	open := b.OpenBraceRange.End.Byte
	closing := b.CloseBraceRange.Start.Byte
	outer := f.indentation(b.TypeRange.Start.Byte)
	unit := "  "
	if depth > 0 && outer != "" {
		unit = outer // The block is nested once, so its own indentation shows the file's style.
	}
	text := outer + unit + strings.ReplaceAll(indented(content, unit), "\n", "\n"+outer) + "\n"

	start := f.lineStart(closing)
	if start > open && isBlank(f.source[start:closing]) {
		// The closing brace has its own line.
		f.insert(start, text)
		return
	}

	// A block in one line can contain only one argument, so spread it over several lines.
	if inside := strings.TrimSpace(f.source[open:closing]); inside != "" {
		text = outer + unit + inside + "\n" + text
	}
	f.replace(span{open, closing}, "\n"+text+outer)
}

// addAliases completes configuration_aliases in an existing entry of required_providers.
func (f *file) addAliases(entry hclsyntax.Expression, aliases []string) {
	items := f.fieldsOf(entry).items
	list, exists := items["configuration_aliases"].(*hclsyntax.TupleConsExpr)
	if exists {
		aliases = slices.DeleteFunc(aliases, func(alias string) bool {
			return slices.ContainsFunc(list.Exprs, func(e hclsyntax.Expression) bool { return dottedName(e) == alias })
		})
	}

	text := strings.Join(aliases, ", ")
	switch {
	case len(aliases) == 0:
		// None is missing.
	case exists:
		f.insert(list.OpenRange.End.Byte, text+", ")
	default:
		// checkRequirements has made sure that the entry has a source.
		f.insert(items["source"].Range().End.Byte, ", configuration_aliases = ["+text+"]")
	}
}
