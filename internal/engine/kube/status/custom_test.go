package status

import (
	"os"
	"path"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// custom returns an object of generation 2 with the given fields.
func custom(t *testing.T, kind, fields string) *unstructured.Unstructured {
	t.Helper()
	obj := parsed(t, "{apiVersion: v1, kind: A, metadata: {name: a, generation: 2}, "+fields+"}")
	obj.SetGroupVersionKind(schema.ParseGroupKind(kind).WithVersion("v1"))
	return obj
}

func TestGeneralRules(t *testing.T) {
	const ready = `{type: Ready, status: "True"}`
	for name, c := range map[string]struct{ status, rule, says string }{
		"an unknown condition":             {`conditions: [{type: Polished, status: "False"}]`, "", ""},
		"an unknown phase":                 {`phase: Marinating`, "", ""},
		"Ready is false":                   {`conditions: [{type: Ready, status: "False", message: soon}]`, "kstatus", "soon"},
		"Ready is a boolean":               {`conditions: [{type: Ready, status: true}]`, "", ""},
		"Synced is false although Ready":   {`conditions: [` + ready + `, {type: Synced, status: "False", reason: Denied, message: no access}]`, "conditions", "Synced is False: Denied no access"},
		"Degraded is true although Ready":  {`conditions: [` + ready + `, {type: Degraded, status: "True"}]`, "conditions", "Degraded is True"},
		"a part is not ready":              {`conditions: [{type: BackupReady, status: "False"}]`, "conditions", "BackupReady is False"},
		"a part does not count if Ready":   {`conditions: [` + ready + `, {type: BackupReady, status: "False"}]`, "", ""},
		"a part does not count if Running": {`phase: Running, conditions: [{type: BackupFailed, status: "True"}]`, "", ""},
		"a problem":                        {`conditions: [{type: InvalidSpec, status: "True"}]`, "conditions", "InvalidSpec is True"},
		"a negated problem":                {`conditions: [{type: NoErrors, status: "True"}, {type: NotReady, status: "False"}]`, "", ""},
		"work in progress":                 {`conditions: [{type: Progressing, status: "True"}]`, "conditions", "Progressing is True"},
		"Progressing stays true":           {`conditions: [{type: Progressing, status: "True"}, {type: Deployed, status: "True"}]`, "", ""},
		"a phase":                          {`phase: Creating cluster, message: 1 of 3`, "phases", "status.phase is Creating cluster: 1 of 3"},
		"a state":                          {`state: CREATE_FAILED`, "phases", "status.state is CREATE_FAILED"},
		"a phase does not count if Ready":  {`phase: pending, conditions: [` + ready + `]`, "", ""},
		"a flag":                           {`ready: false`, "flags", "status.ready is false"},
		"Ready is stale":                   {`conditions: [{type: Ready, status: "True", observedGeneration: 1}]`, "generations", "Ready is about generation 1"},
		"a failure is stale":               {`conditions: [{type: Stalled, status: "True", observedGeneration: 1}]`, "generations", ""},
		"only a leftover is stale":         {`conditions: [{type: Synced, status: "False", observedGeneration: 1}, {type: Available, status: "True", observedGeneration: 2}]`, "", ""},
		"the generation is a hash":         {`observedGeneration: "8123456789"`, "", ""},
		"it is paused":                     {`conditions: [{type: Synced, status: "False", reason: ReconcilePaused}]`, "", ""},
		"it is not paused":                 {`phase: Failed, conditions: [{type: Paused, status: "False", reason: NotPaused}]`, "phases", ""},
	} {
		t.Run(name, func(t *testing.T) {
			obj, want := custom(t, "Widget.example.org", "status: {"+c.status+"}"), InProgress
			if c.rule == "" {
				want = Ready
			}
			if got := Of(obj, Hints{}); got.State != want || !strings.Contains(got.Message, c.says) {
				t.Errorf("it is %s: %s", got.State, got.Message)
			}
			if rule := WaitingRule(obj, Hints{}); strings.TrimPrefix(rule, "the general rule for ") != c.rule {
				t.Errorf("the rule is %q", rule)
			}
		})
	}
}

func TestRulesOfTheUser(t *testing.T) {
	const failing, hopeless = "status: {phase: Error}", "object.status.phase == 'Error'"
	for name, c := range map[string]struct {
		fields string
		hints  Hints
		want   State
	}{
		"without any":                            {failing, Hints{}, InProgress},
		"plain kstatus":                          {failing, Hints{Provider: ProviderRules{KstatusOnly: true}}, Ready},
		"a condition replaces the general rules": {failing, Hints{ReadyWhen: "ready"}, Ready},
		"so does that of the provider":           {failing, Hints{Provider: ProviderRules{ReadyWhen: "has(object.status)"}}, Ready},
		"the object wins over the provider":      {failing, Hints{ReadyWhen: "false", Provider: ProviderRules{ReadyWhen: "true"}}, InProgress},
		"a failure":                              {failing, Hints{FailedWhen: hopeless}, Failed},
		"a failure wins":                         {failing, Hints{ReadyWhen: "true", Provider: ProviderRules{FailedWhen: hopeless}}, Failed},
		"a missing field is no failure":          {"spec: {}", Hints{FailedWhen: hopeless}, Ready},
		"a former spec has failed":               {"status: {phase: Error, observedGeneration: 1}", Hints{FailedWhen: hopeless}, InProgress},
	} {
		obj := custom(t, "Widget.example.org", c.fields)
		if got := Of(obj, c.hints); got.State != c.want {
			t.Errorf("%s: it is %s: %s", name, got.State, got.Message)
		}
	}
}

// What needs a person, or lasts by design, is ready.
func TestRulesForOperators(t *testing.T) {
	for name, c := range map[string]struct{ kind, fields, rule string }{
		"no status yet":           {"ScaledObject.keda.sh", "spec: {}", ""},
		"a missing condition":     {"ScaledObject.keda.sh", "status: {hpaName: a}", "the rule for KEDA"},
		"a paused rollout":        {"Rollout.argoproj.io", "status: {phase: Paused}", ""},
		"an analysis":             {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m, count: 3}]}, status: {phase: Running}", "the rule for Argo Rollouts"},
		"an endless analysis":     {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m}]}, status: {phase: Running}", ""},
		"a single search node":    {"Elasticsearch.elasticsearch.k8s.elastic.co", "spec: {nodeSets: [{count: 1}]}, status: {phase: Ready, health: yellow, availableNodes: 1}", ""},
		"a stale route":           {"HTTPRoute.gateway.networking.k8s.io", `status: {parents: [{conditions: [{type: Accepted, status: "True", observedGeneration: 1}]}]}`, "the rule for Gateway API"},
		"fields of another API":   {"Grafana.grafana.integreatly.org", "status: {step: 1}", ""},
		"a count of 0":            {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m, count: 0}]}, status: {phase: Running}", ""},
		"missing new pods":        {"Rollout.argoproj.io", "spec: {replicas: 3, strategy: {blueGreen: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}", "the rule for Argo Rollouts"},
		"old pods that stay":      {"Rollout.argoproj.io", "spec: {replicas: 2, strategy: {blueGreen: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}", ""},
		"old pods that leave":     {"Rollout.argoproj.io", "spec: {replicas: 2, strategy: {canary: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}", "the rule for Argo Rollouts"},
		"a provisioned cluster":   {"Cluster.cluster.x-k8s.io", "status: {phase: Provisioned}", ""},
		"a provisioned machine":   {"Machine.cluster.x-k8s.io", "status: {phase: Provisioned}", "the rule for Cluster API"},
		"an updating machine":     {"Machine.cluster.x-k8s.io", `status: {phase: Updating, conditions: [{type: Ready, status: "True"}]}`, "the rule for Cluster API"},
		"an update of EKS":        {"AWSManagedControlPlane.controlplane.cluster.x-k8s.io", `status: {conditions: [{type: Ready, status: "True"}, {type: EKSControlPlaneUpdating, status: "True"}]}`, "the rule for Cluster API"},
		"another control plane":   {"Other.controlplane.cluster.x-k8s.io", `status: {conditions: [{type: Ready, status: "True"}, {type: ControlPlaneUpdating, status: "True"}]}`, ""},
		"a managed resource":      {"Bucket.s3.aws.upbound.io", `spec: {forProvider: {}}, status: {conditions: [{type: Synced, status: "True"}]}`, "the rule for Crossplane"},
		"a scheduled operation":   {"CronOperation.ops.crossplane.io", `spec: {}, status: {conditions: [{type: Synced, status: "True"}, {type: Scheduling, status: "True"}]}`, ""},
		"a revision":              {"CompositionRevision.apiextensions.crossplane.io", `spec: {}, status: {conditions: [{type: Synced, status: "True"}, {type: ValidPipeline, status: "True"}]}`, ""},
		"a stalled search":        {"Elasticsearch.elasticsearch.k8s.elastic.co", "status: {phase: Stalled, health: green}", "the rule for Elastic Cloud on Kubernetes"},
		"an unknown phase":        {"Elasticsearch.elasticsearch.k8s.elastic.co", "status: {phase: Marinating, health: green}", ""},
		"a red Kibana":            {"Kibana.kibana.k8s.elastic.co", "status: {health: red}", "the rule for Elastic Cloud on Kubernetes"},
		"an unknown health":       {"Kibana.kibana.k8s.elastic.co", "status: {health: blue}", ""},
		"a red agent":             {"Agent.agent.k8s.elastic.co", "spec: {daemonSet: {}}, status: {health: red}", "the rule for Elastic Cloud on Kubernetes"},
		"an agent without pods":   {"Agent.agent.k8s.elastic.co", "spec: {statefulSet: {replicas: 0}}, status: {health: red}", ""},
		"a beat without pods":     {"Beat.beat.k8s.elastic.co", "spec: {deployment: {replicas: 0}}, status: {health: red}", ""},
		"no Logstash pods":        {"Logstash.logstash.k8s.elastic.co", "spec: {count: 0}, status: {health: red}", ""},
		"a silent parent":         {"HTTPRoute.gateway.networking.k8s.io", `status: {parents: [{}, {conditions: [{type: Accepted, status: "False"}]}]}`, "the rule for Gateway API"},
		"a set of listeners":      {"ListenerSet.gateway.networking.k8s.io", `status: {listeners: [{name: a, conditions: [{type: ResolvedRefs, status: "False"}]}]}`, "the rule for Gateway API"},
		"an early promoter":       {"ChangeTransferPolicy.promoter.argoproj.io", "status: {proposed: {dry: {sha: a}}}", ""},
		"an early commit status":  {"CommitStatus.promoter.argoproj.io", "status: {phase: success}", ""},
		"a promoter before Ready": {"GitRepository.promoter.argoproj.io", "status: {conditions: []}", "the rule for GitOps Promoter"},
		"no matching Grafana":     {"GrafanaDashboard.grafana.integreatly.org", `status: {conditions: [{type: NoMatchingInstance, status: "True"}]}`, "the rule for Grafana Operator"},
		"an early folder":         {"GrafanaFolder.grafana.integreatly.org", "status: {hash: a}", ""},
		"a failed resolution":     {"Subscription.operators.coreos.com", `status: {currentCSV: a, conditions: [{type: ResolutionFailed, status: "True"}]}`, "the rule for Operator Lifecycle Manager"},
		"an installed operator":   {"Subscription.operators.coreos.com", `status: {currentCSV: a, installedCSV: a, conditions: [{type: ResolutionFailed, status: "True"}]}`, ""},
		"a snapshot just bound":   {"VolumeSnapshot.snapshot.storage.k8s.io", "status: {boundVolumeSnapshotContentName: a}", "the rule for Volume snapshots"},
		"a usable snapshot":       {"VolumeSnapshot.snapshot.storage.k8s.io", "status: {readyToUse: true}", ""},
	} {
		if got := WaitingRule(custom(t, c.kind, c.fields), Hints{}); got != c.rule {
			t.Errorf("%s: the rule is %q", name, got)
		}
	}
}

func TestTheTableIsValidAndDocumented(t *testing.T) {
	guide, err := os.ReadFile("../../../../templates/guides/custom-resources.md.tmpl")
	if err != nil {
		t.Fatal(err)
	}
	for _, rule := range operatorRules() {
		if len(rule.Kinds) == 0 || len(rule.Needs)+len(rule.Waits) == 0 || !strings.Contains(string(guide), "| "+rule.Operator+" |") {
			t.Errorf("%s: the entry is incomplete, or the guide does not list the operator", rule.Operator)
		}
		for _, pattern := range rule.Kinds {
			if _, err := path.Match(pattern, ""); err != nil {
				t.Errorf("%s: %v", pattern, err)
			}
		}
		for _, expression := range rule.Waits {
			if _, err := reasonsProgram(expression); err != nil {
				t.Errorf("%s: %v", rule.Operator, err)
			}
		}
	}
}
