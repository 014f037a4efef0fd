package engine_test

import (
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
	"github.com/kubewave/terraform-provider-component/internal/engine/kube/cluster"
)

// respelledWeb has values that the API server drops, completes or spells differently.
const respelledWeb = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {}}, spec: {selector: {matchLabels: {app: web}}, strategy: {},
  template: {metadata: {labels: {app: web}, annotations: {}}, spec: {hostNetwork: false, automountServiceAccountToken: false, tolerations: [],
    nodeSelector: {}, affinity: {nodeAffinity: null}, volumes: [{name: tmp, emptyDir: {medium: ""}}],
    containers: [{name: web, image: "web:1", imagePullPolicy: "", ports: [{containerPort: 80}], resources: {limits: {cpu: 1000m}, requests: {}},
      securityContext: {capabilities: {add: []}}, livenessProbe: {httpGet: {port: 80}, initialDelaySeconds: 0},
      env: [{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}, {name: EMPTY, value: ""}]}]}}}}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {clusterIP: "", publishNotReadyAddresses: false, ports: [{port: 80, nodePort: null}]}}
---
{apiVersion: v1, kind: Secret, metadata: {name: web}, stringData: {password: Pw-x7Kq9zLm, empty: ""}}
`

func TestAReaderPlansATakeoverLikeAWriter(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"helm3", "helm4"} {
		t.Run(program, func(t *testing.T) {
			s := newHelmRelease(t, program, respelledWeb)
			s.must(s.upgrade())
			writer, reader := s.engine, s.onlyReading()
			planAsBoth := func() string {
				s.engine = writer
				s.importIt()
				planned := s.mustPlan().Preview.Planned.State
				refreshed := s.prior.Objects
				s.engine = reader
				s.importIt()
				s.compare(planned, s.mustPlan().Preview.Planned.State)
				s.compare(refreshed, s.prior.Objects)
				return s.planText()
			}
			said := planAsBoth()
			s.wantSays(said, "taken over without a restart", "are lost is unknown for Deployment.apps/NAMESPACE/web")
			s.wantOmits(said, "will lose fields", "could not be checked", "recreates")

			s.setByHand(`image: "web:7"`)
			s.edit("Deployment.apps/web", `{"spec": {"template": {"spec": {"automountServiceAccountToken": null, "nodeSelector": {"disk": "ssd"}}}}}`)
			s.wantSays(planAsBoth(), "web:7", "automountServiceAccountToken", "This workload starts a rolling update")
		})
	}
}

func TestAReaderSeesTheLabelThatHelmHasOverwritten(t *testing.T) {
	t.Parallel()
	for _, program := range []string{"helm3", "helm4"} {
		t.Run(program, func(t *testing.T) {
			s := newHelmRelease(t, program, "---\n{apiVersion: v1, kind: ServiceAccount, metadata: {name: web, labels: {app.kubernetes.io/managed-by: web}}}")
			s.must(s.upgrade())
			s.importIt()
			planned := s.mustPlan().Preview.Planned
			s.wantSays(planned.Summary, "1 to update")
			s.engine = s.onlyReading()
			s.importIt()
			s.compare(planned.State, s.mustPlan().Preview.Planned.State)
		})
	}
}

func TestAReaderOnlySuspectsARestartThatADryRunDecides(t *testing.T) {
	t.Parallel()
	const none, sure, possible = "No workload starts a rolling update", "This workload starts a rolling update", "may cause a rolling update"
	annotated := func(name string) func(helmRelease) {
		return func(s helmRelease) {
			s.edit("Deployment.apps/web", `{"spec": {"template": {"metadata": {"annotations": {"`+name+`": "a"}}}}}`)
		}
	}
	for name, test := range map[string]struct {
		change         func(helmRelease)
		writer, reader string
	}{
		"the refresh has found an annotation of kubectl": {annotated("prometheus.io/scrape"), sure, sure},
		"the pods were restarted by hand":                {annotated("kubectl.kubernetes.io/restartedAt"), none, none},
		"the chart spells out a default": {func(s helmRelease) {
			s.template(strings.Replace(respelledWeb, "hostNetwork:", "dnsPolicy: ClusterFirst, hostNetwork:", 1))
		}, none, possible},
	} {
		t.Run(name, func(t *testing.T) {
			s := newHelmRelease(t, "helm3", respelledWeb)
			s.must(s.upgrade())
			test.change(s)
			s.importIt()
			s.wantSays(s.planText(), test.writer)
			s.engine = s.onlyReading()
			s.importIt()
			s.wantSays(s.planText(), test.reader)
		})
	}
}

func TestAReaderIsToldWhatOnlyADryRunKnows(t *testing.T) {
	t.Parallel()
	r := newRig(t)
	s := r.story("c", workload("Deployment", "changes", "")+workload("Deployment", "stays", ""))
	s.component.Defaults.Update = component.UpdateRecreateIfImmutable
	s.mustApply()
	r.create(workload("Deployment", "adopted", ""))
	s.engine = r.onlyReading()
	s.write(workload("Deployment", "changes", "replicas: 2,") + workload("Deployment", "stays", "") + workload("Deployment", "adopted", ""))
	said := s.planWarnings()
	r.wantSays(said, "recreates Deployment.apps/NAMESPACE/changes.", "are lost is unknown for Deployment.apps/NAMESPACE/adopted.")
	r.wantOmits(said, "will lose fields", "dnsPolicy")
}

const platformCRD = "CustomResourceDefinition.apiextensions.k8s.io/widgets.GROUP"

// newReleaseWithCRD installs a chart with a folder crds/, an instance and an upgrade hook.
func newReleaseWithCRD(t *testing.T) (_ helmRelease, template string) {
	template = "---\n{apiVersion: GROUP/v1, kind: Widget, metadata: {name: w}}" + hookJob("migrate", "pre-upgrade", "")
	s := newHelmRelease(t, "helm3", template)
	s.installWidgets()
	s.chart()["crds/widget.yaml"] = "---\n" + s.place(widgetsDefinition)
	s.must(s.upgrade("--skip-crds"))
	return s, template
}

func TestATakeoverWithSkipCRDsLeavesThemAlone(t *testing.T) {
	s, _ := newReleaseWithCRD(t)
	before := s.versions(platformCRD)
	s.component.SkipCRDs = true
	s.importIt()
	ofAdmin := s.mustPlan()
	s.compare(0, len(ofAdmin.Checked.Removals))

	s.engine, s.component.SkipCRDs = s.inNamespaceOnly(), false
	s.importIt()
	s.wantRefused("Missing permission", "widgets.GROUP", "skip_crds = true")
	s.component.SkipCRDs = true
	planned := s.mustPlan().Preview.Planned
	s.compare(ofAdmin.Preview.Planned.State, planned.State)
	s.compare(ofAdmin.Preview.Planned.Summary, planned.Summary)
	s.wantSays(s.planText(), "taken over without a restart")
	s.compare("", s.takeOver())
	s.compare(before, s.versions(platformCRD))
}

func TestADestroyAfterAnImportNeedsNoCRDs(t *testing.T) {
	s, _ := newReleaseWithCRD(t)
	s.engine = s.inNamespaceOnly()
	s.importIt()
	s.refresh()
	s.mustDestroy()
	s.compare(true, s.live(releaseSecret) == nil)
	s.mustLive(platformCRD)
}

func TestSkipCRDsReleasesWhatAFailedTakeoverHasMarked(t *testing.T) {
	s, template := newReleaseWithCRD(t)
	s.importIt()
	delete(s.chart(), "crds/widget.yaml")
	s.template(template + withFailingPods(hookJob("check", "pre-upgrade", "")))
	_, err := s.apply()
	s.wantError(err, "pre-upgrade hook")
	s.compare(true, len(s.ourMarks(s.mustLive(platformCRD))) > 0)

	s.component.SkipCRDs = true
	s.template(template + hookJob("check", "pre-upgrade", ""))
	s.mustApply()
	s.compare(0, len(s.ourMarks(s.mustLive(platformCRD))))
}

func TestATakeoverThatMayNotWriteLeavesTheReleaseToHelm(t *testing.T) {
	// The role admin may only read quotas.
	withQuota := releasedMaps("app") + "---\n" + quotaOf("pods: '9'")
	s := newHelmRelease(t, "helm3", withQuota)
	s.must(s.upgrade())
	s.engine = s.asNamespaceAdmin("blue")
	s.importIt()
	before := s.versions(releaseSecret, "ConfigMap/app")
	for _, template := range []string{withQuota, releasedMaps("app")} {
		s.template(template)
		_, err := s.apply()
		s.wantError(err, "ResourceQuota/NAMESPACE/team", "Helm still manages the release")
	}
	s.wantError(s.destroy(), "ResourceQuota/NAMESPACE/team", "Helm still manages the release")
	s.compare(before, s.versions(releaseSecret, "ConfigMap/app"))
	s.compare(true, s.live("Secret/component.c") == nil)
}

func TestATakeoverThatMayNotPruneLeavesTheReleaseToHelm(t *testing.T) {
	s := newHelmRelease(t, "helm3", releasedMaps("app", "old"))
	s.must(s.upgrade())
	s.engine = s.inNamespaceOnly()
	s.edit("Role.rbac.authorization.k8s.io/all", s.asJSON(`rules: [{apiGroups: ["*"], resources: [secrets, leases], verbs: ["*"]},
  {apiGroups: ["*"], resources: ["*"], verbs: [get, list, watch, create, update, patch]}]`))
	s.eventually("the verb delete is withdrawn", func() bool {
		maps := s.typeOf(s.mustLive("ConfigMap/old"))
		allowed, err := s.engine.Access().Cluster.May(s.Context(), cluster.Permission{Verb: "delete", Type: maps, Namespace: s.namespace})
		return err == nil && !allowed
	})
	s.importIt()
	before := s.versions(releaseSecret, "ConfigMap/app")
	s.template(releasedMaps("app"))
	_, err := s.apply()
	s.wantError(err, "ConfigMap/NAMESPACE/old", "lacks the verb delete", "without that change first")
	s.compare(before, s.versions(releaseSecret, "ConfigMap/app"))

	s.template(releasedMaps("app", "old"))
	s.mustApply()
}
