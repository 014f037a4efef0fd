package migrate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/hashicorp/hcl/v2"
	"github.com/hashicorp/hcl/v2/hclsyntax"
)

// A counterpart says how to read an attribute of a release from a component.
type counterpart struct {
	// code contains @ for the component.
	code string
	// differs says how the value can differ. Only an output may read such a value, because it deploys nothing.
	differs string
	// sameIfHealthy lets callers read that output, as they do to wait for the release.
	sameIfHealthy bool
}

func (c counterpart) suits(reader site) bool {
	return c.differs == "" || reader.isOnlyPrinted(nil) || (c.sameIfHealthy && reader.Type == "output")
}

// isOnlyPrinted reports whether a site is an output that callers at most repeat in such outputs. Otherwise, other
// notes of a wrapped release could replace a resource of the caller. passed ends a circle of calls.
func (s site) isOnlyPrinted(passed []*module) bool {
	if s.Type != "output" || slices.Contains(passed, s.module) {
		return false
	}
	for _, call := range s.module.callers {
		output := slices.Concat(instancesOf(call), nesting{{key: s.label()}}).in(level{key: call.label()})
		for _, reader := range call.module.sites() {
			if reader.readsOutput(output) && !reader.isOnlyPrinted(append(passed, s.module)) {
				return false
			}
		}
	}
	return true
}

// readsOutput reports whether the value of a site can depend on an output, whose nesting begins with the name of the call.
func (s site) readsOutput(output nesting) bool {
	if s.argument.Name == "depends_on" && s.Type != "locals" {
		return false
	}
	return slices.ContainsFunc(pathsFrom(s.argument.Expr, "module"), func(p path) bool {
		_, _, reached := output.after(p[1:])
		return reached
	})
}

var counterparts = map[string]counterpart{
	"id":                   {code: "@.name"},
	"name":                 {code: "@.name"},
	"namespace":            {code: "@.namespace"},
	"chart":                {code: "@.source.helm_chart.name"},
	"repository":           {code: "@.source.helm_chart.repository"},
	"version":              {code: "@.artifact.revision"},
	"values":               {code: "@.values"},
	"repository_username":  {code: "@.repository_username"},
	"repository_password":  {code: "@.repository_password"},
	"metadata.name":        {code: "@.name"},
	"metadata.namespace":   {code: "@.namespace"},
	"metadata.revision":    {code: "@.revision"},
	"metadata.version":     {code: "@.artifact.revision"},
	"metadata.app_version": {code: `(@.app_version == null ? "" : @.app_version)`},
	"metadata.chart": {
		code:    `trimsuffix(basename(@.source.helm_chart.name), "-${@.artifact.revision}.tgz")`,
		differs: "A component knows the name of the chart's folder or archive, not the one in Chart.yaml.",
	},
	"metadata.notes": {
		code:    `nonsensitive(@.chart_notes == null ? "" : @.chart_notes)`,
		differs: "chart_notes masks secret values, and omits the notes of subcharts.",
	},
	"status": {
		code:    `(contains(["Ready", "Applied"], @.status) ? "deployed" : lower(@.status))`,
		differs: `Only the status "deployed" has an exact counterpart.`,

		sameIfHealthy: true,
	},
}

var repositoryWithIndex = regexp.MustCompile(`^(http|s3://|gs://)`)

func (r *release) counterpart(name string) (counterpart, bool) {
	if name == "metadata.chart" && repositoryWithIndex.MatchString(knownPrefix(argument(r.Body, "repository"))) {
		name = "chart" // The index of a repository lists charts by their names.
	}
	c, exists := counterparts[name]
	return c, exists
}

// A reference is a place that reads a release.
type reference struct {
	file *file
	path path
	// The steps before attribute select the instance, and those from there to before end the attribute.
	attribute, end int
	// code is that of a counterpart. Without it, only the type of the resource changes.
	code string
}

// A site is an argument that can contain references.
type site struct {
	block
	argument *hclsyntax.Attribute
	// parent is the type of the block that directly contains the argument.
	parent string
}

func (s site) at(p path) hcl.Range {
	line := 1 + strings.Count(s.file.source[:p[0].from], "\n")
	return hcl.Range{Filename: s.file.path, Start: hcl.Pos{Line: line}}
}

// sites returns the arguments of the module that can read values.
func (m *module) sites() []site {
	var all []site
	for _, f := range m.files {
		for _, top := range f.body.Blocks {
			// Earlier moves keep their addresses, and the new one continues them.
			if !slices.Contains([]string{"moved", "removed", "import"}, top.Type) {
				all = append(all, sitesIn(block{top, f, m}, top)...)
			}
		}
	}
	return all
}

func sitesIn(top block, b *hclsyntax.Block) []site {
	var all []site
	for _, a := range inOrder(b.Body) {
		all = append(all, site{top, a, b.Type})
	}
	for _, nested := range b.Body.Blocks {
		all = append(all, sitesIn(top, nested)...)
	}
	return all
}

// findReferences finds all references to the release in its module.
func (r *release) findReferences() {
	for _, s := range r.module.sites() {
		paths := slices.Concat(pathsFrom(s.argument.Expr, releaseType), pathsFrom(s.argument.Expr, resourcePrefix))
		for _, p := range paths {
			p = p.withoutPrefix()
			if p.name(0) == releaseType && p.name(1) == r.name {
				r.addReference(s, p)
			}
		}
		if s.Block == r.Block {
			for _, p := range pathsFrom(s.argument.Expr, "self") {
				r.addAttribute(s, p, 1)
			}
		}
	}
}

func (r *release) isRepeated() bool { return len(instancesOf(r.block)) > 0 }

// addReference adds a path that begins with the address of the release.
func (r *release) addReference(s site, p path) {
	attribute := 2
	if p.is(2, splatStep) || (r.isRepeated() && len(p) > 2) {
		attribute++
	}
	switch {
	case placeOf(s.argument.Expr, p).binds(componentType):
		r.refuse(s.at(p), "A for expression has the variable component, which would hide the new resource. Rename that variable.")
	case s.parent == "lifecycle" && s.argument.Name == "replace_triggered_by":
		r.refuse(s.at(p), "replace_triggered_by names it, so the takeover could replace that resource. Remove the entry until then.")
	case s.argument.Name == "depends_on" && attribute < len(p):
		r.references = append(r.references,
			reference{file: s.file, path: p, attribute: attribute, end: len(p), code: "@"})
	case s.argument.Name == "depends_on", attribute == len(p) && r.followInstances(s, p):
		r.references = append(r.references, reference{file: s.file, path: p})
	case attribute == len(p):
		r.addWhole(s, p)
	default:
		r.addAttribute(s, p, attribute)
	}
}

// followInstances handles a path that names all instances. It reports whether the path is only counted, or is
// the collection of a for expression. In that case, it adds the references through the variable of the loop.
func (r *release) followInstances(s site, p path) (followed bool) {
	selectsOne := len(p) > 2 && !p.is(2, splatStep)
	isSingle := len(p) == 2 && !r.isRepeated()
	if selectsOne || isSingle {
		return false
	}
	visit(s.argument.Expr, func(e hclsyntax.Expression) {
		switch e := e.(type) {
		case *hclsyntax.FunctionCallExpr:
			ignoresElements := e.Name == "length" || e.Name == "keys"
			followed = followed || (ignoresElements && slices.ContainsFunc(e.Args, p.isAllOf))
		case *hclsyntax.ForExpr:
			if !p.isAllOf(e.CollExpr) {
				return
			}
			followed = true
			for _, inner := range pathsFromElement(e) {
				r.addAttribute(s, inner, 1)
			}
		}
	})
	return followed
}

// addAttribute adds a path whose steps from an index on read an attribute of the release.
func (r *release) addAttribute(s site, p path, attribute int) {
	name := p.name(attribute)
	end := attribute + 1
	if name == "metadata" {
		if p.is(end, indexStep) && p.name(end) == "" {
			end++ // In the Helm provider 2.x, metadata is a list of one object.
		}
		name = strings.TrimSuffix(name+"."+p.name(end), ".")
		end = end + 1
	}
	c, exists := r.counterpart(name)
	switch {
	case name == "":
		r.refuse(s.at(p), wholeReason)
	case name == "metadata":
		r.addMetadata(s, p, attribute)
	case name == "metadata.values":
		r.refuse(s.at(p), "This expression uses the merged values, for which a component has no attribute. Use the inputs instead.")
	case name == "values" && r.ignoresValues():
		r.refuse(s.at(p), "This expression uses values, which would have placeholders because of ignore_changes. Use the inputs instead.")
	case !exists:
		r.refuse(s.at(p), "This expression uses %s, which a component does not have in this form. Remove the reference.", name)
	case !c.suits(s):
		r.refuse(s.at(p), "This expression uses %s, whose value could change. %s", name, c.differs)
	default:
		r.references = append(r.references,
			reference{file: s.file, path: p, attribute: attribute, end: end, code: c.code})
		if c.differs != "" && !c.sameIfHealthy {
			r.note(s.at(p), "In this output, %s can change. %s %s", name, c.differs, checkReaders)
		}
	}
}

// repairReferences edits all references to the releases. It begins with the shortest, because the index of
// one reference can contain another.
func repairReferences(releases []*release) {
	var all []reference
	for _, r := range releases {
		all = append(all, r.references...)
	}
	length := func(r reference) int { return r.path[len(r.path)-1].to - r.path[0].from }
	slices.SortStableFunc(all, func(a, b reference) int { return length(a) - length(b) })
	for _, r := range all {
		r.repair()
	}
}

func (r reference) repair() {
	if r.path.name(0) == releaseType {
		r.file.replace(r.path[0].span, componentType)
	}
	if r.code == "" {
		return
	}
	if attributes, isPath := strings.CutPrefix(r.code, "@"); isPath {
		r.file.replace(r.path.span(r.attribute, r.end), attributes)
		return
	}
	instance := r.file.text(r.path.span(0, r.attribute))
	code := strings.ReplaceAll(r.code, "@", instance)
	if r.path.is(r.attribute-1, splatStep) {
		code = fmt.Sprintf("[for release in %s : %s]", instance, strings.ReplaceAll(r.code, "@", "release"))
	}
	r.file.replace(r.path.span(0, r.end), code)
}
