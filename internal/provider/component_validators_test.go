package provider

import (
	"fmt"
	"strings"
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/path"
	"github.com/hashicorp/terraform-plugin-framework/resource/schema"
	"github.com/hashicorp/terraform-plugin-framework/schema/validator"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

func TestSpellingsOfAPolicy(t *testing.T) {
	check := policyAttribute("update_policy", "").Validators[0]
	accepts := func(value types.String) bool {
		var resp validator.StringResponse
		check.ValidateString(t.Context(), validator.StringRequest{Path: path.Root("x"), ConfigValue: value}, &resp)
		return !resp.Diagnostics.HasError()
	}
	for text, want := range map[string]bool{
		"SsaOverride": true, "SsaMerge": true, "Replace": true, "Recreate": true, "ssaOverride": true,
		"": false, "ssa-override": true, "ssa_override": false, "Override": false,
	} {
		if accepts(types.StringValue(text)) != want {
			t.Errorf("%q: want accepted to be %v", text, want)
		}
	}
	if !accepts(types.StringNull()) || !accepts(types.StringUnknown()) {
		t.Error("null or unknown is refused")
	}
}

// A URL may be put together from variables, so that its password stands nowhere else on the screen.
func TestNoURLIsQuoted(t *testing.T) {
	for kind, name := range map[string]string{"helm_chart": "repository", "http": "url", "oci": "url", "git": "url", "bucket": "endpoint"} {
		t.Run(kind, func(t *testing.T) {
			attribute := SourceKeys().Attributes[kind].(schema.SingleNestedAttribute).Attributes[name].(schema.StringAttribute)
			var resp validator.StringResponse
			for _, check := range attribute.Validators {
				check.ValidateString(t.Context(),
					validator.StringRequest{Path: path.Root(name), ConfigValue: types.StringValue("https://me:a-password@x.example/a")}, &resp)
			}
			if said := fmt.Sprint(resp.Diagnostics); !resp.Diagnostics.HasError() || strings.Contains(said, "a-password") {
				t.Errorf("it says %s", said)
			}
		})
	}
}
