package acceptance

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/backup"
)

// These stories follow the guide "Check status and recover". A comment that quotes a situation begins a row of its table.

const restoredChart = `
-- chart/Chart.yaml --
{apiVersion: v2, name: server, version: 1.0.0}
-- chart/templates/all.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: server}
spec:
  selector: {matchLabels: {app: server}}
  template:
    metadata: {labels: {app: server}}
    spec:
      containers: [{name: server, image: "registry.example/server:{{ .Values.tag }}"}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {storageClassName: standard, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Secret
metadata: {name: login, labels: {holds: password}}
data: {password: "{{ randAlphaNum 16 | b64enc }}"}
{{- range $name, $event := dict "seed" "post-install" "migrate" "pre-upgrade" }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{ $name }}, annotations: {helm.sh/hook: {{ $event }}, helm.sh/hook-delete-policy: hook-succeeded}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: "registry.example/job:1"}]}}}
{{- end }}
`

const (
	restoredServer = "Deployment.apps/NAMESPACE/server"
	restoredClaim  = "PersistentVolumeClaim/NAMESPACE/data"
	restoredLogin  = "Secret/NAMESPACE/login"
	restoredRecord = "Secret/NAMESPACE/component.web"
)

// recovery is a story with a backup of the first version of [restoredChart].
type recovery struct {
	*story
	saved    backup.Backup
	password string
}

func newRecovery(t *testing.T) *recovery {
	r := &recovery{story: newStory(t, "restore")}
	r.files(restoredChart)
	r.version(1)
	return r
}

func (r *recovery) version(tag int, more ...string) {
	r.chart(append(more, fmt.Sprintf("values = { tag = %d }", tag))...)
}

func (r *recovery) installAndBackUp() {
	r.Helper()
	r.apply()
	r.password = r.livePassword()
	r.saved = backup.Take(r.T, r.cluster.Dynamic, r.namespace)
}

func (r *recovery) livePassword() string {
	return fmt.Sprint(r.field(restoredLogin, "data", "password"))
}

// loseObjects deletes the chart's objects, and further ones.
func (r *recovery) loseObjects(more ...string) {
	r.Helper()
	for _, id := range append(more, restoredServer, restoredLogin, restoredClaim) {
		r.delete(id)
	}
}

func (r *recovery) restore(selector labels.Set) {
	r.Helper()
	*r.last = lastPlan{}
	r.saved.Restore(r.T, r.cluster.Dynamic, selector)
}

// recovers applies, and expects these Jobs to run, and the password of the backup.
func (r *recovery) recovers(jobs string) (said string) {
	r.Helper()
	audit := testcluster.OpenAudit(r.T, r.kubeconfig)
	// story.apply compares with the stored state, which is out of date after a restore. The judge still checks the plan.
	said = r.terraform(0, approved...)
	r.expectEmptyPlan()
	var ran []string
	for _, write := range audit.Writes(r.T, func(w testcluster.Write) bool { return w.Namespace == r.namespace && !w.DryRun }) {
		if write.Resource == "jobs.batch" && write.Verb == "create" {
			ran = append(ran, write.Name)
		}
	}
	if strings.Join(ran, " ") != jobs {
		r.Errorf("the apply has run %q, want %q", ran, jobs)
	}
	if r.livePassword() != r.password {
		r.Error("the password is not that of the backup")
	}
	return said
}

func TestAccRecoveryInANewCluster(t *testing.T) {
	testneed.Slow(t)
	r := newRecovery(t)
	r.file("chart/templates/former.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: former}}")
	r.file("chart/templates/job.yaml", `{apiVersion: batch/v1, kind: Job, metadata: {name: regular},
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: job, image: "registry.example/job:1"}]}}}}`)
	r.installAndBackUp()
	r.removeFile("chart/templates/former.yaml")
	r.recovers("migrate")

	second := testcluster.Start(t)
	r.story = r.at(second)
	r.file("cluster.tf", `resource "terraform_data" "cluster" { input = "`+second+`" }`)
	r.provider("config_path = terraform_data.cluster.output")
	r.option("allow_cluster_change = true")
	r.expectSays(r.plan(), "may move to a different cluster: restore its backup first")
	r.terraform(0, "apply", "-no-color", "-auto-approve", "-target=terraform_data.cluster")
	r.expectSays(r.plan(), "will move to a different cluster: restore its backup first", "post-install hook")

	r.restore(nil)
	guide := walkthrough{story: r.story, page: r.fileOfRepository("templates/guides/restoring.md.tmpl"), name: "NAMESPACE"}
	guide.runKubectl(strings.TrimSpace(strings.Replace(guide.code("kubectl get secret"), ".NAME", ".web", 1)))
	// "The backup is older than the last apply."
	said := r.recovers("migrate")
	r.expectExists("Job.batch/NAMESPACE/regular", "ConfigMap/NAMESPACE/former")
	r.expectSays(said, "comes from another cluster", "ConfigMap/NAMESPACE/former", "Delete them yourself")
	r.expectOmits(said, "install hook", "backup first", "no longer belong")
	r.delete("ConfigMap/NAMESPACE/former")
	r.replace("provider.tf", "allow_cluster_change = true", "")
	r.expectEmptyPlan()
	r.destroy()
	r.expectExists(restoredClaim)
}

func TestAccRecoveryOfDifferentAges(t *testing.T) {
	testneed.Slow(t)
	r := newRecovery(t)
	r.installAndBackUp()
	olderState, err := os.ReadFile(filepath.Join(r.path, "terraform.tfstate"))
	r.succeeds(err)
	r.version(2)
	r.recovers("migrate")

	// "The state is older than the cluster."
	before := r.uids(restoredServer, restoredClaim)
	r.file("terraform.tfstate", string(olderState))
	r.recovers("")
	r.expectSame(before)

	// "The objects are older than the record."
	r.loseObjects()
	r.restore(nil)
	r.expectOmits(r.plan(), "pre-upgrade hook")
	r.delete(restoredRecord)
	r.restore(nil)
	r.recovers("migrate")

	// "The backup is older than the last apply", with a reverted configuration.
	r.loseObjects(restoredRecord)
	r.restore(nil)
	r.version(1)
	r.recovers("")

	// "Only the record is missing."
	r.delete(restoredRecord)
	r.recovers("")
}

func TestAccRecoveryAfterAnEarlyApply(t *testing.T) {
	testneed.Slow(t)
	r := newRecovery(t)
	r.installAndBackUp()

	// "The state is lost, or has dropped the component."
	r.loseObjects(restoredRecord)
	r.expectSays(r.terraform(0, "apply", "-no-color", "-auto-approve", "-refresh-only"), "is lost: restore its backup first")
	r.restore(nil)
	r.terraform(0, "import", "component.web", r.namespace+"/web")
	r.recovers("")

	// "A run has already installed the component again."
	r.loseObjects(restoredRecord)
	r.apply()
	r.loseObjects()
	r.restore(nil)
	r.expectSays(r.plan(), ".data.password")
	r.delete(restoredRecord)
	r.restore(nil)
	r.recovers("")
	r.expectSays(r.plan("-destroy"), "will not be deleted")
	r.version(2)
	r.recovers("migrate")
	r.destroy()
}

// "Only a Released volume is left", and "The plan lists an install hook, but the data exists."
func TestAccRecoveryOfAReleasedVolume(t *testing.T) {
	r := newRecovery(t)
	// For the default class, the simulated provisioner does not wait until Kubernetes has looked for a volume.
	r.replace("chart/templates/all.yaml", "standard", "late")
	r.installAndBackUp()
	name := fmt.Sprint(r.field(restoredClaim, "spec", "volumeName"))
	volume := "PersistentVolume/" + name
	r.set(volume, "Retain", "spec", "persistentVolumeReclaimPolicy")
	r.loseObjects(restoredRecord)
	r.eventually("the volume is released", func() bool { return r.field(volume, "status", "phase") == "Released" })

	r.patch(volume, "kubectl-patch", `{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}`)
	r.eventually("the volume is available", func() bool { return r.field(volume, "status", "phase") == "Available" })
	r.expectSays(r.plan(), "post-install hook")
	r.restore(labels.Set{"holds": "password"})
	r.version(1, "skip_hooks = true")
	r.recovers("")
	r.version(1)
	r.recovers("migrate")
	if bound := r.field(restoredClaim, "spec", "volumeName"); bound != name {
		t.Errorf("the PVC has the volume %s, want %s", bound, name)
	}
}

func TestAccRecoveryOfATargetNamespace(t *testing.T) {
	r := newRecovery(t)
	r.replace("main.tf", r.place(`namespace = "NAMESPACE"`), r.place("namespace = \"NAMESPACE-records\"\ntarget_namespace = \"NAMESPACE\""))
	r.installAndBackUp()

	// "Only the target_namespace is lost." This restore maps the storage class.
	claim := r.get(restoredClaim)
	claim.Object["spec"].(map[string]any)["storageClassName"] = "late"
	r.loseObjects()
	claims, _ := r.resource(restoredClaim)
	backup.RestoreObject(t, claims, claim)
	r.restore(nil)
	r.eventually("the PVC is bound", func() bool { return r.field(restoredClaim, "status", "phase") == "Bound" })
	r.recovers("")

	// "The plan refuses a restored PVC."
	r.replace("chart/templates/all.yaml", "metadata: {name: data}", "metadata: {name: data, labels: {tier: gold}}")
	r.expectSays(r.refused(), "storageClassName")
	r.replace("chart/templates/all.yaml", "standard", "late")
	r.expectOmits(r.plan(), "recreated", "Warning")
	r.destroy()
}

func TestAccRecoveryWithoutABackup(t *testing.T) {
	testneed.Slow(t)
	r := newRecovery(t)
	r.file("chart/templates/role.yaml", "{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAMESPACE}}")
	r.apply()

	// "No data is left, and you want to start again."
	r.loseObjects(restoredRecord)
	r.expectSays(r.plan(), "will be updated in-place", "terraform state rm component.NAME")
	r.terraform(0, "state", "rm", "component.web")
	r.expectSays(r.apply(), "post-install hook")

	// Both kinds of replacement keep the PVC, also without the record.
	before := r.uids(restoredClaim)
	r.delete(restoredRecord)
	r.apply("-replace=component.web")
	r.delete(restoredRecord)
	r.terraform(0, "taint", "component.web")
	r.apply()
	r.expectSame(before)
	r.destroy()
}

// "The chart's repository is lost."
func TestAccRecoveryOfALostChart(t *testing.T) {
	s := newStory(t, "restore")
	folder, url := openRepository(t, "1.0.0")
	s.file("main.tf", webComponent(fmt.Sprintf(`source = { helm_chart = { repository = %q, name = "page", version = "1.0.0" } }`, url)))
	s.apply()
	before := s.versions()
	s.succeeds(os.Rename(filepath.Join(folder, "page-1.0.0.tgz"), filepath.Join(s.path, "page.tgz")))
	s.file("urgent.tf", `resource "terraform_data" "urgent" {}`)
	s.expectSays(s.refused(), "The source cannot be loaded", "use -target", "a local copy of the same archive")
	s.terraform(0, "apply", "-no-color", "-auto-approve", "-target=terraform_data.urgent")

	s.replace("main.tf", "1.0.0", "1.0.7")
	s.expectOmits(s.refused(), "-target")
	s.file("main.tf", webComponent(`source = { helm_chart = { path = "./page.tgz" } }`))
	s.apply()
	s.expectVersions("the local copy", before)
	s.destroy()
}
