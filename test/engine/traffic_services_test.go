package engine_test

import (
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/kubewave/terraform-provider-component/internal/engine/component"
)

// gapOf returns the decisive words of what the next plan says about the pods of Services.
func (s *story) gapOf(manifests string) string {
	s.Helper()
	s.write(manifests)
	said := titled(s.mustPlan().Checked.Warnings, podsDropped)
	words := regexp.MustCompile(`named targetPort|stays down|until a new pod|until that change|cannot tell|apply-order|hunter2`)
	return strings.Join(words.FindAllString(said, -1), ", ")
}

func selecting(selector string) func(*servedApp) { return func(a *servedApp) { a.selector = selector } }

func TestAPlanWarnsIfAServiceDropsItsPods(t *testing.T) {
	t.Parallel()
	shop := newServedApp("shop")
	s := newRig(t).story("c", shop.manifests())
	s.story("other", newServedApp("green").pods()).mustApply()
	s.mustApply()
	typo := shop.with(selecting("app: hunter2"))
	labelled := shop.with((*servedApp).gainLabel)
	renamedPort := shop.with((*servedApp).renamePort)
	for name, test := range map[string]struct {
		app  servedApp
		want string
	}{
		"the selector has a typo":          {typo, "stays down"},
		"a later Service has a typo":       {typo.with((*servedApp).comeLater), "stays down"},
		"the pods are stopped":             {typo.with(func(a *servedApp) { a.replicas = 0 }), ""},
		"it selects the pods of others":    {shop.with(selecting("app: green")), ""},
		"the selector is removed":          {shop.with(selecting("")), ""},
		"both gain a label":                {labelled, "until a new pod, apply-order"},
		"no order helps against Recreate":  {labelled.with((*servedApp).endPodsFirst), "until a new pod"},
		"the rollout is paused":            {labelled.with(func(a *servedApp) { a.spec = "paused: true" }), "cannot tell"},
		"both rename the port":             {renamedPort, "named targetPort, until a new pod"},
		"a later Service renames the port": {renamedPort.with((*servedApp).comeLater), "named targetPort, until that change"},
		"only the pods rename the port":    {shop.with(func(a *servedApp) { a.port = "hunter2" }), "named targetPort, stays down"},
		"the Service depends on the rollout": {labelled.with(func(a *servedApp) {
			a.serviceAnnotations = "config.kubernetes.io/depends-on: apps/namespaces/" + s.namespace + "/Deployment/shop"
		}), ""},
	} {
		s.compare(name+": "+test.want, name+": "+s.gapOf(test.app.manifests()))
	}
	s.compare("", s.gapOf(shop.service()))

	usual := s.component
	unknown := func(c *component.Component) {
		c.PostBuild = &component.PostBuild{}
		c.Unresolved = []string{"LATER"}
	}
	for name, test := range map[string]struct {
		set  func(*component.Component)
		app  servedApp
		want string
	}{
		"the apply does not wait": {
			func(c *component.Component) { c.Wait = component.WaitApplied }, labelled.with((*servedApp).comeLater), "until a new pod",
		},
		"the component stops": {func(c *component.Component) { c.Stopped = true }, typo, ""},
		"the selector is ignored": {
			func(c *component.Component) {
				c.IgnoreFields = component.FieldPaths{"Service/*/shop": {"/spec/selector"}}
			}, typo, "",
		},
		"the selector is unknown":  {unknown, shop.with(selecting(`app: "${LATER}"`)), ""},
		"a label is unknown":       {unknown, labelled.with(func(a *servedApp) { a.labels = `part: "${LATER}"` }), ""},
		"another field is unknown": {unknown, typo.with(func(a *servedApp) { a.podAnnotations = `note: "${LATER}"` }), "stays down"},
	} {
		test.set(&s.component)
		s.compare(name+": "+test.want, name+": "+s.gapOf(test.app.manifests()))
		s.component = usual
	}

	repair := s.failing(http.StatusForbidden, listOf("pods"))
	s.compare("", s.gapOf(typo.manifests()))
	repair()
	s.engine = s.onlyReading()
	s.compare("until a new pod, apply-order", s.gapOf(labelled.manifests()))
}

func TestAPlanListsPodsOnlyIfAServiceMayDropThem(t *testing.T) {
	t.Parallel()
	shop := newServedApp("shop")
	s := newRig(t).story("c", shop.manifests())
	s.mustApply()
	for app, want := range map[servedApp]int{
		shop: 0,
		shop.with(func(a *servedApp) { a.tag++ }):                   0,
		shop.with(func(a *servedApp) { a.labels = "version: two" }): 0,
		shop.with((*servedApp).gainLabel):                           1,
	} {
		s.wire.clear()
		s.gapOf(app.manifests())
		s.compare(want, len(s.wire.all(listOf("pods"))))
	}
}

// Patroni gives the leader its label, and Kubernetes gives each replica its name.
func TestNewPodsKeepTheLabelsThatNoTemplateSets(t *testing.T) {
	t.Parallel()
	db := newServedApp("db").with(selecting("app: db, role: leader"))
	db.kind = "StatefulSet"
	db.serviceSpec = "clusterIP: None"
	s := newRig(t).story("c", db.manifests())
	s.mustApply()
	s.compare("", s.gapOf(db.with(selecting("app: typo")).manifests())) // It has no pod to lose yet.
	s.editAs("patroni", "Pod/db-0", s.asJSON("metadata: {labels: {role: leader}}"))
	s.compare("", s.gapOf(db.with((*servedApp).renamePort).manifests()))
	s.compare("until a new pod", s.gapOf(db.with((*servedApp).gainLabel).manifests()))
	s.compare("stays down", s.gapOf(db.with(func(a *servedApp) { a.labels = "role: any" }).manifests()))
	renamed := db.with((*servedApp).renameWorkload)
	for _, selector := range []string{"app: db-next, role: leader", "statefulset.kubernetes.io/pod-name: db-next-1"} {
		s.compare("until a new pod, apply-order", s.gapOf(renamed.with(selecting(selector)).manifests()))
	}
}

func TestAPlanDoesNotKnowThePodsOfAnOperator(t *testing.T) {
	t.Parallel()
	shop := newServedApp("shop")
	s := newRig(t).story("c", shop.manifests())
	s.installWidgets()
	s.mustApply()
	const widget = "\n---\n{apiVersion: GROUP/v1, kind: Widget, metadata: {name: shop}}"
	next := shop.with(selecting("widget: shop"))
	s.compare("cannot tell", s.gapOf(next.service()+widget))
	s.compare("", s.gapOf(next.with((*servedApp).comeLater).service()+widget))
	s.compare("stays down", s.gapOf(next.manifests()+widget))
	s.compare("cannot tell", s.gapOf(shop.service()+shop.with((*servedApp).renameWorkload).pods()+widget))
}

func TestAFailedUpdateNamesTheServicesThatAreDown(t *testing.T) {
	t.Parallel()
	apps := []servedApp{
		newServedApp("rolling"),
		newServedApp("later").with((*servedApp).endPodsFirst).with((*servedApp).comeLater),
		newServedApp("headless").with((*servedApp).endPodsFirst).with(func(a *servedApp) { a.serviceSpec = "clusterIP: None" }),
		newServedApp("labelled"),
		newServedApp("unready").with((*servedApp).endPodsFirst).with(func(a *servedApp) { a.serviceSpec = "publishNotReadyAddresses: true" }),
	}
	broken := slices.Clone(apps)
	for i := range broken {
		broken[i].podAnnotations = "cluster.test/fail: image-pull"
	}
	broken[3].gainLabel()
	s := newRig(t).story("c", manifestsOfApps(broken))
	s.wantOmits(s.timesOut("ImagePullBackOff"), "was down")
	s.write(manifestsOfApps(apps))
	s.mustApply()

	s.write(manifestsOfApps(broken))
	said := s.timesOut("/later was down when the wait ended")
	s.compare([]string{"labelled was down", "later was down"}, slices.Sorted(slices.Values(regexp.MustCompile(`\w+ was down`).FindAllString(said, -1))))
	s.failing(http.StatusBadRequest, listOf("pods"))
	s.wantOmits(s.timesOut("/later"), "was down")
}
