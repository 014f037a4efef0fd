package acceptance

import (
	"fmt"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"helm.sh/helm/v3/pkg/strvals"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/kubewave/terraform-provider-component/test/servers/gitserver"
)

// These stories deploy what the HelmRelease or Application of a guide says. The guide's component must then keep it as it is.

// configuredDeployment restarts its pods if a setting changes. Its verbs are the replicas and that setting.
const configuredDeployment = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: %v
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: "registry.example.com/web:1", env: [{name: SETTING, value: "%s"}]}]}
`

// decodeSpecOfGuide decodes the spec of the object that a section shows beside its component.
func (s *story) decodeSpecOfGuide(section string, spec any) {
	s.Helper()
	manifest := s.quoted(section, "apiVersion: [^`]*")
	s.succeeds(yaml.Unmarshal([]byte(manifest), &struct{ Spec any }{spec}))
}

// applyWithoutRollout applies the configuration, which must keep the Deployment web and its spec.
func (s *story) applyWithoutRollout() string {
	s.Helper()
	const id = "Deployment.apps/NAMESPACE/web"
	objects := s.uids(id)
	spec := fmt.Sprint(s.field(id, "spec"))
	said := s.apply()
	s.expectSame(objects)
	s.expectPrinted(spec, id, "spec")
	return said
}

func TestAccGuideFromFlux(t *testing.T) {
	const password = "tiger-of-the-database"
	s := newStory(t, "guide-flux")
	var release struct {
		Chart struct {
			Spec struct{ Chart, Version string }
		}
		Values     map[string]any
		ValuesFrom []struct{ Kind, Name, ValuesKey, TargetPath string }
	}
	section := s.sectionOfGuide("argo-cd-and-flux", "Migrate from Flux")
	s.decodeSpecOfGuide(section, &release)
	s.makeNamespace()
	for _, from := range release.ValuesFrom {
		s.create(s.manifests(fmt.Sprintf("{apiVersion: v1, kind: %s, metadata: {name: %s}, stringData: {%s: %s}}",
			from.Kind, from.Name, from.ValuesKey, password))[0])
		s.succeeds(strvals.ParseInto(from.TargetPath+"="+password, release.Values))
	}
	chart := release.Chart.Spec
	template := fmt.Sprintf(configuredDeployment, "{{ .Values.replicas }}", "{{ .Values.database.password }}")
	s.file("chart/Chart.yaml", fmt.Sprintf("{apiVersion: v2, name: %s, version: %s}", chart.Chart, chart.Version))
	s.file("chart/templates/web.yaml", template)
	s.install(filepath.Join(s.path, "chart"), "web", release.Values)

	url := serveStandIn(t, chart.Chart, chart.Version, "replicas: 1\n", map[string]string{"web.yaml": template})
	s.followFirstExample(section, "https://charts.example.com", url, "helm:shop/", "helm:NAMESPACE/")
	said := s.applyWithoutRollout()
	s.expectSays(said, "1 to take over", "No workload starts a rolling update")
	s.expectNoLeak("the takeover", said, password)
}

func TestAccGuideFromArgoCD(t *testing.T) {
	const host = "https://git.example.com/team"
	s := newStory(t, "guide-argo")
	var application struct {
		Source struct {
			RepoURL, TargetRevision, Path string
			Helm                          struct {
				ValueFiles   [1]string
				ValuesObject struct{ Replicas int }
			}
		}
	}
	section := s.sectionOfGuide("argo-cd-and-flux", "Migrate from Argo CD")
	s.decodeSpecOfGuide(section, &application)
	source := application.Source
	repository := gitserver.New(t)
	repository.Commit(strings.TrimPrefix(source.RepoURL, host+"/"), source.TargetRevision, map[string]string{
		source.Path + "/Chart.yaml":                   "{apiVersion: v2, name: web, version: 1.0.0}",
		source.Path + "/values.yaml":                  "{replicas: 1, stage: test}",
		source.Path + "/" + source.Helm.ValueFiles[0]: "{replicas: 5, stage: production}",
		source.Path + "/templates/web.yaml":           fmt.Sprintf(configuredDeployment, "{{ .Values.replicas }}", "{{ .Values.stage }}"),
	})
	server := httptest.NewServer(repository)
	t.Cleanup(server.Close)
	s.makeNamespace()
	deployed := &unstructured.Unstructured{Object: s.manifests(fmt.Sprintf(configuredDeployment, source.Helm.ValuesObject.Replicas, "production"))[0]}
	deployed.SetAnnotations(map[string]string{"argocd.argoproj.io/tracking-id": s.place("web:apps/Deployment:NAMESPACE/web")})
	deployments, _ := s.resource("Deployment.apps/NAMESPACE/web")
	_, err := deployments.Create(s.ctx, deployed, metav1.CreateOptions{FieldManager: "argocd-controller"})
	s.succeeds(err)

	s.followFirstExample(section, host, server.URL)
	s.expectSays(s.applyWithoutRollout(), "1 to adopt")
}
