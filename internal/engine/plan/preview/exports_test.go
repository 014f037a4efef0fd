package preview

import (
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestWhichExportsKeepTheirValue(t *testing.T) {
	export := func(object, field string) map[string]component.Export {
		return map[string]component.Export{"address": {Object: object, Field: field}}
	}
	c := component.Component{Namespace: "shop"}
	c.Export = export("Database.example.com/shop/blue", "/status/host")
	for name, test := range map[string]struct {
		former map[string]component.Export
		want   string
	}{
		"it is unchanged":           {c.Export, "10.0.0.1"},
		"it was imported":           {nil, "10.0.0.1"},
		"it had the other spelling": {export("Database.example.com/blue", "/status/host"), "10.0.0.1"},
		"it had another object":     {export("Database.example.com/shop/green", "/status/host"), ""},
		"it had another field":      {export("Database.example.com/shop/blue", "/status/port"), ""},
	} {
		prior := &record.Prior{Export: test.former, State: record.State{Exports: map[string]string{"address": "10.0.0.1"}}}
		if got := KnownExports(c, prior, nil)["address"]; got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}
	}
}
