package acceptance

import "testing"

// ownerWithoutClaim applies a custom resource whose operator has not created its claim yet.
func ownerWithoutClaim(t *testing.T, more ...string) *dataHistory {
	h := &dataHistory{story: newStory(t, "late")}
	h.makeNamespace()
	h.create(h.manifests(dataType)[0])
	h.mapping(h.place("Database.GROUP"))
	h.file("manifests/app.yaml", "{apiVersion: GROUP/v1, kind: Database, metadata: {name: orders}}")
	h.component(more...)
	h.apply()
	return h
}

func TestAccRemovedBlockNamesALateClaim(t *testing.T) {
	h := ownerWithoutClaim(t)
	h.operate()
	h.file("main.tf", "")
	h.expectSays(h.plan("-out=saved.tfplan"), "PersistentVolumeClaim/NAMESPACE/orders-1")
	h.applySaved(0)
	h.expectGone(dataOwner)
}

// deposedOwnerWithoutClaim leaves the component of [ownerWithoutClaim] deposed.
func deposedOwnerWithoutClaim(t *testing.T) *dataHistory {
	h := ownerWithoutClaim(t, createFirst)
	h.replace("main.tf", `name      = "web"`, `name      = "shop"`)
	h.replace("manifests/app.yaml", "orders", "carts")
	h.file("fails.tf", `resource "terraform_data" "fails" {
  depends_on = [component.web]
  provisioner "local-exec" { command = "exit 1" }
}`)
	h.applyFails()
	h.removeFile("fails.tf")
	return h
}

// Terraform plans the deletion of a deposed instance again while it applies a saved plan.
func TestAccDeposedInstanceKeepsAClaimThatIsNewerThanThePlan(t *testing.T) {
	h := deposedOwnerWithoutClaim(t)
	h.expectSays(h.plan("-out=saved.tfplan"), "deposed")
	h.operate()
	h.expectSays(h.applySaved(failure), "the plan has not named its data")
	h.expectExists(dataOwner)

	// The advice leads to a plan that names it.
	h.terraform(0, "apply", "-no-color", "-input=false", "-auto-approve", "-refresh-only")
	h.expectSays(h.plan("-out=saved.tfplan"), "PersistentVolumeClaim/NAMESPACE/orders-1")
	h.applySaved(0)
	h.expectGone(dataOwner)
}
