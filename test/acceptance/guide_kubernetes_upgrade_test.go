package acceptance

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"k8s.io/client-go/rest"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// behindUpgradingProxy connects the provider to a proxy that reports Kubernetes 1.34.0. upgrade raises the last number.
func (s *story) behindUpgradingProxy() (upgrade func()) {
	config, err := live.Config(s.kubeconfig)
	s.succeeds(err)
	target, err := url.Parse(config.Host)
	s.succeeds(err)
	proxy := httputil.NewSingleHostReverseProxy(target)
	proxy.Transport, err = rest.TransportFor(config)
	s.succeeds(err)

	var patch atomic.Int32
	mux := http.NewServeMux()
	mux.Handle("/", proxy)
	mux.HandleFunc("/version", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `{"gitVersion": "v1.34.%d"}`, patch.Load())
	})
	server := httptest.NewServer(mux)
	s.Cleanup(server.Close)
	s.provider(fmt.Sprintf("host = %q", server.URL))
	return func() { patch.Add(1) }
}

func TestAccGuideUpgradeKubernetes(t *testing.T) {
	s := newStory(t, "minor")
	testneed.Program(t, "jq")
	upgrade := s.behindUpgradingProxy()
	s.files(minimalChart + `
-- chart/templates/a.yaml --
{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {version: "{{ .Capabilities.KubeVersion.Version }}"}}
`)
	s.chart()
	s.plan("-out=saved.tfplan")
	upgrade()
	s.expectSays(s.applySaved(1), "inconsistent final plan", ".objects")

	s.chart("render_at_apply = true")
	s.plan("-out=saved.tfplan")
	upgrade()
	s.applySaved(0)
	s.expectPrinted("v1.34.2", "ConfigMap/NAMESPACE/a", "data", "version")
	s.expectEmptyPlan()

	guide := walkthrough{story: s, page: s.fileOfRepository("templates/guides/versions.md.tmpl"), name: s.namespace}
	list := exec.CommandContext(s.ctx, "sh", "-c", strings.TrimPrefix(guide.code("jq"), "terraform show -json |"))
	list.Stdin = strings.NewReader(s.terraform(0, "show", "-json"))
	listed, err := list.CombinedOutput()
	s.succeeds(err)
	s.expectSays(string(listed), "v1 ConfigMap component.web")

	s.chart()
	s.plan("-replace=component.web", "-out=saved.tfplan")
	upgrade()
	s.expectSays(s.applySaved(1), "inconsistent final plan")
	s.expectGone("ConfigMap/NAMESPACE/a")
	s.apply()
	s.expectPrinted("v1.34.3", "ConfigMap/NAMESPACE/a", "data", "version")
}
