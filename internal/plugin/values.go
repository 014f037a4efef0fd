package plugin

import (
	"context"

	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// Values prints the merged values of the last apply, without the defaults of the chart.
func (p *Plugin) Values(ctx context.Context, name string) error {
	rec, err := p.loadRecord(ctx, name)
	if err != nil {
		return err
	}

	values := map[string]any(rec.Values)
	if !rec.KeepsTestsAndValues() {
		// An earlier version of the provider has written the record, without the merged values.
		values, err = p.formerValues(ctx, rec)
		if err != nil {
			return err
		}
	}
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

// formerValues returns the values from a record of an earlier format, which only has the resource's arguments.
// It fails if the values would have to be merged from several inputs.
func (p *Plugin) formerValues(ctx context.Context, rec *record.Record) (map[string]any, error) {
	values, isObject := rec.Inputs["values"].(map[string]any)
	hasOtherForm := !isObject && rec.Inputs["values"] != nil // such as a list of YAML texts
	if hasOtherForm || rec.Inputs["set"] != nil || rec.Inputs["values_from"] != nil {
		return nil, follow.NotRecorded(rec.Identity(p.Access), "values")
	}

	// Learn the secrets of the live objects, so that the caller masks the values that contain them.
	live, err := health.ReadLive(ctx, p.Access, rec, rec.Owner())
	if err != nil {
		return nil, err
	}
	follow.NoteSecrets(p.Access, rec, live)
	return values, nil
}
