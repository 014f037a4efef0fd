package acceptance

import (
	"context"
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubewave/terraform-provider-component/internal/testcluster"
	"github.com/kubewave/terraform-provider-component/internal/testneed"
)

const chartOnTwoNodes = `
-- chart/Chart.yaml --
{apiVersion: v2, name: monitor, version: 1.0.0}
-- chart/templates/all.yaml --
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template:
    metadata: {labels: {app: agent}}
    spec:
      tolerations: [{operator: Exists}]
      containers: [{name: main, image: "registry.example/agent:{{ .Values.agent | default 1 }}"}]
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  annotations: {terraform-provider-component/delete-order: "{{ .Values.order | default 0 }}"}
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: {{ .Release.Namespace }} }
spec: {controller: example.com/proxy}
{{- if .Values.hook }}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {helm.sh/hook: pre-upgrade}}
spec: {template: {spec: {nodeName: dead, restartPolicy: Never, containers: [{name: main, image: registry.example/migrate:1}]}}}
{{- end }}
`

// The story has its own cluster, because a further Node affects all DaemonSets.
func TestAccADeadNodeBlocksOnlyWhatDependsOnIt(t *testing.T) {
	testneed.Slow(t)
	const (
		onDeadNode = "(node dead)"
		impatient  = `ready_timeout = "4s"`
	)
	s := newStory(t, "deadnode").at(testcluster.Start(t))
	withClass := s.another()
	for _, each := range []*story{s, withClass} {
		each.provider(`config_path = "KUBECONFIG"`)
		each.files(chartOnTwoNodes)
		each.chart()
	}
	withClass.replace("main.tf", `"NAMESPACE"`, `"NAMESPACE-class"`)
	s.apply()
	withClass.apply()

	// No kubelet serves this Node, so its pods neither start nor end.
	s.create(s.manifests(`{apiVersion: v1, kind: Node, metadata: {name: dead},
  status: {allocatable: {pods: "10"}, conditions: [{type: Ready, status: Unknown}]}}`)[0])
	for _, id := range []string{"DaemonSet.apps/NAMESPACE/agent", "DaemonSet.apps/NAMESPACE-class/agent"} {
		s.eventually(id+" has a second pod", func() bool { return s.field(id, "status", "updatedNumberScheduled") == int64(2) })
	}

	s.chart(`on_not_ready = "rollback"`, `values = { order = 1 }`)
	s.expectSays(s.apply(), "Warning: Component NAMESPACE/web is degraded", "DaemonSet.apps/NAMESPACE/agent Available: 1/2")
	s.expectSays(s.plugin(notReady, "status web"), "Degraded", "Pod agent-", onDeadNode)

	withClass.terraform(0, "destroy", "-no-color", "-input=false", "-auto-approve")
	s.expectGone("IngressClass.networking.k8s.io/NAMESPACE-class")

	// On a busy machine, the timeout can end before a controller has created or deleted the pod.
	failsAt := func(state string) (said string) {
		s.eventually("the error names a pod that is "+state, func() bool {
			said = strings.Join(strings.Fields(problems(s.applyFails())), " ")
			return strings.Contains(said, onDeadNode+" "+state)
		})
		return said
	}
	s.chart(impatient, `values = { order = 1, hook = true }`)
	s.expectSays(failsAt("Pending"), "Pod migrate-", "its node has not started it")

	s.chart(impatient, `values = { order = 1, agent = 2 }`)
	s.expectSays(failsAt("terminating"), "Pod agent-")

	s.chart(impatient, `values = { order = 1, agent = 2 }`, "stopped = true", "stop_daemon_sets = true")
	s.expectSays(problems(s.applyFails()), "terminating", onDeadNode)

	// The ConfigMap has a later delete-order, so this destroy waits for the pods.
	said := problems(s.terraform(failure, "destroy", "-no-color", "-input=false", "-auto-approve"))
	s.expectSays(said, "still terminating: agent-", onDeadNode)
	s.expectOmits(said, "--force", "finalizers")

	// This is the manual's way out. Kubernetes takes about a minute to remove the pods of a deleted Node.
	s.delete("Node/dead")
	s.succeeds(wait.PollUntilContextCancel(s.ctx, time.Second, true, func(context.Context) (bool, error) {
		return !s.exists("DaemonSet.apps/NAMESPACE/agent"), nil
	}))
	s.destroy()
}
