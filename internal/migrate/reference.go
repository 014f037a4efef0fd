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
	// sameIfHealthy means that the value only differs for a release that is not deployed. So callers may read that
	// output, as they do to wait for the release.
	sameIfHealthy bool
}

// isSafeFor reports whether an argument can read the counterpart instead of the release's attribute, without a change
// to what is deployed.
func (c counterpart) isSafeFor(reader site) bool {
	return c.differs == "" || reader.isOnlyPrinted(nil) || (c.sameIfHealthy && reader.Type == "output")
}

// isOnlyPrinted reports whether a site is an output whose value only reaches further outputs, in all calling modules.
// Otherwise, a changed value, such as the chart's notes, could replace a resource of a caller. passed has the modules
// on the way so far, because invalid modules can call each other in a circle.
func (s site) isOnlyPrinted(passed []*module) bool {
	if s.Type != "output" || slices.Contains(passed, s.module) {
		return false
	}

	for _, call := range s.module.callers {
		// The caller finds the value at module.CALL.OUTPUT, or at module.CALL[INDEX].OUTPUT with count or for_each.
		output := slices.Concat(instancesOf(call), nesting{{key: s.label()}}).within(level{key: call.label()})
		for _, reader := range call.module.sites() {
			if reader.readsOutput(output) && !reader.isOnlyPrinted(append(passed, s.module)) {
				return false
			}
		}
	}
	return true
}

// readsOutput reports whether the value of a site can depend on an output. The nesting is the way to that output
// from the variable "module", so it begins with the name of the call.
func (s site) readsOutput(output nesting) bool {
	// depends_on reads no value. But in a locals block, that is only the name of a local value.
	if s.argument.Name == "depends_on" && s.Type != "locals" {
		return false
	}
	return slices.ContainsFunc(pathsFrom(s.argument.Expr, "module"), func(p path) bool {
		_, _, reached := output.afterSteps(p[1:])
		return reached
	})
}

// counterparts are by the name of the release's attribute. A reference to any other attribute prevents the conversion.
var counterparts = map[string]counterpart{
	"id":                   {code: "@.name"},
	"name":                 {code: "@.name"},
	"namespace":            {code: "@.namespace"},
	"chart":                {code: "@.source.helm_chart.name"},
	"repository":           {code: "try(@.source.helm_chart.repository, null)"},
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

// repositoryWithIndex matches the repositories that have an index.yaml, unlike an OCI registry.
var repositoryWithIndex = regexp.MustCompile(`^(http|s3://|gs://)`)

// counterpart returns how to read an attribute of this release from its component, and whether that is possible.
func (r *release) counterpart(name string) (counterpart, bool) {
	if name == "metadata.chart" && repositoryWithIndex.MatchString(knownPrefix(argument(r.Body, "repository"))) {
		// The index lists charts by their names in Chart.yaml, so the argument chart is an exact counterpart.
		name = "chart"
	}
	c, exists := counterparts[name]
	return c, exists
}

// A reference is a place that reads a release.
type reference struct {
	file *file
	path path
	// These are indexes into path. In helm_release.web[0].metadata.name, path[:attribute] is helm_release.web[0],
	// and path[attribute:end] is .metadata.name.
	attribute, end int
	// code is that of a counterpart. Without it, only the type of the resource changes.
	code string
}

// A site is an argument that can contain references, with the top-level block in which it stands.
type site struct {
	block
	argument *hclsyntax.Attribute
	// parent is the type of the block that directly contains the argument.
	parent string
}

// positionOf returns the file and the line of a path in the argument, for a note.
func (s site) positionOf(p path) hcl.Range {
	line := 1 + strings.Count(s.file.source[:p[0].from], "\n")
	return hcl.Range{Filename: s.file.path, Start: hcl.Pos{Line: line}}
}

// sites returns the arguments of the module that can read values.
func (m *module) sites() []site {
	var all []site
	for _, f := range m.files {
		for _, top := range f.body.Blocks {
			// These blocks name addresses in the state, which must stay. The new moved block continues an earlier one.
			if !slices.Contains([]string{"moved", "removed", "import"}, top.Type) {
				all = append(all, sitesIn(block{top, f, m}, top)...)
			}
		}
	}
	return all
}

// sitesIn returns the arguments of a block b and of its nested blocks. b is the block top, or inside it.
func sitesIn(top block, b *hclsyntax.Block) []site {
	var all []site
	for _, a := range argumentsInOrder(b.Body) {
		all = append(all, site{top, a, b.Type})
	}
	for _, nested := range b.Body.Blocks {
		all = append(all, sitesIn(top, nested)...)
	}
	return all
}

// pathsToReleases returns the references of the form helm_release.NAME or resource.helm_release.NAME, without that prefix.
func (s site) pathsToReleases() (paths []path) {
	for _, p := range slices.Concat(pathsFrom(s.argument.Expr, releaseType), pathsFrom(s.argument.Expr, resourcePrefix)) {
		if p = p.withoutPrefix(); p.name(0) == releaseType {
			paths = append(paths, p)
		}
	}
	return paths
}

// sitesAbout returns the sites that name a release, or are in its block. The module is searched only once for all releases.
func (m *module) sitesAbout(release string) []site {
	if m.sitesByRelease != nil {
		return m.sitesByRelease[release]
	}

	m.sitesByRelease = map[string][]site{}
	for _, s := range m.sites() {
		names := map[string]bool{}
		if name, isRelease := strings.CutPrefix(s.label(), releaseType+"."); isRelease {
			names[name] = true
		}
		for _, p := range s.pathsToReleases() {
			names[p.name(1)] = true
		}
		for name := range names {
			m.sitesByRelease[name] = append(m.sitesByRelease[name], s)
		}
	}
	return m.sitesByRelease[release]
}

// findReferences finds all references to the release in its module.
func (r *release) findReferences() {
	for _, s := range r.module.sitesAbout(r.name) {
		for _, p := range s.pathsToReleases() {
			if p.name(1) == r.name {
				r.addReference(s, p)
			}
		}

		// The release's own provisioners and postconditions call it self.
		if s.Block == r.Block {
			for _, p := range pathsFrom(s.argument.Expr, "self") {
				r.addAttributeReference(s, p, 1)
			}
		}
	}
}

// isRepeated reports whether the release has count or for_each.
func (r *release) isRepeated() bool { return len(instancesOf(r.block)) > 0 }

// addReference adds a path that begins with the address of the release.
func (r *release) addReference(s site, p path) {
	// The attribute follows helm_release.NAME, and the index, key or splat that selects instances.
	attribute := 2
	if p.hasKind(2, splatStep) || (r.isRepeated() && len(p) > 2) {
		attribute++
	}

	// The two refusals come first, because they apply whatever the path reads.
	switch {
	case exprStackOf(s.argument.Expr, p).binds(componentType):
		r.refuse(s.positionOf(p), "A for expression has the variable component, which would hide the new resource. Rename that variable.")
	case s.parent == "lifecycle" && s.argument.Name == "replace_triggered_by":
		r.refuse(s.positionOf(p), "replace_triggered_by names it, so the takeover could replace that resource. Remove the entry until then.")
	case s.argument.Name == "depends_on" && attribute < len(p):
		// Only the order matters there, so the attribute is cut off. A component may not have it.
		r.references = append(r.references,
			reference{file: s.file, path: p, attribute: attribute, end: len(p), code: "@"})
	case s.argument.Name == "depends_on", attribute == len(p) && r.followInstances(s, p):
		// The path itself reads no attribute, so only its type changes. In a for expression over the instances,
		// followInstances has added the references through the loop's variable.
		r.references = append(r.references, reference{file: s.file, path: p})
	case attribute == len(p):
		// The whole resource is used as a value, as in an output.
		r.addWholeReference(s, p)
	default:
		r.addAttributeReference(s, p, attribute)
	}
}

// followInstances reports whether a path names all instances, and is only passed to length or keys, or is the
// collection of a for expression. For a for expression, it also adds the references through the loop's variable.
func (r *release) followInstances(s site, p path) (followed bool) {
	selectsOne := len(p) > 2 && !p.hasKind(2, splatStep) // helm_release.web[0]
	isSingle := len(p) == 2 && !r.isRepeated()           // helm_release.web, without count and for_each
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
				r.addAttributeReference(s, inner, 1)
			}
		}
	})
	return followed
}

// addAttributeReference adds a path whose steps from an index on read an attribute of the release.
func (r *release) addAttributeReference(s site, p path, attribute int) {
	name := p.name(attribute)
	end := attribute + 1
	if name == "metadata" {
		if p.hasKind(end, indexStep) && p.name(end) == "" {
			end++ // In the Helm provider 2.x, metadata is a list of one object.
		}
		// The name becomes, say, "metadata.version". It stays "metadata" if no field follows.
		name = strings.TrimSuffix(name+"."+p.name(end), ".")
		end = end + 1
	}

	// The first three names have no counterpart. They come before !exists, because they get better advice, or in the
	// case of metadata a conversion of their own.
	c, exists := r.counterpart(name)
	switch {
	case name == "":
		// No attribute follows, as for a bare self, or its name is computed.
		r.refuse(s.positionOf(p), wholeReason)
	case name == "metadata":
		r.addMetadataReference(s, p, attribute)
	case name == "metadata.values":
		r.refuse(s.positionOf(p), "This expression uses the merged values, for which a component has no attribute. Use the inputs instead.")
	case name == "values" && r.ignoresValues():
		r.refuse(s.positionOf(p), "This expression uses values, which would have placeholders because of ignore_changes. Use the inputs instead.")
	case !exists:
		r.refuse(s.positionOf(p), "This expression uses %s, which a component does not have in this form. Remove the reference.", name)
	case !c.isSafeFor(s):
		r.refuse(s.positionOf(p), "This expression uses %s, whose value could change. %s", name, c.differs)
	default:
		r.references = append(r.references,
			reference{file: s.file, path: p, attribute: attribute, end: end, code: c.code})
		if c.differs != "" && !c.sameIfHealthy {
			// No code in the directory deploys this output, but a script or a remote state may read it.
			r.note(s.positionOf(p), "In this output, %s can change. %s %s", name, c.differs, checkReaders)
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

// repair edits the reference so that it reads the component.
func (r reference) repair() {
	// A path that begins with self or with the variable of a loop keeps its beginning.
	if r.path.name(0) == releaseType {
		r.file.replace(r.path[0].span, componentType)
	}
	if r.code == "" {
		return
	}

	// For a counterpart such as @.artifact.revision, only the attribute is replaced.
	if attributes, isPath := strings.CutPrefix(r.code, "@"); isPath {
		r.file.replace(r.path.span(r.attribute, r.end), attributes)
		return
	}

	// Any other counterpart is an expression around the component, such as a call, and replaces the path.
	instance := r.file.text(r.path.span(0, r.attribute))
	code := strings.ReplaceAll(r.code, "@", instance)
	if r.path.hasKind(r.attribute-1, splatStep) {
		// A splat can only select attributes, so a for expression has to compute the value for each instance.
		code = fmt.Sprintf("[for release in %s : %s]", instance, strings.ReplaceAll(r.code, "@", "release"))
	}
	r.file.replace(r.path.span(0, r.end), code)
}
