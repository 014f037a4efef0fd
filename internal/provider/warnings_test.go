package provider

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/diag"

	"github.com/kubewave/terraform-provider-component/internal/engine/fault"
	"github.com/kubewave/terraform-provider-component/internal/threat"
)

func TestLostVolumesComeFirstAndNoWarningIsRepeated(t *testing.T) {
	t.Parallel()
	warnings := []fault.Warning{
		{Title: "plain"},
		{Title: "deleted", Threat: threat.Deletion},
		{Title: "unmounted", Lines: []string{"a"}, Threat: threat.LostVolume},
		{Title: "outage", Threat: threat.Outage},
		{Title: "unmounted", Lines: []string{"b"}, Threat: threat.LostVolume},
	}
	var diags diag.Diagnostics
	addWarnings(&diags, warnings)
	addWarnings(&diags, warnings)
	putLostVolumesFirst(&diags)

	var got []string
	for _, d := range diags.Warnings() {
		got = append(got, d.Summary()+":"+d.Detail())
	}
	if diff := cmp.Diff([]string{"unmounted:a", "unmounted:b", "plain:", "deleted:", "outage:"}, got); diff != "" {
		t.Error(diff)
	}
}
