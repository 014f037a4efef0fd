package docs_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
	tfjson "github.com/hashicorp/terraform-json"
	"github.com/zclconf/go-cty/cty"
)

// A configuration holds the HCL of many pages as one root module, so that one run of the CLI validates all of it.
//
// Each top-level block gets a file and a name of its own, and keeps its lines. References to this provider's objects
// lead to stand-ins of the same type, so that their attributes are checked. All other references are unknown values.
type configuration struct {
	schema *tfjson.ProviderSchema
	files  map[string]origin
	// problems are the messages for each page.
	problems map[string][]string
	names    int
}

// An origin is the content of a file, and the place on a page at which it begins.
type origin struct {
	page    string
	line    int
	content string
}

const (
	unknown = "var.unknown"
	// requirements declares the provider and the unknown value. To validate, all variables are unknown.
	requirements = `
terraform {
  required_providers {
    component = { source = "kubewave/component" }
  }
}
variable "unknown" {}
`
	named = "name = var.unknown\nnamespace = var.unknown\n"
	// anyComponent is the body of a valid component.
	anyComponent = "{\n" + named + "source = { directory = var.unknown }\n}\n"
	standIns     = `resource "component" "other" ` + anyComponent + `data "component_render" "other" ` + anyComponent + `
resource "component_blueprint" "other" {
  ` + named + `directory = var.unknown
}
data "component_status" "other" {
  ` + named + `}
data "component_overview" "other" {}
ephemeral "component_secret" "other" {
  ` + named + `secret = var.unknown
  key = var.unknown
}
`
)

// base returns what the blocks of the pages rely on.
func (c *configuration) base() string {
	main := requirements + standIns
	for action := range c.schema.ActionSchemas {
		main += fmt.Sprintf("action %q \"other\" {\nconfig {\n%s}\n}\n", action, named)
	}
	return main
}

func (c *configuration) report(page string, line int, message string) {
	c.problems[page] = append(c.problems[page], fmt.Sprintf("%s:%d: %s", page, line, message))
}

func (c *configuration) newName() string {
	c.names++
	return fmt.Sprint("block", c.names)
}

// A code is a snippet that is being added to a configuration.
type code struct {
	*configuration
	page, text string
}

func (c *configuration) add(page string, s snippet) {
	file, diagnostics := hclsyntax.ParseConfig([]byte(s.Text), page, hcl.Pos{Line: s.Line, Column: 1})
	if diagnostics.HasErrors() {
		c.report(page, diagnostics[0].Subject.Start.Line, diagnostics[0].Summary+": "+diagnostics[0].Detail)
		return
	}
	body := file.Body.(*hclsyntax.Body)
	for name, argument := range body.Attributes {
		c.report(page, argument.SrcRange.Start.Line, "the argument "+name+" is outside of a block: show the whole block")
	}
	for _, block := range body.Blocks {
		code{c, page, s.Text}.addBlock(block)
	}
}

func (c code) addBlock(block *hclsyntax.Block) {
	switch block.Type {
	case "resource", "data", "ephemeral", "action", "list", "provider":
		if isOurs(label(block, 0)) {
			c.addOwn(block)
		} else {
			c.addExpressions(block.Body)
		}
	case "module", "locals":
		c.addExpressions(block.Body)
	case "output", "check":
		name := c.newName()
		c.addFile(name+".tf", block.Range(), append(c.bodyEdits(block.Body), renamed(block, name)...), "")
	case "variable":
		c.addVariable(block)
	case "import":
		c.addImport(block)
	case "terraform":
		c.checkRequirements(block)
	case "provider_installation":
		// This block belongs to the settings of the CLI, so parsing it is all that can be done.
	case "run", "test", "variables", "mock_provider", "override_resource", "override_data", "override_module":
		c.addTestBlock(block)
	default:
		// The CLI accepts moved and removed blocks as they are, and rejects blocks that it does not know.
		c.addFile(c.newName()+".tf", block.Range(), nil, "")
	}
}

// addTestBlock adds a block of a test file. The module of a run is left out, because it is not installed.
func (c code) addTestBlock(block *hclsyntax.Block) {
	var edits []edit
	for _, inner := range block.Body.Blocks {
		c.addExpressions(inner.Body)
		if inner.Type == "module" {
			edits = append(edits, edit{inner.Range(), ""})
		}
	}
	c.addFile(c.newName()+".tftest.hcl", block.Range(), edits, "")
}

func isOurs(typeName string) bool {
	return typeName == "component" || strings.HasPrefix(typeName, "component_")
}

func label(block *hclsyntax.Block, index int) string {
	if index >= len(block.Labels) {
		return ""
	}
	return block.Labels[index]
}

// addOwn adds a block that the provider validates.
func (c code) addOwn(block *hclsyntax.Block) {
	name, edits := c.newName(), c.bodyEdits(block.Body)
	switch block.Type {
	case "provider":
		alias := edit{block.OpenBraceRange, "{\nalias = \"" + name + "\"\n"}
		if given := block.Body.Attributes["alias"]; given != nil {
			alias = edit{given.Expr.Range(), `"` + name + `"`}
		}
		// The CLI only validates a provider that something uses.
		user := fmt.Sprintf("data \"component_overview\" %q { provider = component.%s }", name, name)
		c.addFile(name+".tf", block.Range(), append(edits, alias), user)
		moved := c.files[name+".tf"]
		moved.line -= strings.Count(alias.text, "\n")
		c.files[name+".tf"] = moved
	case "list":
		c.addFile(name+".tfquery.hcl", block.Range(), append(edits, renamed(block, name)...), "")
	default:
		c.addFile(name+".tf", block.Range(), append(edits, renamed(block, name)...), "")
		schemas := map[string]map[string]*tfjson.Schema{
			"resource": c.schema.ResourceSchemas, "data": c.schema.DataSourceSchemas, "ephemeral": c.schema.EphemeralResourceSchemas,
		}
		if schema := schemas[block.Type][label(block, 0)]; schema != nil {
			for key, argument := range block.Body.Attributes {
				c.checkNested(argument.Expr, schema.Block.Attributes[key])
			}
		}
	}
}

// addExpressions adds the values of a block whose schema is not at hand, as local values.
func (c code) addExpressions(body *hclsyntax.Body) {
	for key, argument := range body.Attributes {
		if slices.Contains([]string{"provider", "providers", "depends_on"}, key) {
			continue
		}
		name := c.newName()
		edits := append(c.expressionEdits(argument.Expr, "each", "count", "self"), edit{argument.NameRange, "locals {\n" + name})
		c.files[name+".tf"] = origin{c.page, argument.SrcRange.Start.Line - 1, c.edited(argument.SrcRange, edits) + "\n}\n"}
	}
	for _, inner := range body.Blocks {
		if inner.Type != "lifecycle" {
			c.addExpressions(inner.Body)
		}
	}
}

// addVariable adds a variable under a new name, which its validations have to use.
func (c code) addVariable(block *hclsyntax.Block) {
	name := c.newName()
	edits := renamed(block, name)
	for _, validation := range block.Body.Blocks {
		for _, argument := range validation.Body.Attributes {
			for _, reference := range argument.Expr.Variables() {
				edits = append(edits, edit{reference.SourceRange(), "var." + name})
			}
		}
	}
	c.addFile(name+".tf", block.Range(), edits, "")
}

// addImport adds an import block, with a resource to import into.
func (c code) addImport(block *hclsyntax.Block) {
	to := block.Body.Attributes["to"]
	kind := ""
	if to != nil && len(to.Expr.Variables()) > 0 {
		kind = to.Expr.Variables()[0].RootName()
	}
	body, ours := map[string]string{"component": anyComponent, "component_blueprint": "{\n" + named + "directory = var.unknown\n}"}[kind]
	if !ours && to != nil {
		c.addExpressions(block.Body)
		return
	}
	name, edits := c.newName(), c.bodyEdits(block.Body)
	if to != nil {
		edits = append([]edit{{to.Expr.Range(), kind + "." + name}}, edits...)
		body = fmt.Sprintf("resource %q %q %s", kind, name, body)
	}
	c.addFile(name+".tf", block.Range(), edits, body)
	if identity, schema := block.Body.Attributes["identity"], c.schema.ResourceIdentitySchemas[kind]; identity != nil && schema != nil {
		keys := map[string]*tfjson.SchemaAttribute{}
		for key := range schema.Attributes {
			keys[key] = nil
		}
		c.checkKeys(identity.Expr, keys, false)
	}
}

// checkRequirements checks the address of the provider. A terraform block can only be validated after a download.
func (c code) checkRequirements(block *hclsyntax.Block) {
	for _, inner := range block.Body.Blocks {
		entry := inner.Body.Attributes["component"]
		if entry != nil && !strings.Contains(c.edited(entry.SrcRange, nil), `kubewave/component"`) {
			c.report(c.page, entry.SrcRange.Start.Line, "the source of the provider is kubewave/component")
		}
	}
}

// checkNested reports misspelt keys of nested arguments. The CLI drops them without a message.
func (c code) checkNested(value hclsyntax.Expression, schema *tfjson.SchemaAttribute) {
	if schema != nil && schema.AttributeNestedType != nil {
		c.checkKeys(value, schema.AttributeNestedType.Attributes, schema.AttributeNestedType.NestingMode == tfjson.SchemaNestingModeMap)
	}
}

// checkKeys reports the keys of an object that are not known. With inMap, the objects are the values of a map.
func (c code) checkKeys(value hclsyntax.Expression, known map[string]*tfjson.SchemaAttribute, inMap bool) {
	switch e := value.(type) {
	case *hclsyntax.TupleConsExpr:
		for _, element := range e.Exprs {
			c.checkKeys(element, known, false)
		}
	case *hclsyntax.ForExpr:
		c.checkKeys(e.ValExpr, known, false)
	case *hclsyntax.ConditionalExpr:
		c.checkKeys(e.TrueResult, known, inMap)
		c.checkKeys(e.FalseResult, known, inMap)
	case *hclsyntax.ObjectConsExpr:
		for _, item := range e.Items {
			key, _ := item.KeyExpr.Value(nil)
			if inMap {
				c.checkKeys(item.ValueExpr, known, false)
			} else if key.IsKnown() && key.Type() == cty.String {
				schema, ok := known[key.AsString()]
				if !ok {
					c.report(c.page, item.KeyExpr.Range().Start.Line, fmt.Sprintf("the key %q is not expected here", key.AsString()))
				}
				c.checkNested(item.ValueExpr, schema)
			}
		}
	}
}

// An edit replaces a part of a snippet.
type edit struct {
	at   hcl.Range
	text string
}

// renamed returns the edit that gives a block another name.
func renamed(block *hclsyntax.Block, name string) []edit {
	if len(block.Labels) == 0 {
		return nil
	}
	return []edit{{block.LabelRanges[len(block.Labels)-1], `"` + name + `"`}}
}

// bodyEdits returns the edits that make a body independent of the blocks around it.
func (c code) bodyEdits(body *hclsyntax.Body) []edit {
	var edits []edit
	for key, argument := range body.Attributes {
		switch key {
		case "provider":
			edits = append(edits, edit{argument.Expr.Range(), "component"})
		case "depends_on", "replace_triggered_by":
			edits = append(edits, edit{argument.Expr.Range(), "[]"})
		case "ignore_changes", "events":
			// These hold names, not references.
		default:
			edits = append(edits, c.expressionEdits(argument.Expr)...)
		}
	}
	for _, inner := range body.Blocks {
		if inner.Type == "data" {
			// A check block can have a data source of its own.
			c.addBlock(inner)
			edits = append(edits, edit{inner.Range(), ""})
		} else {
			edits = append(edits, c.bodyEdits(inner.Body)...)
		}
	}
	return edits
}

// expressionEdits returns the edits that replace references, and the paths of files, which do not exist here.
// References that begin with one of the further names become unknown, too.
func (c code) expressionEdits(expression hclsyntax.Expression, further ...string) []edit {
	var edits []edit
	_ = hclsyntax.VisitAll(expression, func(node hclsyntax.Node) hcl.Diagnostics {
		call, ok := node.(*hclsyntax.FunctionCallExpr)
		if ok && len(call.Args) > 0 && (strings.HasPrefix(call.Name, "file") || call.Name == "templatefile") {
			edits = append(edits, edit{call.Args[0].Range(), unknown})
		}
		return nil
	})
	for _, reference := range expression.Variables() {
		first := reference.RootName()
		if own, ok := standInFor(reference); ok {
			edits = append(edits, own)
		} else if strings.Contains(first, "_") || slices.Contains(further, first) ||
			slices.Contains([]string{"var", "local", "module", "data", "ephemeral", "component", "output", "run"}, first) {
			edits = append(edits, edit{reference.SourceRange(), unknown})
		}
	}
	return edits
}

// standInFor returns the edit that leads a reference to the stand-in of its type, if it names an action or an attribute.
func standInFor(reference hcl.Traversal) (edit, bool) {
	step := func(index int) string {
		if index < len(reference) {
			if attribute, ok := reference[index].(hcl.TraverseAttr); ok {
				return attribute.Name
			}
		}
		return ""
	}
	kind, address, last := reference.RootName(), reference.RootName(), 1
	if kind == "data" || kind == "ephemeral" || kind == "action" {
		kind, address, last = step(1), kind+"."+step(1), 2
	}
	if !isOurs(kind) || step(last) == "" {
		return edit{}, false
	}
	if last+1 < len(reference) && step(last+1) == "" {
		last++ // The key of an instance.
	}
	return edit{reference[:last+1].SourceRange(), address + ".other"}, step(last+1) != "" || reference.RootName() == "action"
}

// edited returns a part of the snippet with the edits applied. Of two edits that overlap, the outer one counts.
func (c code) edited(part hcl.Range, edits []edit) string {
	slices.SortStableFunc(edits, func(a, b edit) int {
		return cmp.Or(a.at.Start.Byte-b.at.Start.Byte, b.at.End.Byte-a.at.End.Byte)
	})
	var out strings.Builder
	at := part.Start.Byte
	for _, e := range edits {
		if e.at.Start.Byte >= at {
			// A comment keeps the lines that follow in their place.
			out.WriteString(c.text[at:e.at.Start.Byte] + e.text + "/*" + strings.Repeat("\n", e.at.End.Line-e.at.Start.Line) + "*/")
			at = e.at.End.Byte
		}
	}
	return out.String() + c.text[at:part.End.Byte]
}

// addFile adds a part of the snippet, and what else the part needs.
func (c code) addFile(name string, part hcl.Range, edits []edit, needed string) {
	c.files[name] = origin{c.page, part.Start.Line, c.edited(part, edits) + "\n" + needed + "\n"}
}
