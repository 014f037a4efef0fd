package provider

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/hashicorp/terraform-plugin-framework/attr"
	"github.com/hashicorp/terraform-plugin-framework/types"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/live/record"
)

func TestTheStandInForALostRecordGetsTheProtectionsOfTheState(t *testing.T) {
	var state componentModel
	state.AdditionalManagedTypes = types.SetValueMust(types.StringType, []attr.Value{types.StringValue("*.example.com")})
	state.Dependencies = types.SetValueMust(types.StringType, []attr.Value{types.StringValue("data/postgres")})

	standIn := record.FromPrivate(component.Identity{}, component.Owner{}, state.prior(record.Private{}))
	want := [][]string{{"*.example.com"}, {"data/postgres"}}
	if diff := cmp.Diff(want, [][]string{standIn.ManagedTypes, standIn.Dependencies}); diff != "" {
		t.Error(diff)
	}
}
