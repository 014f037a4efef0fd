package report

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/kubewave/terraform-provider-component/internal/phrase"
)

// CommentLimit is the number of characters that a comment on GitHub can have.
const CommentLimit = 65536

// noteLength is reserved for the note about what was left out.
const noteLength = 400

// block is a part of the document with a beginning and an end, such as a table. It is printed if at
// least one of its parts is printed.
type block struct {
	open, end string
	parts     []*part
	isPrinted bool
}

// part is the smallest piece of text that can be left out.
type part struct {
	// text is the complete text, and short replaces it if there is no room.
	text, short string
	kind        kind
	// printedText is text or short, or empty while the part has got no room.
	printedText string
}

// kind says what a part describes. Parts of an earlier kind are printed before those of a later one
// get any room.
type kind int

const (
	// kindError and kindRow even get their room before the titles of warnings.
	kindError kind = iota
	kindRow
	kindMessage
	kindHeading
	kindOverview
	kindObject
	kindOther
	kindFields
	// kindForeignWarning is a warning of Terraform or another provider. Its title gets room with those of kindMessage.
	kindForeignWarning
)

// Markdown prints the report for a comment of at most limit bytes. If the report is longer, it
// leaves out details first, and says so.
func (r *Report) Markdown(limit int) string {
	head := fmt.Sprintf("## %s\n\n%s\n\n", escapeProse(cmp.Or(r.Title, "Terraform plan")), r.Headline())
	blocks := []*block{
		messageBlock("❌", kindError, r.Errors()),
		componentTable(r.Sections()),
		messageBlock(warningSign, kindMessage, r.Warnings()),
	}
	if advice := r.Advice(); advice != "" {
		blocks = append(blocks, &block{parts: []*part{{text: strings.ReplaceAll(escapeProse(advice), "sensitive&#95;values", "sensitive_values") + "\n\n", kind: kindMessage}}})
	}
	for _, s := range r.SharedSections() {
		blocks = append(blocks, s.blocks()...)
	}
	if r.Deletes() {
		blocks = append(blocks, &block{parts: []*part{{text: deletionNote + "\n\n", kind: kindHeading}}})
	}
	blocks = append(blocks, r.otherBlock())

	omitted := selectParts(blocks, limit-len(head)-noteLength)

	var b strings.Builder
	b.WriteString(head)
	for _, block := range blocks {
		b.WriteString(block.String())
	}
	if omitted != "" {
		fmt.Fprintf(&b, "**This report is limited to %d characters. It leaves out %s.** The output of the plan has everything.\n",
			limit, omitted)
	}
	return b.String()
}

// String returns what is printed of the block.
func (b *block) String() string {
	if !b.isPrinted {
		return ""
	}
	var text strings.Builder
	text.WriteString(b.open)
	for _, p := range b.parts {
		text.WriteString(p.printedText)
	}
	text.WriteString(b.end)
	return text.String()
}

// selectParts selects the parts that are printed in the available room, and describes what is left out.
func selectParts(blocks []*block, room int) (omitted string) {
	type placed struct {
		*part
		*block
	}
	var all []placed
	for _, block := range blocks {
		for _, part := range block.parts {
			all = append(all, placed{part, block})
		}
	}

	// show prints a part with a text if there is room. A longer text only costs the difference, and the first part of a
	// block also pays for the block's beginning and end.
	show := func(p placed, text string) {
		cost := len(text) - len(p.part.printedText)
		if !p.block.isPrinted {
			cost += len(p.open) + len(p.end)
		}
		if cost <= room {
			p.part.printedText = text
			p.block.isPrinted = true
			room -= cost
		}
	}
	showOf := func(wanted kind, text func(*part) string) {
		for _, p := range all {
			if p.kind == wanted {
				show(p, text(p.part))
			}
		}
	}

	// First comes what every report needs: the titles of errors, the table of components, and the titles of warnings.
	short := func(p *part) string { return p.short }
	showOf(kindError, short)
	showOf(kindRow, short)
	showOf(kindRow, func(p *part) string { return p.text })
	showOf(kindMessage, short)
	showOf(kindForeignWarning, short)

	// Then all parts get their complete text, kind by kind. The smallest diffs come first, so that as many as possible
	// are printed.
	slices.SortStableFunc(all, func(a, b placed) int {
		if a.kind == kindFields && b.kind == kindFields {
			return cmp.Compare(len(a.text), len(b.text))
		}
		return cmp.Compare(a.kind, b.kind)
	})
	missing := map[kind]int{}
	for _, p := range all {
		show(p, p.text)
		if p.part.printedText != p.text {
			missing[p.kind]++
		}
	}
	return leftOut(missing)
}

// leftOut describes what a report leaves out.
func leftOut(missing map[kind]int) string {
	var parts []string
	for _, entry := range []struct {
		kind      kind
		one, many string
	}{
		{kindError, "error", "errors"},
		{kindRow, "complete row of the first table", "complete rows of the first table"},
		{kindHeading, "component", "components"},
		{kindOverview, "overview", "overviews"},
		{kindObject, "object", "objects"},
		{kindMessage, "message", "messages"},
		{kindOther, "other resource", "other resources"},
		{kindFields, "list of changed fields", "lists of changed fields"},
		{kindForeignWarning, "warning of Terraform or another provider", "warnings of Terraform or other providers"},
	} {
		if n := missing[entry.kind]; n > 0 {
			parts = append(parts, phrase.Counted(n, entry.one, entry.many))
		}
	}
	return strings.Join(parts, ", ")
}

const warningSign = "⚠️"

// messageBlock returns messages with their details, unfolded. The short form of a message is its title.
func messageBlock(sign string, of kind, messages []Message) *block {
	all := &block{}
	for _, m := range messages {
		title := sign + " " + escapeProse(m.Summary)
		p := &part{text: title + "\n\n", short: title + "\n\n", kind: of}
		// Only warnings about a resource or a line come in numbers.
		if m.isForeign() && m.origin() != "" {
			p.kind = kindForeignWarning
		}
		if detail := m.Text(); detail != "" {
			code := codeBlock("text", wrapLines(detail, ""))
			p.text = "<details open><summary>" + title + "</summary>\n\n" + code + "\n</details>\n\n"
		}
		all.parts = append(all.parts, p)
	}
	return all
}

// commentColumns is the number of visible characters in a line of code in a comment on GitHub, which does
// not wrap code.
const commentColumns = 100

// wrapLines breaks long lines between words. Each further line begins with the indentation of the long one, followed by
// the spaces in hanging. A command stays whole, so that it works when it is copied.
func wrapLines(text, hanging string) string {
	var lines []string
	for line := range strings.SplitSeq(text, "\n") {
		indent := line[:len(line)-len(strings.TrimLeft(line, " "))] + hanging
		isCommand := strings.HasPrefix(strings.TrimLeft(line, " "), "kubectl ")
		for len(line) > commentColumns && !isCommand {
			end := strings.LastIndex(line[:commentColumns+1], " ")
			if end <= len(indent) {
				// A word is longer than a line, and stays whole.
				break
			}
			lines = append(lines, line[:end])
			line = indent + strings.TrimLeft(line[end:], " ")
		}
		lines = append(lines, line)
	}
	return strings.Join(lines, "\n")
}

// componentTable returns a table with one row for each component. The short form of a row lacks the counts of objects,
// and has only the grave concerns, such as deletions and downtime.
func componentTable(sections []Section) *block {
	table := &block{
		open: "| Action | Component | Version | Restarts | Look at | Objects |\n| --- | --- | --- | --- | --- | --- |\n",
		end:  "\n",
	}

	for _, s := range sections {
		var counts, concerns, grave []string
		for _, count := range s.Counts() {
			text := strings.ReplaceAll(escapeProse(count.String()), " ", "&nbsp;")
			if count.Destroys() {
				text = "**" + text + "**"
			}
			counts = append(counts, text)
		}

		for _, concern := range s.Concerns {
			// A name in a concern, such as the host of an Ingress, would become a link outside of code.
			text := inlineCode(concern.Text)
			if isGrave(concern) {
				text = "**" + text + "**"
				grave = append(grave, text)
			}
			concerns = append(concerns, text)
		}

		var version string
		if s.Version != "" {
			version = inlineCode(s.Version)
		}
		// A note says why no objects are listed.
		objects := cmp.Or(s.Note, strings.Join(counts, ", "))
		text := tableRow(s.Action, s.Address, version, s.RestartedPods(), strings.Join(concerns, "; "), objects)
		short := tableRow(s.Action, s.Address, version, s.RestartedPods(), strings.Join(grave, "; "), "…")
		table.parts = append(table.parts, &part{text: text, short: short, kind: kindRow})
	}
	return table
}

// tableRow returns the line of a table about a component or an object. The further cells are Markdown.
func tableRow(action, name string, cells ...string) string {
	sign := cmp.Or(signs[action], "⚪")
	unbrokenAction := strings.ReplaceAll(escapeProse(action), " ", "&nbsp;")
	return fmt.Sprintf("| %s&nbsp;%s | %s | %s |\n", sign, unbrokenAction, inlineCode(name), strings.Join(cells, " | "))
}

// blocks returns the overview of a component, the table of its objects, their changed fields, and the manifests of
// adopted objects.
func (s Section) blocks() []*block {
	var addresses []string
	for _, address := range s.Addresses {
		addresses = append(addresses, inlineCode(address))
	}
	heading := fmt.Sprintf("### %s %s\n\n", escapeProse(capitalised(s.Action)), strings.Join(addresses, ", "))
	if note := s.SharingNote(); note != "" {
		heading += note + "\n\n"
	}
	if s.Lead != "" {
		heading += strings.ReplaceAll(escapeProse(s.Lead), "&#59;", ";") + "\n\n"
	}

	table := &block{open: "| Action | Object | Details |\n| --- | --- | --- |\n", end: "\n"}
	if s.Folded {
		table.open = "<details><summary>Objects</summary>\n\n" + table.open
		table.end = "\n</details>\n\n"
	}
	fields := &block{open: "<details><summary>Changed fields</summary>\n\n", end: "</details>\n\n"}
	manifests := &block{open: "<details><summary>Manifests of adopted objects</summary>\n\n", end: "</details>\n\n"}

	for _, o := range s.Rows() {
		table.parts = append(table.parts, &part{text: tableRow(o.Action, o.ID, o.remarks()), kind: kindObject})
		if len(o.Fields) > 0 {
			text := inlineCode(o.ID) + escapeProse(tagged("", o.Only)) + "\n" + codeBlock("diff", o.diff()) + "\n"
			list := fields
			if o.IsAdopted() {
				// A saved plan lacks the live object, so these fields are the whole manifest, and no changes.
				list = manifests
			}
			list.parts = append(list.parts, &part{text: text, kind: kindFields})
		}
	}
	if s.Labels != "" {
		// One line sums up the version labels of all objects, such as helm.sh/chart.
		text := codeBlock("text", wrapLines(s.Labels, "    ")) + "\n"
		fields.parts = append(fields.parts, &part{text: text, kind: kindFields})
	}

	opening := &block{parts: []*part{{text: heading, kind: kindHeading}}}
	if len(s.Overview) > 0 {
		text := codeBlock("text", wrapLines(strings.Join(s.Overview, "\n"), "    ")) + "\n"
		opening.parts = append(opening.parts, &part{text: text, kind: kindOverview})
	}
	return []*block{opening, table, fields, manifests}
}

// signs mark the actions with colours.
var signs = map[string]string{
	"delete":             "🔴",
	"replace":            "🟣",
	"recreate":           "🟣",
	"update or recreate": "🟣",
	"run again":          "🔵",
	"update":             "🟠",
	"create":             "🟢",
}

// remarks returns the column "Details" of an object: its restarts, its drift, and its first changed fields.
func (o Object) remarks() string {
	var remarks []string
	if o.Only != "" {
		remarks = append(remarks, "**only "+escapeProse(o.Only)+"**")
	}
	if o.Restarts != "" {
		remarks = append(remarks, "**restarts "+escapeProse(o.Restarts)+"**")
	}
	if o.Drift != "" {
		remarks = append(remarks, escapeProse(o.Drift)+" since the last apply")
	}
	if fields := o.ShortFields(); len(fields) > 0 {
		for i := range fields {
			fields[i] = inlineCode(fields[i])
		}
		remarks = append(remarks, strings.Join(fields, ", "))
	}
	return strings.Join(remarks, "; ")
}

// diff returns the changed fields as a unified diff, with the path of each field as its header.
func (o Object) diff() string {
	var b strings.Builder
	for _, field := range o.Fields {
		// The short fields of a new object share a list without a path.
		if field.Path != "" {
			b.WriteString(tagged("@@ "+phrase.Visible(field.Path)+" @@", field.Only) + "\n")
		}
		for _, line := range field.Lines {
			b.WriteString(line.Sign + " " + line.Text + "\n")
		}
	}
	return b.String()
}

// otherBlock returns the folded list of resources that are not components.
func (r *Report) otherBlock() *block {
	all := &block{open: "<details><summary>Other resources</summary>\n\n", end: "\n</details>\n\n"}
	for _, o := range r.Others {
		text := "- " + escapeProse(o.Action) + " " + inlineCode(o.Address) + "\n"
		all.parts = append(all.parts, &part{text: text, kind: kindOther})
	}
	return all
}
