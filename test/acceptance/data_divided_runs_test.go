package acceptance

import (
	"context"
	"testing"

	"github.com/hashicorp/terraform-plugin-go/tfprotov6"
)

// likeATest makes an ordinary plan or apply look like many runs of terraform test: the provider is configured without a
// validation, and gets each plan twice. So it renews its trackers at every opportunity, and is wrong each time.
type likeATest struct{ tfprotov6.ProviderServer }

func (likeATest) ValidateProviderConfig(
	_ context.Context, req *tfprotov6.ValidateProviderConfigRequest,
) (*tfprotov6.ValidateProviderConfigResponse, error) {
	return &tfprotov6.ValidateProviderConfigResponse{PreparedConfig: req.Config}, nil
}

func (l likeATest) PlanResourceChange(
	ctx context.Context, req *tfprotov6.PlanResourceChangeRequest,
) (*tfprotov6.PlanResourceChangeResponse, error) {
	if _, err := l.ProviderServer.PlanResourceChange(ctx, new(*req)); err != nil {
		return nil, err
	}
	return l.ProviderServer.PlanResourceChange(ctx, req)
}

// mistakenForATest lets the provider take all further commands for runs of terraform test.
func (s *story) mistakenForATest() {
	s.Helper()
	s.relayedBy(func(server tfprotov6.ProviderServer) tfprotov6.ProviderServer { return likeATest{server} })
}

func TestAccDividedApplyKeepsTheDataOfADeposedInstance(t *testing.T) {
	s := newStory(t, "divided")
	s.files(minimalChart + "-- chart/templates/all.yaml --\n" + claimManifest(`"{{ .Release.Name }}"`) + `
---
{apiVersion: v1, kind: Secret, metadata: {name: "{{ .Release.Name }}"}, stringData: {password: "{{ randAlphaNum 20 }}"}}
`)
	s.chart(createFirst)
	s.apply()
	data := s.uids("PersistentVolumeClaim/NAMESPACE/web", "Secret/NAMESPACE/web")

	s.mistakenForATest()
	s.replace("main.tf", `name      = "web"`, `name      = "shop"`)
	s.plan("-out=saved.tfplan")
	s.applySaved(0)
	s.expectSame(data)
}

func TestAccDividedApplyKeepsAClaimThatIsNewerThanThePlan(t *testing.T) {
	h := deposedOwnerWithoutClaim(t)
	h.mistakenForATest()
	h.plan("-out=saved.tfplan")
	h.operate()
	h.expectSays(h.applySaved(failure), "the plan has not named its data")
	h.expectExists(dataOwner)
}

// claimInComponentA applies the component a with a claim, which the story will move to the component b.
func claimInComponentA(t *testing.T) *story {
	s := newStory(t, "divided")
	s.file("objects/data.yaml", claimManifest("data, annotations: {terraform-provider-component/delete-policy: delete}"))
	s.twoComponents(map[string][]string{"a": {"data"}}, "", "")
	s.apply()
	return s
}

func TestAccDividedPlanRefusesAMoveInTheWrongOrder(t *testing.T) {
	s := claimInComponentA(t)
	s.mistakenForATest()
	s.twoComponents(map[string][]string{"a": {}, "b": {"data"}}, "b", "a")
	s.expectSays(s.refused(), "Error: Moved object would be deleted")
}

func TestAccDividedRunMovesAClaim(t *testing.T) {
	s := claimInComponentA(t)
	claim := s.uids("PersistentVolumeClaim/NAMESPACE/data")

	s.mistakenForATest()
	s.twoComponents(map[string][]string{"a": {}, "b": {"data"}}, "a", "b")
	s.expectOmits(s.plan("-out=saved.tfplan"), "will be deleted with its data")
	s.applySaved(0)
	s.expectSame(claim)
}

func TestAccDividedDestroyDeletesTheDataThatItHasNamed(t *testing.T) {
	s := claimInComponentA(t)
	s.mistakenForATest()
	s.expectSays(s.destroy("a"), "will be deleted with its data")
	s.expectGone("PersistentVolumeClaim/NAMESPACE/data")
}
