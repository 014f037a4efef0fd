package acceptance

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

// A hook runs whenever the component changes, and the plan says so: the Job is
// deleted and recreated although nothing in it changes.
func TestAccComponentHookRunsAgain(t *testing.T) {
	testneed.Slow(t)
	s := newStory(t, "hooks")
	s.files(minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {greeting: {{ .Values.greeting | default "none" }}}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-delete-policy: before-hook-creation}
spec:
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/migrate:1"}]}
`)
	// Without any attribute that is optional, a second plan is as empty.
	s.chart()
	s.apply()
	s.chart(`values = { greeting = "hello" }`)
	s.apply()
	const job = "Job.batch/NAMESPACE/migrate"
	before := s.uids(job)

	// Only something else changes.
	s.chart(`values = { greeting = "good morning" }`)
	s.golden("hook-runs-again", s.plan())
	s.apply()
	s.expectOther(before)
	before = s.uids(job)

	// No object changes at all.
	s.chart(`values = { greeting = "good morning", unused = true }`)
	said := s.plan("-out=saved.tfplan")
	s.expectChanges(job + ": ran again (3) -> ran again (4)")
	s.expectOmits(said, "deleted and recreated")
	s.apply()
	s.expectOther(before)
	before = s.uids(job)

	// Healing what somebody changed is no change of the component.
	s.set("ConfigMap/NAMESPACE/settings", "theirs", "data", "greeting")
	s.expectOmits(s.plan(), job)
	s.apply()
	s.expectSame(before)
	s.destroy()
}

// Values of other Terraform types that render the same only change the state.
func TestAccComponentValuesOfOtherTypes(t *testing.T) {
	s := newStory(t, "types")
	s.files(minimalChart + `
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {{ toJson .Values.annotations }}}
`)
	s.chart(`values = { annotations = tomap({ a = "b" }), list = ["x"] }`)
	s.apply()
	s.chart(`values = { annotations = { a = "b" }, list = toset(["x"]) }`)
	before := s.versions()
	s.expectOmits(s.apply(), "what_changes", "revision")
	s.expectVersions("values of other types", before)
	s.chart(`values = { annotations = { a = "c" }, list = ["x"] }`)
	s.plan()
	s.apply()
	s.destroy()
}

// allHooks is a chart with hooks of all nine kinds; every Job takes a second and more, so that the
// timestamps of the API server tell their order.
const allHooks = minimalChart + `
-- chart/templates/_job.tpl --
{{- define "job" }}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ .name }}
  annotations: {helm.sh/hook: "{{ .hook }}", helm.sh/hook-weight: "{{ .weight }}"{{ with .policy }},
    helm.sh/hook-delete-policy: "{{ . }}"{{ end }}}
spec:
  template:
    metadata: {annotations: {cluster.test/ready-after: 1100ms}}
    spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/{{ .name }}:1"}]}
{{- end }}
-- chart/templates/app.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  replicas: {{ .Values.replicas | default 1 }}
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec: {containers: [{name: c, image: "registry.example/app:1"}]}
{{ include "job" (dict "name" "pre-install-last" "hook" "pre-install" "weight" "5" "policy" "hook-succeeded") }}
{{ include "job" (dict "name" "pre-install-first" "hook" "pre-install" "weight" "-5") }}
{{ include "job" (dict "name" "post-install" "hook" "post-install" "weight" "0" "policy" "hook-succeeded,hook-failed") }}
{{ include "job" (dict "name" "pre-upgrade" "hook" "pre-upgrade" "weight" "0" "policy" "before-hook-creation") }}
{{ include "job" (dict "name" "post-upgrade" "hook" "post-upgrade" "weight" "0" "policy" "hook-succeeded") }}
{{ include "job" (dict "name" "pre-delete-last" "hook" "pre-delete" "weight" "200") }}
{{ include "job" (dict "name" "pre-delete-first" "hook" "pre-delete" "weight" "-1" "policy" "hook-succeeded") }}
{{ include "job" (dict "name" "post-delete" "hook" "post-delete" "weight" "0") }}
{{ include "job" (dict "name" "pre-rollback" "hook" "pre-rollback" "weight" "0") }}
{{ include "job" (dict "name" "post-rollback" "hook" "post-rollback" "weight" "0") }}
{{ include "job" (dict "name" "test" "hook" "test" "weight" "0") }}
`

func TestAccComponentAllHooks(t *testing.T) {
	s := newStory(t, "all-hooks")
	s.makeNamespace()
	s.files(allHooks)
	s.chart(`values = { replicas = 1 }`)
	line := s.watch("Job.batch", "Deployment.apps")
	s.apply()
	line.expect("pre-install-first created", "pre-install-first complete", "pre-install-last created", "pre-install-last complete",
		"pre-install-last deleted", "app created", "post-install created", "post-install complete", "post-install deleted")
	first, app := s.createdAt("Job.batch/NAMESPACE/pre-install-first"), s.createdAt("Deployment.apps/NAMESPACE/app")
	if !first.Before(&app) {
		t.Errorf("the first hook was created at %s, the Deployment at %s", first, app)
	}

	s.chart(`values = { replicas = 2 }`)
	s.apply()
	line.expect("app created", "pre-upgrade created", "pre-upgrade complete", "app updated 2", "post-upgrade created",
		"post-upgrade complete", "post-upgrade deleted")
	before := s.uids("Job.batch/NAMESPACE/pre-upgrade")
	s.chart(`values = { replicas = 3 }`)
	s.apply()
	s.expectOther(before)
	line.expect("pre-upgrade created", "pre-upgrade deleted", "pre-upgrade created", "app updated 3")
	line.expectNever("pre-delete-first created", "pre-delete-last created", "post-delete created")

	s.destroy()
	line.expect("pre-delete-first created", "pre-delete-first complete", "pre-delete-last created", "pre-delete-last complete",
		"app deleted",
		"post-delete created", "post-delete complete", "post-delete deleted")
	line.expectNever("pre-rollback created", "post-rollback created", "test created")
	for _, name := range []string{"pre-install-first", "pre-upgrade", "pre-delete-last", "post-delete"} {
		s.expectGone("Job.batch/NAMESPACE/" + name)
	}
	if seen := line.moments(); strings.Count(strings.Join(seen, "\n")+"\n", "pre-install-first created\n") != 1 {
		t.Errorf("an install hook ran again: %q", seen)
	}
}

// The hooks of a deletion run from the record: the chart is gone by then.
func TestAccComponentDeleteHooksOfAChartThatIsGone(t *testing.T) {
	s := newStory(t, "hooks-gone")
	s.makeNamespace()
	s.files(minimalChart + `
-- chart/templates/app.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}
---
apiVersion: v1
kind: Secret
metadata: {name: access, annotations: {helm.sh/hook: "pre-delete,post-delete", helm.sh/hook-weight: "-1"}}
stringData: {token: t0ken-one}
---
apiVersion: batch/v1
kind: Job
metadata:
  name: cleanup
  annotations: {helm.sh/hook: "pre-delete,post-delete", helm.sh/hook-delete-policy: "hook-failed"}
spec:
  backoffLimit: 0
  template:
    metadata: {annotations: {cluster.test/fail: exit}}
    spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/cleanup:1"}]}
`)
	s.chart()
	s.apply()
	s.expectGone("Job.batch/NAMESPACE/cleanup", "Secret/NAMESPACE/access")

	// A hook that changes is to be kept, though no object changes.
	s.replace("chart/templates/app.yaml", "t0ken-one", "t0ken-two")
	said := s.plan()
	s.expectSays(said, "~ revision ")
	if strings.Contains(said, "t0ken") {
		t.Errorf("the plan prints the value of a Secret: %s", said)
	}
	s.apply()

	// It fails: nothing else is deleted, and what failed is cleared away.
	line := s.watch("Job.batch", "ConfigMap", "Secret")
	s.removeFile("chart")
	s.file("main.tf", "")
	failed := s.applyFails()
	s.golden("delete-hook-fails", failed)
	s.expectExists("ConfigMap/NAMESPACE/settings")
	s.expectGone("Job.batch/NAMESPACE/cleanup")
	if token := s.field("Secret/NAMESPACE/access", "data", "token"); token != "dDBrZW4tdHdv" {
		t.Errorf("the hook has the token %v", token)
	}
	line.expectNever("settings deleted")

	// It is left out.
	s.files(minimalChart + "\n-- chart/templates/app.yaml --\n{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n")
	s.chart(s.advised(failed, "skip_delete_hooks"))
	s.apply()
	s.expectGone("Secret/NAMESPACE/access")
	s.destroy()
	line.expect("settings deleted")
}

// Errors advise these arguments. Setting them, or removing them again, must not run a migration.
func TestAccSkippingDeleteHooksOrSafeguardsIsNoUpgrade(t *testing.T) {
	s := newStory(t, "wayout")
	s.monitoredChart(drawnJob("migrate", "helm.sh/hook: pre-upgrade"))
	for _, setting := range []string{
		`adoption_policy = "Always"`, "skip_delete_hooks = true", "skip_safeguards = true", `ready_when = { "ConfigMap/*/web" = "true" }`,
	} {
		s.chart(setting)
		s.apply()
		s.expectGone("Job.batch/NAMESPACE/migrate")
	}
}

// Hooks run when they have to, in the order of their weights, and what has succeeded goes
// only when its whole phase is over.
func TestAccComponentHooks(t *testing.T) {
	s := newStory(t, "b38")
	s.makeNamespace()
	s.files(minimalChart + `
-- chart/templates/all.yaml --
apiVersion: v1
kind: Pod
metadata: {name: check, annotations: {helm.sh/hook: test}}
spec: {containers: [{name: c, image: "registry.example/check:1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-weight: "1"}}
spec:
  template:
    metadata: {annotations: {cluster.test/ready-after: 1100ms}}
    spec: {serviceAccountName: migrate, restartPolicy: Never, containers: [{name: c, image: "registry.example/migrate:1"}]}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: migrate-account, annotations: {helm.sh/hook: "pre-install,pre-upgrade", helm.sh/hook-weight: "0",
  helm.sh/hook-delete-policy: hook-succeeded}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: app}
spec:
  selector: {matchLabels: {app: app}}
  template:
    metadata: {labels: {app: app}}
    spec: {containers: [{name: c, image: "registry.example/app:1"}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: post, annotations: {helm.sh/hook: post-install}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/post:1"}]}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: farewell, annotations: {helm.sh/hook: pre-delete}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "registry.example/farewell:1"}]}}}
`)
	s.replace("chart/templates/all.yaml", "serviceAccountName: migrate,", "serviceAccountName: migrate-account,")
	s.chart()
	line := s.watch("Job.batch", "Deployment.apps", "ServiceAccount", "Pod")
	s.apply()
	line.expect("migrate-account created", "migrate created", "migrate complete", "migrate-account deleted", "app created",
		"post created", "post complete")
	line.expectNever("check created", "farewell created")
	if job, app := s.createdAt("Job.batch/NAMESPACE/migrate"), s.createdAt("Deployment.apps/NAMESPACE/app"); !job.Before(&app) {
		t.Errorf("the hook was created at %s, the Deployment at %s", job, app)
	}
	s.destroy()
	line.expect("farewell created", "farewell complete", "app deleted")
	line.expectNever("check created")
}

func TestAccAReplacementListsItsInstallJob(t *testing.T) {
	s := newStory(t, "install-job")
	s.files(minimalChart + `
-- chart/templates/all.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: web}]}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: seed, annotations: {helm.sh/hook: post-install}}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: seed, image: seed}]}}}
`)
	s.chart()
	s.apply()
	first := s.uids("Job.batch/NAMESPACE/seed")

	s.expectSays(s.apply("-replace=component.web"), "post-install hook: Job.batch/NAMESPACE/seed, unless already run")
	s.expectOther(first)
}
