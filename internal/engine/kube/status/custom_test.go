package status

import (
	"os"
	"path"
	"slices"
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
		"an unknown condition": {`conditions: [{type: Polished, status: "False"}]`, "", ""},
		"an unknown phase":     {`phase: Marinating`, "", ""},
		"Ready is false":       {`conditions: [{type: Ready, status: "False", message: soon}]`, "kstatus", "soon"},
		"Ready is a boolean":   {`conditions: [{type: Ready, status: true}]`, "", ""},
		"Synced is false although Ready": {`conditions: [` + ready + `, ` +
			`{type: Synced, status: "False", reason: Denied, message: no access}]`, "conditions", "Synced is False: Denied no access"},
		"Degraded is true although Ready": {`conditions: [` + ready + `, {type: Degraded, status: "True"}]`, "conditions", "Degraded is True"},
		"a part is not ready":             {`conditions: [{type: BackupReady, status: "False"}]`, "", ""},
		"a part has failed":               {`conditions: [{type: BackupFailed, status: "True"}]`, "", ""},
		"a counter":                       {`conditions: [{type: example.org/Available, status: Unknown}]`, "", ""},
		"the last repetition is true":     {`conditions: [{type: Ready, status: Unknown}, ` + ready + `]`, "", ""},
		"the last repetition is false":    {`conditions: [` + ready + `, {type: Ready, status: "False"}]`, "kstatus", ""},
		"the latest repetition comes first": {`conditions: [{type: Ready, status: "True", lastTransitionTime: "2024-01-02T00:00:00Z"},
{type: Ready, status: "False", lastTransitionTime: "2024-01-01T00:00:00Z"}]`, "", ""},
		"it is paused and not Ready":          {`conditions: [{type: Ready, status: "False", reason: Suspended}]`, "", ""},
		"the pause is about a former spec":    {`phase: Paused, observedGeneration: 1`, "", ""},
		"a problem does not count if Running": {`phase: Running, conditions: [{type: Error, status: "True"}]`, "", ""},
		"a problem":                           {`conditions: [{type: Invalid, status: "True"}]`, "conditions", "Invalid is True"},
		"a negated problem":                   {`conditions: [{type: NoErrors, status: "True"}, {type: NotReady, status: "False"}]`, "", ""},
		"Progressing stays true":              {`conditions: [{type: Progressing, status: "True"}]`, "", ""},
		"a phase":                             {`phase: Creating cluster, message: 1 of 3`, "phases", "status.phase is Creating cluster: 1 of 3"},
		"a state":                             {`state: CREATE_FAILED`, "phases", "status.state is CREATE_FAILED"},
		"a phase does not count if Ready":     {`phase: pending, conditions: [` + ready + `]`, "", ""},
		"a flag":                              {`ready: false`, "flags", "status.ready is false"},
		"Ready is stale": {`conditions: [{type: Ready, status: "True", observedGeneration: 1}]`, "generations",
			"Ready is about generation 1"},
		"a failure is stale": {`conditions: [{type: Stalled, status: "True", observedGeneration: 1}]`, "generations", ""},
		"only a leftover is stale": {`conditions: [{type: Synced, status: "False", observedGeneration: 1}, ` +
			`{type: Available, status: "True", observedGeneration: 2}]`, "", ""},
		"the generation is a hash": {`observedGeneration: "8123456789"`, "", ""},
		"it is paused":             {`conditions: [{type: Synced, status: "False", reason: ReconcilePaused}]`, "", ""},
		"it is not paused":         {`phase: Failed, conditions: [{type: Paused, status: "False", reason: NotPaused}]`, "phases", ""},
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
	const (
		unready  = `status: {conditions: [{type: Ready, status: "False"}]}`
		starting = `status: {conditions: [{type: AllReplicasReady, status: "False"}]}`
		syncing  = `status: {conditions: [{type: RolloutProgressing, status: "True"}]}`
	)
	for name, c := range map[string]struct{ kind, fields, rule string }{
		"no status yet":       {"ScaledObject.keda.sh", "spec: {}", ""},
		"a missing condition": {"ScaledObject.keda.sh", "status: {hpaName: a}", "the rule for KEDA"},
		"a paused rollout":    {"Rollout.argoproj.io", "status: {phase: Paused}", ""},
		"a rollout that was aborted during a pause": {"Rollout.argoproj.io",
			`status: {phase: Degraded, conditions: [{type: Paused, status: "True", reason: RolloutPaused}]}`, "the rule for Argo Rollouts"},
		"a degraded rollout that its spec pauses": {"Rollout.argoproj.io", "spec: {paused: true}, status: {phase: Degraded}", ""},
		"an analysis": {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m, count: 3}]}, status: {phase: Running}",
			"the rule for Argo Rollouts"},
		"an endless analysis": {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m}]}, status: {phase: Running}", ""},
		"a single search node": {"Elasticsearch.elasticsearch.k8s.elastic.co",
			"spec: {nodeSets: [{count: 1}]}, status: {phase: Ready, health: yellow, availableNodes: 1}", ""},
		"suspended from the start": {"Kustomization.kustomize.toolkit.fluxcd.io", "spec: {suspend: true}, status: {observedGeneration: -1}", ""},
		"no replicas":              {"Widget.example.org", `spec: {replicas: 0}, status: {conditions: [{type: Available, status: "False"}]}`, ""},
		"a halted machine":         {"VirtualMachine.kubevirt.io", "spec: {runStrategy: Halted}, " + unready, ""},
		"a machine that is off":    {"VirtualMachine.kubevirt.io", "spec: {running: false}, " + unready, ""},
		"a starting machine":       {"VirtualMachine.kubevirt.io", "spec: {runStrategy: Always}, " + unready, "kstatus"},
		"a starting broker":        {"RabbitmqCluster.rabbitmq.com", "spec: {}, " + starting, "the rule for RabbitMQ"},
		"a broker without pods":    {"RabbitmqCluster.rabbitmq.com", "spec: {replicas: 0}, " + starting, ""},
		"a new stage":              {"Stage.kargo.akuity.io", `status: {conditions: [{type: Ready, status: "False", reason: NoFreight}]}`, ""},
		"an unready stage":         {"Stage.kargo.akuity.io", unready, "kstatus"},
		"an automatic step": {"ApplicationSet.argoproj.io", "spec: {strategy: {rollingSync: {steps: [{}]}}}, " + syncing,
			"the rule for Argo CD"},
		"a manual step":         {"ApplicationSet.argoproj.io", "spec: {strategy: {rollingSync: {steps: [{}, {maxUpdate: 0}]}}}, " + syncing, ""},
		"fields of another API": {"Grafana.grafana.integreatly.org", "status: {step: 1}", ""},
		"a count of 0":          {"AnalysisRun.argoproj.io", "spec: {metrics: [{interval: 1m, count: 0}]}, status: {phase: Running}", ""},
		"missing new pods": {"Rollout.argoproj.io",
			"spec: {replicas: 3, strategy: {blueGreen: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}",
			"the rule for Argo Rollouts"},
		"old pods that stay": {"Rollout.argoproj.io",
			"spec: {replicas: 2, strategy: {blueGreen: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}", ""},
		"old pods that leave": {"Rollout.argoproj.io",
			"spec: {replicas: 2, strategy: {canary: {}}}, status: {replicas: 4, updatedReplicas: 2, availableReplicas: 4}",
			"the rule for Argo Rollouts"},
		"a provisioned cluster": {"Cluster.cluster.x-k8s.io", "status: {phase: Provisioned}", ""},
		"a provisioned machine": {"Machine.cluster.x-k8s.io", "status: {phase: Provisioned}", "the rule for Cluster API"},
		"an updating machine": {"Machine.cluster.x-k8s.io", `status: {phase: Updating, conditions: [{type: Ready, status: "True"}]}`,
			"the rule for Cluster API"},
		"an update of EKS": {"AWSManagedControlPlane.controlplane.cluster.x-k8s.io",
			`status: {conditions: [{type: Ready, status: "True"}, {type: EKSControlPlaneUpdating, status: "True"}]}`, "the rule for Cluster API"},
		"another control plane": {"Other.controlplane.cluster.x-k8s.io",
			`status: {conditions: [{type: Ready, status: "True"}, {type: ControlPlaneUpdating, status: "True"}]}`, ""},
		"a managed resource": {"Bucket.s3.aws.upbound.io",
			`spec: {forProvider: {}}, status: {conditions: [{type: Synced, status: "True"}]}`, "the rule for Crossplane"},
		"a scheduled operation": {"CronOperation.ops.crossplane.io",
			`spec: {}, status: {conditions: [{type: Synced, status: "True"}, {type: Scheduling, status: "True"}]}`, ""},
		"a revision": {"CompositionRevision.apiextensions.crossplane.io",
			`spec: {}, status: {conditions: [{type: Synced, status: "True"}, {type: ValidPipeline, status: "True"}]}`, ""},
		"a stalled search": {"Elasticsearch.elasticsearch.k8s.elastic.co", "status: {phase: Stalled, health: green}",
			"the rule for Elastic Cloud on Kubernetes"},
		"an unknown phase":  {"Elasticsearch.elasticsearch.k8s.elastic.co", "status: {phase: Marinating, health: green}", ""},
		"a red Kibana":      {"Kibana.kibana.k8s.elastic.co", "status: {health: red}", "the rule for Elastic Cloud on Kubernetes"},
		"an unknown health": {"Kibana.kibana.k8s.elastic.co", "status: {health: blue}", ""},
		"a red agent": {"Agent.agent.k8s.elastic.co", "spec: {daemonSet: {}}, status: {health: red}",
			"the rule for Elastic Cloud on Kubernetes"},
		"an agent without pods": {"Agent.agent.k8s.elastic.co", "spec: {statefulSet: {replicas: 0}}, status: {health: red}", ""},
		"a beat without pods":   {"Beat.beat.k8s.elastic.co", "spec: {deployment: {replicas: 0}}, status: {health: red}", ""},
		"no Logstash pods":      {"Logstash.logstash.k8s.elastic.co", "spec: {count: 0}, status: {health: red}", ""},
		"a silent parent": {"HTTPRoute.gateway.networking.k8s.io",
			`status: {parents: [{}, {conditions: [{type: Accepted, status: "False"}]}]}`, "the rule for Gateway API"},
		"a set of listeners": {"ListenerSet.gateway.networking.k8s.io",
			`status: {listeners: [{name: a, conditions: [{type: ResolvedRefs, status: "False"}]}]}`, "the rule for Gateway API"},
		"an early promoter":       {"ChangeTransferPolicy.promoter.argoproj.io", "status: {proposed: {dry: {sha: a}}}", ""},
		"an early commit status":  {"CommitStatus.promoter.argoproj.io", "status: {phase: success}", ""},
		"a promoter before Ready": {"GitRepository.promoter.argoproj.io", "status: {conditions: []}", "the rule for GitOps Promoter"},
		"no matching Grafana": {"GrafanaDashboard.grafana.integreatly.org",
			`status: {conditions: [{type: NoMatchingInstance, status: "True"}]}`, "the rule for Grafana Operator"},
		"a dashboard that cannot be loaded": {"GrafanaDashboard.grafana.integreatly.org",
			`status: {conditions: [{type: InvalidSpec, status: "True", observedGeneration: 2}]}`, "the rule for Grafana Operator"},
		"a dashboard without its folder": {"GrafanaDashboard.grafana.integreatly.org",
			`status: {conditions: [{type: NoMatchingFolder, status: "True", observedGeneration: 2}]}`, "the rule for Grafana Operator"},
		"a dashboard that no longer names a folder": {"GrafanaDashboard.grafana.integreatly.org",
			`status: {conditions: [{type: NoMatchingFolder, status: "True", observedGeneration: 1},
{type: DashboardSynchronized, status: "True", observedGeneration: 2}]}`, ""},
		"an early folder": {"GrafanaFolder.grafana.integreatly.org", "status: {hash: a}", ""},
		"a failed resolution": {"Subscription.operators.coreos.com",
			`status: {currentCSV: a, conditions: [{type: ResolutionFailed, status: "True"}]}`, "the rule for Operator Lifecycle Manager"},
		"an installed operator": {"Subscription.operators.coreos.com",
			`status: {currentCSV: a, installedCSV: a, conditions: [{type: ResolutionFailed, status: "True"}]}`, ""},
		"a snapshot just bound": {"VolumeSnapshot.snapshot.storage.k8s.io", "status: {boundVolumeSnapshotContentName: a}",
			"the rule for Volume snapshots"},
		"a usable snapshot": {"VolumeSnapshot.snapshot.storage.k8s.io", "status: {readyToUse: true}", ""},
	} {
		if got := WaitingRule(custom(t, c.kind, c.fields), Hints{}); got != c.rule {
			t.Errorf("%s: the rule is %q", name, got)
		}
	}
}

func TestStaleEntriesOfGatewaysOnlyGetTheGrace(t *testing.T) {
	for kind, entries := range map[string]string{"HTTPRoute": "parents", "BackendTLSPolicy": "ancestors"} {
		for name, c := range map[string]struct {
			condition string
			want      State
			news      bool
		}{
			"accepted before": {`status: "True", observedGeneration: 1`, Ready, true},
			"refused before":  {`status: "False", observedGeneration: 1`, Ready, true},
			"accepted now":    {`status: "True", observedGeneration: 2`, Ready, false},
			"refused now":     {`status: "False", observedGeneration: 2`, InProgress, false},
		} {
			obj := custom(t, kind+".gateway.networking.k8s.io", "status: {"+entries+": [{conditions: [{type: Accepted, "+c.condition+"}]}]}")
			if got, news := Of(obj, Hints{}), MayPredateSpec(obj, Hints{}); got.State != c.want || news != c.news {
				t.Errorf("%s, %s: it is %s, and may get news: %t", kind, name, got.State, news)
			}
		}
	}
}

func TestTheTableIsValidAndDocumented(t *testing.T) {
	const page = "templates/guides/waves-and-readiness.md.tmpl"
	manual, err := os.ReadFile("../../../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	_, section, _ := strings.Cut(string(manual), "There are [additional rules]")
	section, _, _ = strings.Cut(section, "\n\n")
	for _, rule := range operatorRules() {
		listed := strings.Contains(strings.ToLower(section), strings.ToLower(rule.Operator))
		if len(rule.Kinds) == 0 || len(rule.Ready)+len(rule.Needs)+len(rule.Waits)+len(rule.Expects) == 0 || !listed {
			t.Errorf("%s: the entry is incomplete, or %s does not list the operator", rule.Operator, page)
		}
		for _, pattern := range rule.Kinds {
			if _, err := path.Match(pattern, ""); err != nil {
				t.Errorf("%s: %v", pattern, err)
			}
		}
		for _, expression := range slices.Concat(rule.Ready, rule.Waits, rule.Expects) {
			if _, err := reasonsProgram(expression); err != nil {
				t.Errorf("%s: %v", rule.Operator, err)
			}
		}
	}
}

// The objects have generation 2.
func TestAPauseOutlastsItsGeneration(t *testing.T) {
	const paused = `{type: ReconciliationPaused, status: "True"}`
	const pausedBefore = `{type: Paused, status: "True", observedGeneration: 1}`
	for name, c := range map[string]struct {
		fields string
		want   State
		grace  bool
	}{
		"the operator confirms the pause":      {`status: {observedGeneration: 2, conditions: [` + paused + `]}`, Ready, false},
		"the operator keeps the generation":    {`status: {observedGeneration: 1, conditions: [` + paused + `]}`, Ready, true},
		"the condition keeps the generation":   {`status: {conditions: [` + pausedBefore + `]}`, Ready, true},
		"the spec asks for the pause":          {`spec: {paused: true}, status: {observedGeneration: 1, phase: Paused}`, Ready, false},
		"the spec suspends an unready object":  {`spec: {suspend: true}, status: {conditions: [{type: Ready, status: "False"}]}`, Ready, false},
		"the spec has ended the pause":         {`spec: {paused: false}, status: {observedGeneration: 1, phase: Paused}`, InProgress, false},
		"the operator has worked since then":   {`status: {observedGeneration: 2, phase: Pending, conditions: [` + pausedBefore + `]}`, InProgress, false},
		"the operator says that there is none": {`status: {observedGeneration: 1, conditions: [{type: Paused, status: "False"}]}`, InProgress, false},
	} {
		obj := custom(t, "Widget.example.org", c.fields)
		if got, grace := Of(obj, Hints{}), MayBeStale(obj, Hints{}); got.State != c.want || grace != c.grace {
			t.Errorf("%s: got %v with grace %v, want %s with %v", name, got, grace, c.want, c.grace)
		}
	}
}

func TestAnIngressNeedsNoAddress(t *testing.T) {
	ingress := parsed(t, `{apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: {name: i}, status: {loadBalancer: {}}}`)
	if got := Of(ingress, Hints{}); got.State != Ready {
		t.Errorf("got %v, want it to be ready", got)
	}
}

// The objects have generation 2.
func TestAnExternalSecretGetsTimeToSynchronise(t *testing.T) {
	for version, want := range map[string]bool{"1-5f3a": true, "2-5f3a": false, "21-5f3a": true} {
		obj := custom(t, "ExternalSecret.external-secrets.io", `status: {syncedResourceVersion: `+version+`, conditions: [{type: Ready, status: "True"}]}`)
		if got := MayPredateSpec(obj, Hints{}); got != want {
			t.Errorf("the status of version %s may be stale: %t, want %t", version, got, want)
		}
	}
}

func TestAStatusMayPredateTheSpec(t *testing.T) {
	const (
		application, prometheus = "Application.argoproj.io", "Prometheus.monitoring.coreos.com"
		synced                  = "status: {sync: {status: Synced}}"
		available               = `status: {conditions: [{type: Available, status: "True", observedGeneration: 2}]}`
		isSynced                = "object.status.sync.status == 'Synced'"
	)
	for name, c := range map[string]struct {
		kind, fields string
		hints        Hints
		want         bool
	}{
		"an Application without a condition": {application, synced, Hints{}, false},
		"an Application with a condition":    {application, synced, Hints{ReadyWhen: isSynced}, true},
		"with that of the provider":          {application, synced, Hints{Provider: ProviderRules{ReadyWhen: isSynced}}, true},
		"with a condition for failure":       {application, synced, Hints{FailedWhen: "!(" + isSynced + ")"}, true},
		"the condition is not met":           {application, "status: {sync: {status: Unknown}}", Hints{ReadyWhen: isSynced}, false},
		"an ApplicationSet":                  {"ApplicationSet.argoproj.io", `status: {conditions: [{type: ResourcesUpToDate, status: "True"}]}`, Hints{}, true},
		"a ScaledObject":                     {"ScaledObject.keda.sh", `status: {conditions: [{type: Ready, status: "True"}]}`, Hints{}, true},
		"a Prometheus":                       {prometheus, available, Hints{}, true},
		"an agent":                           {"PrometheusAgent.monitoring.coreos.com", available, Hints{}, true},
		"an Alertmanager":                    {"Alertmanager.monitoring.coreos.com", available, Hints{}, true},
		"a ruler":                            {"ThanosRuler.monitoring.coreos.com", available, Hints{}, true},
		"a kind without pods":                {"ServiceMonitor.monitoring.coreos.com", available, Hints{}, false},
		"no operator has reported":           {prometheus, "spec: {}", Hints{}, false},
		"it is paused":                       {prometheus, "spec: {paused: true}, " + available, Hints{}, false},
		"the user wants no wait":             {prometheus, available, Hints{ReadyWhen: "true"}, false},
		"the user wants plain kstatus":       {prometheus, available, Hints{Provider: ProviderRules{KstatusOnly: true}}, false},
	} {
		if got := MayPredateSpec(custom(t, c.kind, c.fields), c.hints); got != c.want {
			t.Errorf("%s: got %t, want %t", name, got, c.want)
		}
	}
}
