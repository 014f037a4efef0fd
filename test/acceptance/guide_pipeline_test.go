package acceptance

import (
	"context"
	"encoding/base64"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const (
	gateWebhook = "ValidatingWebhookConfiguration.admissionregistration.k8s.io/NAMESPACE"
	dnsWorkload = "Deployment.apps/NAMESPACE/dns"
	storeSecret = "Secret/NAMESPACE/store"
	storeClaim  = "PersistentVolumeClaim/NAMESPACE/store"
)

const platformBase = `
variable "token" {
  default   = "hunter2-store-one"
  sensitive = true
}

resource "terraform_data" "role" { input = "role/dns-one" }

resource "component" "pages" {
  name      = "pages"
  namespace = "NAMESPACE"
  source    = { directory = "./pages" }
}
`

// chartArguments has the arguments of each chart, which are the same for a helm_release and a component.
var chartArguments = map[string]string{
	"dns":   `values = [file("values/dns.yaml"), yamlencode({ serviceAccount = { annotations = { role = terraform_data.role.output } } })]`,
	"gate":  `values = [file("values/gate.yaml")]`,
	"store": `values = [file("values/store.yaml")]` + "\n" + `set_sensitive = [{ name = "token", value = var.token }]`,
}

// The formats of a chart's file get its name and its arguments.
const (
	platformRelease = `
resource "helm_release" "%[1]s" {
  name      = "%[1]s"
  namespace = "NAMESPACE"
  chart     = "./charts/%[1]s"
  %[2]s
}
`
	platformComponent = `
resource "component" "%[1]s" {
  name      = "%[1]s"
  namespace = "NAMESPACE"
  source    = { helm_chart = { path = "./charts/%[1]s" } }
  %[2]s
}

moved {
  from = helm_release.%[1]s
  to   = component.%[1]s
}
`
)

// platformStory is a platform of three charts and a kustomization, with default settings:
//   - dns has an autoscaler outside its chart, and a value from another resource.
//   - gate has a hook that patches its webhook, and a container that breaks the policy.
//   - store has a PVC, a generated password and a sensitive value.
//   - pages has generators.
type platformStory struct {
	*story
	// pods has the names of the pods of each workload after the last step.
	pods map[string][]string
	// data has the objects that no step may recreate, and password is the generated one.
	data     map[string]types.UID
	password string
}

// Each change of a whole platform goes through the scripts of the shipped pipeline.
func TestAccLifeOfAPlatformInThePipeline(t *testing.T) {
	testneed.Slow(t)
	p := &platformStory{story: newStory(t, "platform")}
	p.installWithHelm()
	p.takeOver()
	p.upgrade()
	p.breakAndRevert()
	p.rotate()
	p.tearDown()
}

func (p *platformStory) configureCharts(format string) {
	for name, arguments := range chartArguments {
		p.file(name+".tf", fmt.Sprintf(format, name, arguments))
	}
}

func (p *platformStory) installWithHelm() {
	p.succeeds(os.CopyFS(p.path, os.DirFS("testdata/platform")))
	p.usePipeline()
	p.configureHelm("helm.tf")
	p.file("main.tf", platformBase)
	p.configureCharts(platformRelease)
	p.makeNamespace()
	p.workAsTheHook()
	p.terraform(0, approved...)

	dns, name := p.resource(dnsWorkload)
	autoscaler := metav1.PatchOptions{FieldManager: "cluster-proportional-autoscaler"}
	_, err := dns.Patch(p.ctx, name, types.MergePatchType, []byte(`{"spec": {"replicas": 3}}`), autoscaler, "scale")
	p.succeeds(err)
	p.eventually("dns has three pods", func() bool { return p.field(dnsWorkload, "status", "readyReplicas") == int64(3) })

	p.pods = p.livePods()
	p.data = p.uids(storeClaim, storeSecret)
	p.password = p.storeValue("password")
}

func (p *platformStory) takeOver() {
	p.configureCharts(platformComponent)
	plan := p.plan()
	if placeholders := strings.Count(plan, "(Helm value"); placeholders > len(chartArguments) {
		p.Errorf("the plan has %d placeholders for values that do not change", placeholders)
	}
	if strings.Contains(plan, p.place("Service/NAMESPACE/store: to take over")) {
		p.Error("the plan lists an object that does not change")
	}
	p.expectSays(plan, "set by kubectl-patch, probably in a hook")
	p.expectOmits(plan, "was modified outside Terraform")

	report, _ := p.runPipeline(0)
	p.expectSays(report, "Changes 3 components")
	p.expectOmits(report, "The policy")
	p.expectSettled("the takeover")
}

func (p *platformStory) upgrade() {
	p.replace("charts/gate/Chart.yaml", "1.0.0", "1.1.0")
	p.replace("values/dns.yaml", `tag: "1.0"`, `tag: "1.1"`)
	p.replace("main.tf", "role/dns-one", "role/dns-two")
	p.replace("pages/kustomization.yaml", "Welcome", "Hello")

	report, _ := p.runPipeline(0)
	p.expectSays(report, "The policy asks for a review", "component.dns: ", "known only after the apply", "1.0.0 -> 1.1.0")
	p.expectSettled("the upgrade", "dns", "pages")
	if role := p.get("ServiceAccount/NAMESPACE/dns").GetAnnotations()["role"]; role != "role/dns-two" {
		p.Errorf("dns has the role %q, want the new one", role)
	}
}

// breakAndRevert ends the rollout by a deadline in the manifest, because the default timeout takes minutes.
func (p *platformStory) breakAndRevert() {
	working := string(contentOf(p.path, "values/dns.yaml"))
	p.replace("values/dns.yaml", `tag: "1.1"`, `tag: "1.1-typo"`)
	p.replace("values/dns.yaml", "podAnnotations:\n", "progressDeadlineSeconds: 3\npodAnnotations:\n  cluster.test/fail: image-pull\n")

	report, applied := p.runPipeline(failure)
	p.expectSays(report, "1.1-typo", "3 pods")
	p.expectSays(applied, dnsWorkload, "deadline")

	// The pods of the working image have served all along.
	p.file("values/dns.yaml", working)
	p.runPipeline(0)
	p.expectSettled("the revert")
}

func (p *platformStory) rotate() {
	p.replace("main.tf", "hunter2-store-one", "hunter2-store-two")
	p.replace("pages/pages.env", "pages-one", "pages-two")
	p.report(0)
	p.script(0, sealScript)
	if sealed := string(contentOf(p.path, "plan.sealed")); !strings.HasPrefix(sealed, "Salted__") {
		p.Error("the saved plan is not encrypted")
	}

	// The apply takes the value from the reviewed plan.
	p.replace("main.tf", "hunter2-store-two", "hunter2-unreviewed")
	p.expectOmits(p.script(0, applyScript), "hunter2")
	p.replace("main.tf", "hunter2-unreviewed", "hunter2-store-two")
	p.expectSettled("the rotation", "pages", "store")
	if token := p.storeValue("token"); token != "hunter2-store-two" {
		p.Errorf("store has the token %q, want that of the plan", token)
	}
	if objects := p.owned("pages"); len(objects) != 3 {
		p.Errorf("pages has %d objects, want its Deployment, and only the newest ConfigMap and Secret", len(objects))
	}
}

func (p *platformStory) tearDown() {
	p.expectSays(p.report(failure, "-destroy"), "The policy denies this plan", "/store would leave the component")
	p.expectNoPlainPlan()
	p.expectSays(p.script(failure, sealScript), "There is no plan.tfplan")

	// A policy that cannot decide passes no plan.
	p.file("policy/component.rego", "package another\n")
	p.expectSays(p.report(failure, "-destroy"), "The policy cannot be evaluated")
	p.expectNoPlainPlan()

	p.removeFile("policy")
	report, _ := p.runPipeline(0, "-destroy")
	p.expectSays(report, "deletes the component", "2 objects will stay in the cluster", "/store it existed before the component")
	p.expectGone(gateWebhook)
	p.expectSame(p.data) // Helm has created them.
	for name := range p.pods {
		p.expectGone("Deployment.apps/NAMESPACE/"+name, "Secret/NAMESPACE/component."+name, "Secret/NAMESPACE/sh.helm.release.v1."+name+".v1")
		if left := p.owned(name); len(left) > 0 {
			p.Errorf("the destroy has left %d objects of %s", len(left), name)
		}
	}
}

// expectSettled checks what must hold after each step. Only the named workloads, in alphabetical order, have other pods.
func (p *platformStory) expectSettled(step string, restarted ...string) {
	p.Helper()
	if replicas := p.field(dnsWorkload, "spec", "replicas"); replicas != int64(3) {
		p.Errorf("after %s, dns has %v replicas, want the 3 of its autoscaler", step, replicas)
	}
	if webhooks := fmt.Sprint(p.field(gateWebhook, "webhooks")); !strings.Contains(webhooks, "failurePolicy:Fail") {
		p.Errorf("after %s, the webhook fails open", step)
	}
	p.expectSame(p.data)
	if p.storeValue("password") != p.password {
		p.Errorf("%s has changed the generated password", step)
	}
	p.expectEmptyPlan()

	before := p.pods
	p.pods = p.livePods()
	var got []string
	for name, pods := range before {
		if !slices.Equal(pods, p.pods[name]) {
			got = append(got, name)
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(restarted, got); diff != "" {
		p.Errorf("the workloads with other pods after %s (-want +got):\n%s", step, diff)
	}
}

// livePods returns the names of the pods of each workload, without those that terminate.
func (p *platformStory) livePods() map[string][]string {
	p.Helper()
	list, err := p.clientset().CoreV1().Pods(p.namespace).List(p.ctx, metav1.ListOptions{LabelSelector: "app"})
	p.succeeds(err)
	pods := map[string][]string{}
	for _, pod := range list.Items {
		if pod.DeletionTimestamp == nil {
			pods[pod.Labels["app"]] = append(pods[pod.Labels["app"]], pod.Name)
		}
	}
	return pods
}

func (p *platformStory) storeValue(key string) string {
	p.Helper()
	value, err := base64.StdEncoding.DecodeString(fmt.Sprint(p.field(storeSecret, "data", key)))
	p.succeeds(err)
	return string(value)
}

// workAsTheHook closes the webhook whenever a pod of the hook runs, and then lets that pod end. No container runs here.
func (p *platformStory) workAsTheHook() {
	const (
		closeWebhook = `[{"op": "replace", "path": "/webhooks/0/failurePolicy", "value": "Fail"}]`
		endPod       = `{"metadata": {"labels": {"work": null}, "annotations": {"cluster.test/fail": null}}}`
	)
	webhooks, name := p.resource(gateWebhook)
	pods := p.clientset().CoreV1().Pods(p.namespace)
	kubectl := metav1.PatchOptions{FieldManager: "kubectl-patch"}

	work := func(ctx context.Context) (bool, error) {
		waiting, err := pods.List(ctx, metav1.ListOptions{LabelSelector: "work=waiting", FieldSelector: "status.phase=Running"})
		if err != nil || len(waiting.Items) == 0 {
			return false, err
		}
		if _, err := webhooks.Patch(ctx, name, types.JSONPatchType, []byte(closeWebhook), kubectl); err != nil {
			return false, err
		}
		_, err = pods.Patch(ctx, waiting.Items[0].Name, types.MergePatchType, []byte(endPod), kubectl)
		return false, err
	}

	ended := make(chan struct{})
	p.Cleanup(func() { <-ended })
	go func() {
		defer close(ended)
		if err := wait.PollUntilContextCancel(p.ctx, 250*time.Millisecond, true, work); p.ctx.Err() == nil {
			p.Errorf("the work of the hook: %v", err)
		}
	}()
}
