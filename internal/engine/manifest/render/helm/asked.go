package helm

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/render/helmlib/probe"
)

// addProbed fills [configuredChart.probed] for a chart and its subcharts. known remembers the rewritten texts.
func (c *configuredChart) addProbed(known *memo[string, []byte], part helmlib.Part) {
	for _, file := range part.Templates {
		name := part.Folder + file.Name
		text, generates := c.generating.texts[name]
		if !generates {
			text = file.Data
		}
		if probe.MayAsk(text) {
			original := string(text)
			text, _ = known.get(original, func() ([]byte, error) { return probe.Rewrite(original), nil })
		}
		c.probed[name] = text
	}
	for _, subchart := range part.Subcharts {
		c.addProbed(known, subchart)
	}
}

// evaluate returns the text of each template, and notes the API versions that they ask for. With repeat, neither
// the texts nor the error count, and the next call uses no probe.
func (r *release) evaluate(cluster helmlib.Cluster) (texts map[string]string, repeat bool, err error) {
	if r.withoutProbe {
		texts, err = r.chart.Evaluate(r.helm, cluster, r.chart.generating.texts)
		return texts, false, err
	}
	helm := r.helm
	helm.Probe = probe.New()
	texts, err = r.chart.Evaluate(helm, cluster, r.chart.probed)
	seen := probe.ResultOf(helm.Probe, err)
	asked := r.asked.Union(component.AskedAPIs{Names: seen.Names, All: seen.All})
	hasGrown := asked.All != r.asked.All || len(asked.Names) > len(r.asked.Names)
	if hasGrown && r.in.NoteAPIs != nil {
		r.in.NoteAPIs(asked)
	}
	r.asked, r.withoutProbe = asked, seen.Repeat
	return texts, seen.Repeat, err
}
