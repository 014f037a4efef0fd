package notice

import (
	"github.com/kubewave/terraform-provider-component/internal/engine/change/display"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

// Corrections returns lines about the fields that a create changes in the objects of a component that it
// resumes or takes over. Terraform cannot show them, because it plans a create.
func Corrections(p preview.Preview) []string {
	var blocks [][]string
	for _, item := range p.Baseline.Record.Inventory {
		planned, stays := p.Planned.Objects[item.Key]
		// Only an object that was applied, stays, and has a known new content can be compared.
		canCompare := stays && item.Planned != "" && !p.Planned.UnknownContent[item.Key]
		if !canCompare || item.Planned == planned {
			continue
		}

		lines := display.PendingChanges(
			map[string]string{item.Key: item.Planned},
			map[string]string{item.Key: planned},
			nil,
			p.Privacy().Of,
		)
		if len(lines) > 1 { // The first line only names the object.
			blocks = append(blocks, lines)
		}
	}

	if len(blocks) == 0 {
		return nil
	}

	return append([]string{" The apply changes these fields:"}, display.Limit(blocks)...)
}
