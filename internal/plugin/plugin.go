// Package plugin contains the commands of kubectl component, which only read. Each command is a method of [Plugin], in
// a file of its name. All output is masked, by [Plugin.print], [Plugin.oneLine] or [Plugin.maskedData].
package plugin

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/object"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/session"
	"github.com/kubewave/terraform-provider-component/internal/jsonvalue"
	"github.com/kubewave/terraform-provider-component/internal/redact"
)

// Plugin prints what a cluster knows about its components.
type Plugin struct {
	Access    *session.Access
	Namespace string
	Out       io.Writer
	// JSON selects JSON instead of text.
	JSON bool
	// Size returns the columns and rows of the terminal. It is nil unless Out is a terminal that can be redrawn.
	Size func() (columns, rows int)
}

// ErrNotReady means that a command has reported a component that has failed or is not ready.
var ErrNotReady = errors.New("the component is not ready")

// print writes lines without secrets and control characters.
func (p *Plugin) print(lines ...string) {
	for _, line := range lines {
		// A reader that has gone away ends the process by a signal.
		_, _ = fmt.Fprintln(p.Out, p.Access.Secrets.Clean(line))
	}
}

// maskedData returns a value as plain data, with masked texts.
func (p *Plugin) maskedData(value any) (any, error) {
	text, err := json.Marshal(value)
	if err != nil {
		return nil, err
	}

	var content any
	if err := jsonvalue.Decoder(text).Decode(&content); err != nil {
		return nil, err
	}
	return p.clean(content), nil
}

// clean masks the secrets in the texts of decoded JSON, and removes control characters. It changes lists in place.
func (p *Plugin) clean(value any) any {
	switch v := value.(type) {
	case map[string]any:
		copied := make(map[string]any, len(v))
		for key, item := range v {
			// Keys are public, and scripts depend on them. So they pass a redactor that knows no secret values.
			copied[new(redact.Redactor).Clean(key)] = p.clean(item)
		}
		return copied
	case []any:
		for i, item := range v {
			v[i] = p.clean(item)
		}
	case string:
		return p.Access.Secrets.Clean(v)
	}
	return value
}

// printJSON writes a value with an indentation, or on one line if that is empty.
func (p *Plugin) printJSON(value any, indent string) error {
	content, err := p.maskedData(value)
	if err != nil {
		return err
	}

	encoder := json.NewEncoder(p.Out)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", indent)
	return encoder.Encode(content)
}

// printTable writes rows in aligned columns.
func (p *Plugin) printTable(rows [][]string) error {
	table := tabwriter.NewWriter(p.Out, 0, 0, 3, ' ', 0)
	for _, row := range rows {
		for i, cell := range row {
			row[i] = p.oneLine(cell)
			if row[i] == "" {
				row[i] = "-"
			}
		}
		_, _ = fmt.Fprintln(table, strings.Join(row, "\t")) // Flush returns the error.
	}
	return table.Flush()
}

// oneLine returns a masked text without tabs and line breaks.
func (p *Plugin) oneLine(text string) string {
	return strings.NewReplacer("\n", " ", "\t", " ").Replace(p.Access.Secrets.Clean(text))
}

// Describe returns the text of an error, with the title of each of its problems.
func Describe(err error) string {
	var texts []string
	for _, problem := range object.Problems(err) {
		text := problem.Error()
		if aborted, ok := errors.AsType[*fault.AbortedError](problem); ok {
			text = aborted.Err.Error() // The wrapper adds advice about the provider, which does not apply to the plugin.
		}
		if titled, ok := errors.AsType[*fault.ComponentError](problem); ok {
			text = titled.Title + ": " + text
		}
		texts = append(texts, text)
	}
	return strings.Join(texts, "\n")
}

// chartOf returns a chart as helm list does, such as "shop-1.2.0".
func chartOf(name, version string) string { return strings.TrimPrefix(name+"-"+version, "-") }
