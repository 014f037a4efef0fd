package provider

import (
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// Descriptions that the resource and the data source component_render share.
const (
	appVersionDescription = "The `appVersion` of the Helm chart. It is null for other sources."
	chartNotesDescription = "The rendered `NOTES.txt` of the Helm chart, without those of subcharts. Lines that derive from secret values are masked."
)

// chartModel contains the computed attributes that only Helm charts have.
type chartModel struct {
	AppVersion types.String `tfsdk:"app_version"`
	ChartNotes types.String `tfsdk:"chart_notes"`
}

// chartModelOf returns the attributes for a state. Those that the chart lacks, such as its NOTES.txt, are null.
func chartModelOf(info component.ChartInfo) chartModel {
	m := chartModel{AppVersion: textOrNull(info.AppVersion)}
	if info.HasNotes {
		m.ChartNotes = types.StringValue(info.Notes)
	}
	return m
}

// plannedChart returns the attributes for a plan. A chart's notes stay unknown, because their template can
// depend on lookups and on the clock.
func plannedChart(info component.ChartInfo) chartModel {
	m := chartModelOf(info)
	if info.HasNotes {
		m.ChartNotes = types.StringUnknown()
	}
	return m
}

// chartInfo is the reverse of [chartModelOf].
func (m chartModel) chartInfo() component.ChartInfo {
	return component.ChartInfo{
		AppVersion: m.AppVersion.ValueString(),
		HasNotes:   !m.ChartNotes.IsNull(),
		Notes:      m.ChartNotes.ValueString(),
	}
}
