package plugin

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/follow"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/health"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

// summary is a component in a list.
type summary struct {
	Namespace    string      `json:"namespace"`
	Name         string      `json:"name"`
	State        string      `json:"state"`
	Reason       string      `json:"reason"`
	Health       health.Word `json:"health"`
	Revision     int64       `json:"revision"`
	Chart        string      `json:"chart,omitempty"`
	ChartVersion string      `json:"chartVersion,omitempty"`
	AppVersion   string      `json:"appVersion,omitempty"`
	Updated      time.Time   `json:"updated"`
}

// summaryOf combines the stored record of a component with the report about its live objects.
func summaryOf(rec *record.Record, report *health.Report) summary {
	s := summary{
		Namespace:  rec.Namespace,
		Name:       rec.Name,
		State:      report.Status,
		Reason:     report.Reason,
		Health:     report.Health,
		Revision:   rec.Revision,
		AppVersion: rec.ChartInfo.AppVersion,
		Updated:    rec.Updated.Truncate(time.Second),
	}
	if rec.Chart {
		// The source is a Helm chart. For other sources, the revision is no chart version, but for example a commit.
		s.Chart = rec.ChartName
		s.ChartVersion = rec.Artifact.Revision
	}
	return s
}

// List prints the components of the namespace or, if that is empty, of the cluster. The text also has what destroyed
// components have left. JSON does not, because scripts take each of its entries for a component.
func (p *Plugin) List(ctx context.Context) error {
	records, err := record.List(ctx, p.Access.ProviderCluster(), p.Namespace)
	if err != nil {
		return p.Access.ConnectionError(err)
	}

	all, err := p.summaries(ctx, records)
	if err != nil {
		return err
	}
	if p.JSON {
		return p.printJSON(all, "  ")
	}
	if err := p.printSummaries(all); err != nil {
		return err
	}
	p.printLeft(ctx, records)
	return nil
}

func (p *Plugin) printSummaries(all []summary) error {
	if len(all) == 0 && p.Namespace != "" {
		p.print("Namespace " + p.Namespace + " has no components. To list those of all namespaces, add -A.")
		return nil
	}

	rows := [][]string{{"NAMESPACE", "NAME", "STATE", "HEALTH", "REVISION", "CHART", "APP VERSION", "UPDATED"}}
	for _, s := range all {
		rows = append(rows, []string{s.Namespace, s.Name, s.State, string(s.Health), fmt.Sprint(s.Revision),
			chartOf(s.Chart, s.ChartVersion), s.AppVersion, s.Updated.Format(time.RFC3339)})
	}
	if p.Namespace != "" {
		// As in kubectl get, only a list of all namespaces has the column NAMESPACE.
		for i := range rows {
			rows[i] = rows[i][1:]
		}
	}
	return p.printTable(rows)
}

// summaries returns a summary for each component, in the order of the records.
func (p *Plugin) summaries(ctx context.Context, records []*record.Record) ([]summary, error) {
	// A record has the settings of the provider that wrote it, such as ready_when, which decide about health.
	// The live objects are read once for all components with the same settings.
	bySettings := map[string][]*record.Record{}
	for _, rec := range records {
		// If the process of an apply was killed, its record still says that it runs. This corrects the copy in memory.
		p.noteKilled(ctx, rec)
		settings := fmt.Sprintf("%#v", rec.Settings)
		bySettings[settings] = append(bySettings[settings], rec)
	}

	all := make([]summary, len(records))
	for _, group := range bySettings {
		// There is no grace period, so an object that has only just become unready counts, too.
		reports, err := health.OfRecords(ctx, follow.AccessFor(p.Access, group[0]), group, 0)
		if err != nil {
			return nil, err
		}
		for i, rec := range group {
			all[slices.Index(records, rec)] = summaryOf(rec, reports[i])
		}
	}
	return all, nil
}
