package acceptance

import (
	"fmt"
	"io"
	"strings"

	"helm.sh/helm/v3/pkg/action"
	"helm.sh/helm/v3/pkg/chart"
	"helm.sh/helm/v3/pkg/chart/loader"
	"helm.sh/helm/v3/pkg/chartutil"
	"helm.sh/helm/v3/pkg/kube"
	helmrelease "helm.sh/helm/v3/pkg/release"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/client-go/discovery"
	"k8s.io/client-go/discovery/cached/memory"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/restmapper"

	"github.com/kubewave/terraform-provider-component/test/support/live"
)

// helmAgent is the user agent of Helm in a life.
const helmAgent = "Helm"

// helmConnection connects Helm without a rate limit, and discovers the types once.
type helmConnection struct {
	*genericclioptions.ConfigFlags
	config    *rest.Config
	discovery discovery.CachedDiscoveryInterface
	mapper    meta.RESTMapper
}

func (c helmConnection) ToRESTConfig() (*rest.Config, error)    { return rest.CopyConfig(c.config), nil }
func (c helmConnection) ToRESTMapper() (meta.RESTMapper, error) { return c.mapper, nil }

func (c helmConnection) ToDiscoveryClient() (discovery.CachedDiscoveryInterface, error) {
	return c.discovery, nil
}

// withoutValidation is --disable-openapi-validation, also for hooks. Helm would download the schemas for each of them.
type withoutValidation struct{ *kube.Client }

func (c withoutValidation) Build(manifests io.Reader, _ bool) (kube.ResourceList, error) {
	return c.Client.Build(manifests, false)
}

// helmCommand returns the configuration for one command of Helm.
func (l *life) helmCommand() *action.Configuration {
	config, err := live.Config(l.helmUser)
	l.succeeds(err)
	config.UserAgent = helmAgent
	found, err := discovery.NewDiscoveryClientForConfig(config)
	l.succeeds(err)
	cached, flags := memory.NewMemCacheClient(found), genericclioptions.NewConfigFlags(true)
	flags.KubeConfig, flags.Namespace = &l.helmUser, &l.namespace
	connection := helmConnection{ConfigFlags: flags, config: config, discovery: cached, mapper: restmapper.NewDeferredDiscoveryRESTMapper(cached)}
	command := &action.Configuration{}
	l.succeeds(command.Init(connection, l.namespace, "secret", func(string, ...any) {}))
	command.KubeClient = withoutValidation{kube.New(connection)}
	return command
}

func (l *life) loadChart(folder string) *chart.Chart {
	loaded, err := loader.Load(folder)
	l.succeeds(err)
	return loaded
}

func (l *life) helmValues() chartutil.Values {
	if l.setup.values == "" {
		return chartutil.Values{}
	}
	values, err := chartutil.ReadValuesFile(l.setup.values)
	l.succeeds(err)
	return values
}

func (l *life) helmInstall() error {
	install := action.NewInstall(l.helmCommand())
	install.ReleaseName, install.Namespace, install.Timeout = "web", l.namespace, patience
	return l.noteHooks(install.RunWithContext(l.ctx, l.loadChart(l.first), l.helmValues()))
}

func (l *life) helmUpgrade(to *chart.Chart) error {
	upgrade := action.NewUpgrade(l.helmCommand())
	upgrade.Namespace, upgrade.Timeout = l.namespace, patience
	return l.noteHooks(upgrade.RunWithContext(l.ctx, "web", to, l.helmValues()))
}

// helmUpgradeFails upgrades the release with a hook that fails at an event. It returns every other result as an error.
func (l *life) helmUpgradeFails(event helmrelease.HookEvent) error {
	failing := l.loadChart(l.second)
	failing.Templates = append(failing.Templates, &chart.File{Name: "templates/life-failure.yaml", Data: fmt.Appendf(nil, failingProbe, event)})
	err := l.helmUpgrade(failing)
	if err == nil {
		l.Fatalf("the %s hook does not fail", event)
	}
	if strings.Contains(err.Error(), "pod probe-failure failed") {
		return nil
	}
	return err
}

func (l *life) helmRollback() error {
	rollback := action.NewRollback(l.helmCommand())
	rollback.Timeout = patience
	return rollback.Run("web")
}

func (l *life) helmUninstall() error {
	uninstall := action.NewUninstall(l.helmCommand())
	uninstall.Timeout = patience
	_, err := uninstall.Run("web")
	return err
}

// noteHooks takes the result of a command of Helm, and returns its error.
func (l *life) noteHooks(released *helmrelease.Release, err error) error {
	if released != nil {
		for _, hook := range released.Hooks {
			l.hooks[hook.Kind+"/"+hook.Name] = true
		}
	}
	return err
}
