package plugin

import (
	"context"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
)

// Values prints the merged values of the last apply, without the defaults of the chart.
func (p *Plugin) Values(ctx context.Context, name string) error {
	rec, err := p.loadRecord(ctx, name)
	if err != nil {
		return err
	}

	if !rec.KeepsTestsAndValues() {
		return follow.NotRecorded(rec.Identity(p.Access), "values")
	}

	values := map[string]any(rec.Values)
	if values == nil {
		values = map[string]any{} // Print {} instead of null.
	}
	// The version of the provider that wrote the record may have masked less.
	values = p.Access.Secrets.Values(values)

	if p.JSON {
		return p.printJSON(values, "  ")
	}
	content, err := p.maskedData(values)
	if err != nil {
		return err
	}
	text, err := yaml.Marshal(content)
	if err == nil {
		_, err = p.Out.Write(text)
	}
	return err
}
