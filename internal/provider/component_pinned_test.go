package provider

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
	"github.com/kubewave/terraform-provider-component/test/support/tfvalue"
)

func TestPinnedVersionStaysKnown(t *testing.T) {
	t.Parallel()
	remote := func(version any) attributes {
		return attributes{"repository": "https://charts.example.com", "name": "web", "version": version}
	}
	for name, c := range map[string]struct {
		// former is nil if the source is unchanged.
		chart, former   attributes
		path            types.String
		takeover, known bool
	}{
		"an exact version":                {chart: remote("1.2.3"), known: true},
		"the chart's own spelling counts": {chart: remote("v1.2.3"), known: true},
		"a tag in the name":               {chart: attributes{"name": "oci://registry.example/web:1.2.3"}, known: true},
		"a takeover":                      {chart: remote("1.2.3"), former: attributes{"version": "1.2.3"}, takeover: true, known: true},
		"a takeover that upgrades":        {chart: remote("1.2.4"), former: attributes{"version": "1.2.3"}, takeover: true},
		"an upgrade":                      {chart: remote("1.2.4"), former: remote("1.2.3")},
		"an upgrade that has failed":      {chart: remote("1.2.4")},
		"another chart":                   {chart: remote("1.2.3"), former: attributes{"name": "oci://registry.example/db:1.2.3"}},
		"a subchart":                      {chart: remote("1.2.3"), path: types.StringValue("charts/db")},
		"a range":                         {chart: remote("~1.2.3")},
		"no version":                      {chart: remote(nil)},
		"an unknown version":              {chart: remote(tfvalue.Unknown{}), former: remote("1.2.3"), takeover: true},
		"a local chart":                   {chart: attributes{"name": "./web", "version": "1.2.3"}},
		"the URL of an archive":           {chart: attributes{"name": "https://charts.example.com/web.tgz", "version": "1.2.3"}},
	} {
		t.Run(name, func(t *testing.T) {
			planned := modelWith(t, "source", attributes{"helm_chart": c.chart})
			state, prior := planned, &record.Prior{}
			if c.former != nil {
				state = modelWith(t, "source", attributes{"helm_chart": c.former})
			}
			if c.takeover {
				prior.Private.Release = &record.Release{}
			}
			prior.Artifact.Revision, planned.Path = "1.2.3", c.path
			planned.setUnknown()
			planned.keepPinnedVersion(t.Context(), &state, prior)
			want := "<unknown>"
			if c.known {
				want = `{"digest":<unknown>,"revision":"1.2.3","url":<unknown>}`
			}
			if got := planned.Artifact.String(); got != want {
				t.Errorf("want the artifact %s, got %s", want, got)
			}
		})
	}
}
