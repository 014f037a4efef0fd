package acceptance

import (
	"regexp"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const scalingSet = `-- manifests/app.yaml --
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "registry.example/db:1"}]}}
  volumeClaimTemplates:
  - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
`

const scalingSetID = "StatefulSet.apps/NAMESPACE/db"

func (s *story) scaleByHand(replicas int64) {
	s.Helper()
	s.set(scalingSetID, replicas, "spec", "replicas")
	s.eventually("the replicas are ready", func() bool { return s.field(scalingSetID, "status", "readyReplicas") == replicas })
}

// Terraform plans again when it applies a saved plan. That plan sees the claim of the new replica, but nobody
// has approved it.
func TestAccSavedPlanDeletesNoLaterClaim(t *testing.T) {
	testneed.In(t, testneed.CLIs, testneed.Versions)
	s := newStory(t, "scaled")
	s.files(scalingSet)
	s.component()
	s.apply()
	s.replace("manifests/app.yaml", "replicas: 2", "replicas: 1")
	s.expectSays(s.plan("-out=saved.tfplan"), "1 object of component NAMESPACE/web will be deleted with its data", "NAMESPACE/data-db-1")
	s.scaleByHand(3)
	claims := s.uids("PersistentVolumeClaim/NAMESPACE/data-db-1", "PersistentVolumeClaim/NAMESPACE/data-db-2")
	s.expectSays(s.applySaved(failure), "Error: Data would be deleted without approval", "NAMESPACE/data-db-2")
	s.expectSame(claims)

	// Terraform plans the deletion of a resource that has left the configuration before it refreshes it.
	s.file("main.tf", "")
	s.expectSays(s.plan("-out=saved.tfplan"), "will be deleted with their data", "NAMESPACE/data-db-0", "NAMESPACE/data-db-1")
	s.scaleByHand(4)
	s.expectSays(s.applySaved(0), "stays in the cluster", "NAMESPACE/data-db-3")
	s.eventually("the named claims are gone", func() bool {
		return !s.exists("PersistentVolumeClaim/NAMESPACE/data-db-0") && !s.exists("PersistentVolumeClaim/NAMESPACE/data-db-1")
	})
	s.expectExists("PersistentVolumeClaim/NAMESPACE/data-db-3")
}

// No object of the component is deleted, so the report learns of the loss from the overview.
func TestAccReportShowsTheClaimOfALostReplica(t *testing.T) {
	s := newStory(t, "lost-replica")
	s.files(scalingSet)
	s.component()
	s.apply()
	row := func() string {
		return regexp.MustCompile(`(?m)^\|.*component\.web.*$`).FindString(s.reportOfPlan("markdown"))
	}
	s.replace("manifests/app.yaml", "replicas: 2", "replicas: 3")
	growing := row()
	s.expectSays(growing, "component.web")
	s.expectOmits(growing, "data")

	s.replace("manifests/app.yaml", "replicas: 3", "replicas: 1")
	s.expectSays(row(), "deletes the data of PersistentVolumeClaim data-db-1")
	s.apply()
	s.eventually("the claim is gone", func() bool { return !s.exists("PersistentVolumeClaim/NAMESPACE/data-db-1") })
}

// Terraform prints only the first of several warnings with the same title.
func TestAccPlanNamesDataThatIsLostInTwoWays(t *testing.T) {
	s := newStory(t, "two-losses")
	s.files(scalingSet)
	s.file("manifests/namespace.yaml", "{apiVersion: v1, kind: Namespace, metadata: {name: NAMESPACE-old, "+
		"annotations: {terraform-provider-component/delete-policy: delete}}}")
	s.component()
	s.apply()
	s.replace("manifests/app.yaml", "replicas: 2", "replicas: 1")
	s.removeFile("manifests/namespace.yaml")
	s.expectSays(s.plan(), "with all objects in it", "PersistentVolumeClaim/NAMESPACE/data-db-1")
}

// A plan that does not know the manifests names all that its apply may destroy.
func TestAccUnknownManifestsNameTheClaimsAtRisk(t *testing.T) {
	s := newStory(t, "at-risk")
	manifest := strings.NewReplacer("-- manifests/app.yaml --\n", "", ", whenDeleted: Delete", "").Replace(scalingSet)
	configure := func(replicas string) {
		s.file("db.yaml", strings.Replace(manifest, "replicas: 2", "replicas: "+replicas, 1))
		s.file("main.tf", `resource "terraform_data" "db" { input = file("db.yaml") }`+
			webComponent(`source = { files = { "db.yaml" = terraform_data.db.output } }`))
	}
	configure("2")
	s.apply()
	configure("1")
	s.expectSays(s.plan("-out=saved.tfplan"), "Component NAMESPACE/web may lose data", "NAMESPACE/data-db-1", "gets fewer replicas")
	s.applySaved(0)
	s.expectEmptyPlan()
}
