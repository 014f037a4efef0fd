package acceptance

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/kube"
	helmrelease "helm.sh/helm/v3/pkg/release"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// Helm names its field manager after the program. This is the name that helm_release leaves behind.
func init() { kube.ManagedFieldsManager = "terraform-provider-helm_v3.1.2" }

// helm is what the program helm runs, for the namespace of a story. Its requests pass the wrappers.
func (s *story) helm(wrappers ...transport.WrapperFunc) *action.Configuration {
	s.Helper()
	getter := genericclioptions.NewConfigFlags(false).WithWrapConfigFn(func(config *rest.Config) *rest.Config {
		config.Wrap(transport.Wrappers(wrappers...))
		return config
	})
	getter.KubeConfig, getter.Namespace = &s.kubeconfig, &s.namespace
	config := &action.Configuration{}
	if err := config.Init(getter, s.namespace, "secret", func(string, ...any) {}); err != nil {
		s.Fatal(err)
	}
	return config
}

// install installs a chart as helm install does.
func (s *story) install(chart, name string, values map[string]any) *helmrelease.Release {
	s.Helper()
	loaded, err := loader.Load(chart)
	if err != nil {
		s.Fatal(err)
	}
	install := action.NewInstall(s.helm())
	install.ReleaseName, install.Namespace, install.CreateNamespace = name, s.namespace, true
	install.Wait, install.Timeout = true, 2*time.Minute
	installed, err := install.RunWithContext(s.ctx, loaded, values)
	if err != nil {
		s.Fatalf("helm install: %v", err)
	}
	return installed
}

// upgrade upgrades a release as helm upgrade does.
func (s *story) upgrade(chart, name string, values map[string]any) error {
	s.Helper()
	loaded, err := loader.Load(chart)
	if err != nil {
		s.Fatal(err)
	}
	upgrade := action.NewUpgrade(s.helm())
	upgrade.Namespace, upgrade.Wait, upgrade.Timeout = s.namespace, true, 20*time.Second
	_, err = upgrade.RunWithContext(s.ctx, name, loaded, values)
	return err
}

// uninstall is helm uninstall.
func (s *story) uninstall(name string) error {
	s.Helper()
	_, err := action.NewUninstall(s.helm()).Run(name)
	return err
}

// installHalf installs a chart whose objects do not get ready with a Helm that is killed while it waits for them:
// none of its requests arrives any more.
func (s *story) installHalf(chart, name, awaited string) {
	s.Helper()
	loaded, err := loader.Load(chart)
	if err != nil {
		s.Fatal(err)
	}
	var killed atomic.Bool
	install := action.NewInstall(s.helm(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			if killed.Load() {
				return nil, errors.New("helm is dead")
			}
			return next.RoundTrip(r)
		})
	}))
	install.ReleaseName, install.Namespace, install.CreateNamespace = name, s.namespace, true
	install.Wait, install.Timeout = true, 2*time.Minute
	ctx, kill := context.WithCancel(s.ctx)
	ended := make(chan error)
	go func() {
		_, err := install.RunWithContext(ctx, loaded, nil)
		ended <- err
	}()
	s.eventually(awaited+" is there", func() bool { return s.exists(awaited) })
	killed.Store(true)
	kill()
	if err := <-ended; err == nil {
		s.Fatal("helm install does not fail")
	}
}

// roundTripper makes a transport of a function.
type roundTripper func(*http.Request) (*http.Response, error)

// RoundTrip answers a request.
func (f roundTripper) RoundTrip(r *http.Request) (*http.Response, error) { return f(r) }

// releases are the Secrets of Helm in the namespace.
func (s *story) releases() int {
	s.Helper()
	secrets, _ := s.resource("Secret/NAMESPACE/x")
	list, err := secrets.List(s.ctx, metav1.ListOptions{LabelSelector: "owner=helm"})
	if err != nil {
		s.Fatal(err)
	}
	return len(list.Items)
}

// pods are the identities of the pods of the namespace, by name.
func (s *story) pods() map[string]types.UID {
	s.Helper()
	pods, _ := s.resource("Pod/NAMESPACE/x")
	list, err := pods.List(s.ctx, metav1.ListOptions{})
	if err != nil {
		s.Fatal(err)
	}
	uids := map[string]types.UID{}
	for _, pod := range list.Items {
		uids[pod.GetName()] = pod.GetUID()
	}
	return uids
}

// expectPods fails when a pod was restarted, or went.
func (s *story) expectPods(before map[string]types.UID) {
	s.Helper()
	after := s.pods()
	for name, uid := range before {
		if after[name] != uid {
			s.Errorf("pod %s is another one", name)
		}
	}
}

// expectSettled fails when another apply has something to do, or writes something.
func (s *story) expectSettled() {
	s.Helper()
	before := s.versions()
	s.apply()
	s.expectVersions("the second apply", before)
}

// destroyRelease destroys a component that was a release. Of its objects, types of crds/ are kept, as Helm keeps them.
func (s *story) destroyRelease() {
	s.Helper()
	s.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	for _, object := range s.owned("web") {
		if object.GetKind() != "CustomResourceDefinition" {
			s.Errorf("%s is left", live.ID(&object))
		}
	}
}

// shopChart is a chart with hooks, a crds/ folder, a Secret and a subchart.
const shopChart = `
-- chart/Chart.yaml --
apiVersion: v2
name: shop
version: 1.4.0
appVersion: "2.1"
-- chart/values.yaml --
replicas: 1
level: info
password: change-me
cache:
  size: small
-- chart/crds/coupons.yaml --
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: coupons.GROUP}
spec:
  group: GROUP
  names: {kind: Coupon, plural: coupons}
  scope: Namespaced
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
-- chart/templates/app.yaml --
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  labels: {app.kubernetes.io/managed-by: {{ .Release.Service }}}
data:
  LOG_LEVEL: {{ .Values.level }}
  REVISION: {{ .Release.Revision | quote }}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: {{ .Values.password | quote }}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: web}
  ports: [{port: 80}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: registry.example/web:1
        env: [{name: LOG_LEVEL, value: {{ .Values.level | quote }}}]
-- chart/templates/hooks.yaml --
apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: "pre-install,pre-upgrade"}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "registry.example/migrate:1"}]}}}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: welcome
  annotations: {helm.sh/hook: post-install, helm.sh/hook-delete-policy: hook-succeeded}
data: {k: v}
-- chart/charts/cache/Chart.yaml --
apiVersion: v2
name: cache
version: 0.3.0
-- chart/charts/cache/templates/cache.yaml --
apiVersion: v1
kind: ConfigMap
metadata: {name: cache}
data: {size: {{ .Values.size }}}
`

// shopIDs are the objects of the chart that last.
var shopIDs = []string{
	"ConfigMap/NAMESPACE/settings", "Secret/NAMESPACE/password", "Service/NAMESPACE/web", "Deployment.apps/NAMESPACE/web",
	"ConfigMap/NAMESPACE/cache",
	"Job.batch/NAMESPACE/migrate", "CustomResourceDefinition.apiextensions.k8s.io/coupons.GROUP",
}
