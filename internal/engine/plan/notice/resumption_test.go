package notice

import (
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/plan/preview"
)

func TestCorrections(t *testing.T) {
	const before, after = `{"image":"web:1"}`, `{"image":"web:2"}`
	var p preview.Preview
	p.Baseline.Record = &record.Record{Inventory: []record.Item{
		{Key: "corrected", Planned: before}, {Key: "same", Planned: after}, {Key: "never applied"}, {Key: "unknown", Planned: before}, {
			Key: "removed", Planned: before,
		},
	}}
	p.Planned.Objects = map[string]string{"corrected": after, "same": after, "never applied": after, "unknown": after}
	p.Planned.UnknownContent = map[string]bool{"unknown": true}
	if diff := cmp.Diff([]string{" The apply changes these fields:", " ~ corrected", `     .image: "web:1" -> "web:2"`},
		Corrections(p)); diff != "" {
		t.Error(diff)
	}
}
