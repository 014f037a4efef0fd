package acceptance

import (
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"

	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chartutil"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

// These stories run the first example of each guide about deploying, and write the output that it quotes.

// followGuide makes the first example of a guide the configuration. It replaces pairs of strings, such as a URL.
func (s *story) followGuide(guide string, pairs ...string) {
	s.Helper()
	s.followFirstExample(s.fileOfRepository("templates/guides/"+guide+".md.tmpl"), pairs...)
}

// serveStandIn serves a Helm repository with a small chart in place of a public one, and returns its URL.
func serveStandIn(t *testing.T, name, version, values string, templates map[string]string) string {
	t.Helper()
	standIn := &chart.Chart{
		Metadata: &chart.Metadata{APIVersion: chart.APIVersionV2, Name: name, Version: version, AppVersion: version},
		Raw:      []*chart.File{{Name: chartutil.ValuesfileName, Data: []byte(values)}},
	}
	for file, content := range templates {
		standIn.Templates = append(standIn.Templates, &chart.File{Name: "templates/" + file, Data: []byte(content)})
	}
	folder := t.TempDir()
	if _, err := chartutil.Save(standIn, folder); err != nil {
		t.Fatal(err)
	}
	publish(t, folder)
	server := httptest.NewServer(http.FileServer(http.Dir(folder)))
	t.Cleanup(server.Close)
	return server.URL
}

// standInPodinfo has the objects that the public chart podinfo renders by default, so its plan is the same.
const standInPodinfo = `
-- NOTES.txt --
Visit port 9898.
-- service.yaml --
apiVersion: v1
kind: Service
metadata: {name: podinfo}
spec: {selector: {app: podinfo}, ports: [{port: 9898}]}
-- deployment.yaml --
apiVersion: apps/v1
kind: Deployment
metadata: {name: podinfo}
spec:
  replicas: {{ .Values.replicaCount }}
  selector: {matchLabels: {app: podinfo}}
  template:
    metadata: {labels: {app: podinfo}}
    spec: {containers: [{name: podinfo, image: "registry.example.com/podinfo:1"}]}
`

// standInCertManager brings the kind ClusterIssuer.
const standInCertManager = `
-- crd.yaml --
{{ if .Values.crds.enabled }}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: clusterissuers.GROUP}
spec:
  group: GROUP
  scope: Cluster
  names: {kind: ClusterIssuer, plural: clusterissuers}
  versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
{{ end }}
`

func TestAccGuideHelmCharts(t *testing.T) {
	const repository = "https://stefanprodan.github.io/podinfo"
	s := newStory(t, "podinfo")
	url := serveStandIn(t, "podinfo", "6.14.1", "replicaCount: 1\n", sections(standInPodinfo))
	s.followGuide("helm-charts", repository, url)
	s.attributeExcerpt("helm-charts-install", s.plan(), "details")
	s.replace("main.tf", "replicaCount", "replicaCont")
	s.guide("helm-charts-typo", warnings(s.plan()))
}

func TestAccGuideSeveralComponents(t *testing.T) {
	s := newStory(t, "cert-manager")
	url := serveStandIn(t, "cert-manager", "v1.20.1", "crds: {enabled: false}\n", sections(s.place(standInCertManager)))
	s.followGuide("waves-and-readiness", "https://charts.jetstack.io", url, "cert-manager.io", "GROUP")
	s.expectSays(warnings(s.plan()), "are known only at apply", "1 to create or adopt", "ClusterIssuer self-signed")
	s.apply()
	s.expectExists("ClusterIssuer." + s.group + "/self-signed")
	s.destroy("issuer", "cert-manager")
}

func TestAccGuidesOfTheShop(t *testing.T) {
	s := newStory(t, "shop")
	s.followKustomizeGuide()
	s.followSourcesGuide()
	s.destroy("shop")
	s.followSecretsGuide()
}

func (s *story) followKustomizeGuide() {
	if err := os.CopyFS(filepath.Join(s.path, "app"), os.DirFS("../../examples/kustomize-overlays/app")); err != nil {
		s.Fatal(err)
	}
	s.followGuide("kustomize-and-yaml")
	s.attributeExcerpt("kustomize-create", s.plan(), "details")
}

func (s *story) followSourcesGuide() {
	const host = "https://git.example.com/team"
	repository := gitserver.New(s.T)
	for _, tag := range []string{"v1.0.0", "v1.1.0"} {
		files := map[string]string{}
		paths, err := filepath.Glob("../../examples/git-source/repository/" + tag + "/deploy/*")
		if err != nil {
			s.Fatal(err)
		}
		for _, path := range paths {
			content, err := os.ReadFile(path)
			if err != nil {
				s.Fatal(err)
			}
			files["deploy/"+filepath.Base(path)] = string(content)
		}
		repository.Tag("shop.git", tag, repository.Commit("shop.git", "main", files))
	}
	server := httptest.NewServer(repository)
	s.Cleanup(server.Close)
	s.followGuide("sources", host, server.URL)
	s.apply()
	s.replace("main.tf", "v1.0.0", "v1.1.0")
	s.attributeExcerpt("sources-git", s.plan(), "what_changes")
}

// chartWithToken puts a token into a Secret, and its checksum into the pods.
const chartWithToken = `
-- chart/Chart.yaml --
{apiVersion: v2, name: shop, version: 1.0.0}
-- chart/templates/shop.yaml --
apiVersion: v1
kind: Secret
metadata: {name: shop}
stringData: {token: {{ .Values.apiToken | quote }}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  selector: {matchLabels: {app: shop}}
  template:
    metadata:
      labels: {app: shop}
      annotations: {checksum: {{ .Values.apiToken | sha256sum | quote }}}
    spec:
      containers:
        - name: shop
          image: registry.example.com/shop:1
          env: [{name: LOG_LEVEL, value: {{ .Values.logLevel }}}]
`

func (s *story) followSecretsGuide() {
	s.files(chartWithToken)
	s.followGuide("values-and-secrets")
	s.file("terraform.tfvars", `api_token = "first-token"`)
	s.apply()
	s.replace("main.tf", `"info"`, `"debug"`)
	s.replace("terraform.tfvars", "first-token", "second-token")
	plan := s.plan()
	s.expectNoLeak("the plan", plan, "first-token", "second-token")
	s.attributeExcerpt("values-and-secrets-change", plan, "details")
}
