package check

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/internal/engine/run/replacements"
)

func TestDispositionOfAnExistingComponent(t *testing.T) {
	for name, c := range map[string]struct {
		rec      record.Record
		replaces *record.Private
		want     replacements.Disposition
	}{
		"a failed create of another resource": {
			rec:  record.Record{Instance: "planned"},
			want: replacements.Managed,
		},
		"a failed destroy of another resource": {
			rec:  record.Record{Instance: "planned", Installed: true, Phase: record.Deleting},
			want: replacements.Managed,
		},
		"a replacement gets the name of another resource's failed create": {
			rec:      record.Record{Instance: "planned"},
			replaces: &record.Private{Instance: "former"},
			want:     replacements.Managed,
		},
		"-replace of an unfinished component": {
			rec:      record.Record{Instance: "planned"},
			replaces: &record.Private{Instance: "planned"},
			want:     replacements.Replaced,
		},
		"a tainted component that is unfinished is resumed": {
			rec:  record.Record{Instance: "tainted"},
			want: replacements.Unclaimed,
		},
		"a tainted component that was created with stopped = true is replaced": {
			rec:  record.Record{Instance: "tainted", Phase: record.Ready},
			want: replacements.Replaced,
		},
		"only the owner counts for a complete component": {
			rec:  record.Record{Instance: "planned", Installed: true},
			want: replacements.Replaced,
		},
	} {
		options := Options{
			Replaces:              c.replaces,
			DispositionOfExisting: func(string) replacements.Disposition { return replacements.Replaced },
			IsUnfinishedManaged:   func(instanceID string) bool { return instanceID == "planned" },
		}
		if got := options.DispositionOf(record.Baseline{Found: record.Found{Record: &c.rec}}); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
