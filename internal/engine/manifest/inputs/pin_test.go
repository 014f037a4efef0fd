package inputs

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/manifest/source"
)

func TestInstalledVersion(t *testing.T) {
	rec := &record.Record{ChartName: "web", Artifact: record.Artifact{Revision: "1.0.0"}}
	applied := &record.Prior{}
	applied.Artifact = component.Artifact{URL: "https://charts.example/web", Revision: "2.0.0"}
	for name, test := range map[string]struct {
		chart string
		prior *record.Prior
		rec   *record.Record
		want  string
	}{
		"a move without a refresh": {"web", &record.Prior{}, rec, "1.0.0"},
		"the state comes first":    {"web", applied, rec, "2.0.0"},
		"no record":                {"web", applied, nil, "2.0.0"},
		"another chart":            {"shop", applied, rec, ""},
		"a create":                 {"web", nil, rec, ""},
	} {
		got, _ := withInstalledVersion(source.RepositoryChart{Name: test.chart}, test.prior, test.rec).(source.RepositoryChart)
		if got.Installed != test.want {
			t.Errorf("%s: got %q, want %q", name, got.Installed, test.want)
		}
	}
}
