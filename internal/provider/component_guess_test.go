package provider

import (
	"testing"

	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"
)

func TestAGuessOfSetListKeepsTheKnownItems(t *testing.T) {
	g := &guesser{placeholder: placeholder{text: "guess"}}
	for want, list := range map[string]types.List{
		"{guess}": types.ListUnknown(types.StringType),
		"{a,guess,b}": types.ListValueMust(types.StringType, []attr.Value{
			types.StringValue("a"), types.StringNull(), types.StringUnknown(), types.StringValue("b"),
		}),
	} {
		if got := g.assignmentText(list, "{former}"); got != want {
			t.Errorf("got %s for %s, want %s", got, list, want)
		}
	}
}
