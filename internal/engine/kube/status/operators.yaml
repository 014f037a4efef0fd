# Rules for operators whose status the general rules do not understand. The first entry for a kind counts.
# Paused objects are always ready. needs and waits only apply to objects that have a status, and are ready for kstatus.
#
#   operator  the name in messages, and in the guide "Control order and readiness"
#   kinds     patterns for Kind.group
#   ready     expressions like those of waits. Each gives the reason why the object is ready, whatever other rules say.
#   needs     conditions that must exist and be true
#   waits     expressions in CEL over metadata, spec and status. Each gives the reasons to wait, as a text or
#             as lists of texts. An empty result is ready, and so is a field that does not exist.
#   expects   expressions like those of waits, for news that may never come. After a change of the spec, the operator
#             only gets its short grace. They also apply with a condition of the user.
#   onRequest true if expects only applies with a condition of the user, because nothing else reads the status
#   alone     true if the general rules for conditions, phases and flags do not apply in addition
#
# Don't wait for anything that needs a person, or that can take hours by design.
# The address above an entry is the definition that it follows.

# https://github.com/argoproj/argo-cd/blob/master/pkg/apis/application/v1alpha1/types.go
- operator: Argo CD
  kinds: [Application.argoproj.io]
  onRequest: true
  expects:
    # The status names no generation. status.sync.comparedTo repeats only a part of the spec, and lacks the project.
    - &anyStatus "size(status) > 0 ? 'the status may be about the former spec' : ''"

# https://github.com/argoproj/argo-cd/blob/master/pkg/apis/application/v1alpha1/applicationset_types.go
- operator: Argo CD
  kinds: [ApplicationSet.argoproj.io]
  expects: [*anyStatus]
  waits:
    - >-
      status.conditions.filter(c, c.type == 'ErrorOccurred' && c.status == 'True' || c.type == 'ResourcesUpToDate' && c.status == 'False')
      .map(c, c.type + ' is ' + c.status + ': ' + c.?message.orValue(''))
    # Only a person syncs a step whose maxUpdate is 0.
    - >-
      spec.?strategy.?rollingSync.?steps.orValue([]).exists(s, s.?maxUpdate.orValue(1) in [0, '0', '0%']) ? [] :
      status.conditions.filter(c, c.type == 'RolloutProgressing' && c.status == 'True').map(c, c.type + ' is True, ' + c.?message.orValue(''))

# https://github.com/argoproj/argo-rollouts/blob/v1.10.2/pkg/apis/rollouts/v1alpha1/types.go
- operator: Argo Rollouts
  kinds: [Rollout.argoproj.io]
  alone: true
  waits:
    - "status.phase in ['Progressing', 'Degraded'] ? 'status.phase is ' + status.phase : ''"
    - >-
      int(status.workloadObservedGeneration) < int(metadata.annotations['rollout.argoproj.io/workload-generation'])
      ? 'the controller has not seen the latest change of the referenced workload' : ''
    # Versions before 1.0 have no phase.
    - >-
      has(status.phase) ? [] : status.conditions
      .filter(c, c.type in ['Available', 'Progressing'] && c.status == 'False' || c.type == 'InvalidSpec' && c.status == 'True')
      .map(c, c.type + ' is ' + c.status + ': ' + c.?message.orValue(''))
    - >-
      !has(status.phase) && [status.?updatedReplicas.orValue(0), status.?availableReplicas.orValue(0)].exists(n, n < spec.replicas)
      ? 'not all pods are updated and available' : ''
    # Other strategies may keep old pods for a long time.
    - >-
      !has(status.phase) && !has(spec.strategy.canary.trafficRouting) && status.updatedReplicas < status.replicas
      ? 'old pods are still running' : ''

# https://github.com/argoproj/argo-rollouts/blob/v1.10.2/pkg/apis/rollouts/v1alpha1/analysis_types.go
- operator: Argo Rollouts
  kinds: [AnalysisRun.argoproj.io]
  waits:
    # A metric with an interval is measured forever if its count is missing or 0.
    - "status.phase == 'Running' && !spec.metrics.exists(m, has(m.interval) && m.?count.orValue(0) in [0, '0']) ? 'the analysis is running' : ''"

# https://github.com/argoproj/argo-rollouts/blob/v1.10.2/pkg/apis/rollouts/v1alpha1/experiment_types.go
- operator: Argo Rollouts
  kinds: [Experiment.argoproj.io]
  waits:
    # Without a duration, an experiment runs until somebody ends it.
    - "status.phase == 'Running' && has(spec.duration) ? 'the experiment is running' : ''"

# https://github.com/aws-controllers-k8s/runtime/blob/v0.69.0/apis/core/v1alpha1/conditions.go
- operator: AWS Controllers for Kubernetes
  kinds: ["*.*.services.k8s.aws"]
  needs: [ACK.ResourceSynced]

# https://pkg.go.dev/sigs.k8s.io/cluster-api/api@v1.14.2/core/v1beta2#MachineHealthCheckStatus
- operator: Cluster API
  kinds: [MachineHealthCheck.cluster.x-k8s.io]
  waits:
    - "status.?currentHealthy.orValue(0) < status.expectedMachines ? 'not all machines are healthy' : ''"

# https://pkg.go.dev/sigs.k8s.io/cluster-api/api@v1.14.2/core/v1beta2#ClusterPhase
- operator: Cluster API
  kinds: [Cluster.cluster.x-k8s.io]
  waits:
    - "status.phase in ['Pending', 'Provisioning', 'Failed'] ? 'status.phase is ' + status.phase : ''"

# https://pkg.go.dev/sigs.k8s.io/cluster-api/api@v1.14.2/core/v1beta2#MachinePhase
- operator: Cluster API
  kinds: [Machine.cluster.x-k8s.io]
  waits:
    # A provisioned machine is not a node yet.
    - "status.phase in ['Pending', 'Provisioning', 'Provisioned', 'Updating', 'Failed'] ? 'status.phase is ' + status.phase : ''"

# https://github.com/kubernetes-sigs/cluster-api-provider-aws/blob/v2.13.0/controlplane/eks/api/v1beta2/conditions_consts.go
- operator: Cluster API
  kinds: [AWSManagedControlPlane.controlplane.cluster.x-k8s.io]
  waits:
    - status.conditions.filter(c, c.status == 'True' && c.type in ['EKSControlPlaneCreating', 'EKSControlPlaneUpdating']).map(c, c.type + ' is True')

# https://pkg.go.dev/github.com/crossplane/crossplane/apis/v2@v2.5.0/pkg/v1
- operator: Crossplane
  kinds: [Configuration.pkg.crossplane.io, Function.pkg.crossplane.io, Provider.pkg.crossplane.io]
  needs: [Installed, Healthy]

# https://pkg.go.dev/github.com/crossplane/crossplane/apis/v2@v2.5.0/core/v2#ConditionType
- operator: Crossplane
  kinds: ["*.*.crossplane.io", "*.upbound.io"]
  waits:
    # Managed resources have forProvider, and both conditions. Operations and revisions of compositions never get Ready.
    - >-
      has(spec.forProvider) && status.conditions.exists(c, c.type == 'Synced') && !status.conditions.exists(c, c.type == 'Ready')
      ? 'Ready is not set yet' : ''

# https://github.com/elastic/cloud-on-k8s/blob/v3.5.0/pkg/apis/elasticsearch/v1/status.go
- operator: Elastic Cloud on Kubernetes
  kinds: [Elasticsearch.elasticsearch.k8s.elastic.co]
  alone: true
  waits:
    - "status.phase in ['ApplyingChanges', 'MigratingData', 'Stalled', 'Invalid'] ? 'status.phase is ' + status.phase : ''"
    # Yellow only means that replicas of shards are missing. With one node, they always are.
    - "status.health in ['red', 'unknown'] ? 'status.health is ' + status.health : ''"
    - "status.availableNodes < size(spec.nodeSets.map(s, lists.range(s.count)).flatten()) ? 'not all nodes are available' : ''"

# https://github.com/elastic/cloud-on-k8s/blob/v3.5.0/pkg/apis/common/v1/common.go
- operator: Elastic Cloud on Kubernetes
  kinds: [ApmServer.apm.k8s.elastic.co, Kibana.kibana.k8s.elastic.co]
  waits:
    - "status.health == 'red' ? 'status.health is red' : ''"

# https://github.com/elastic/cloud-on-k8s/blob/v3.5.0/pkg/apis/agent/v1alpha1/agent_types.go
- operator: Elastic Cloud on Kubernetes
  kinds: [Agent.agent.k8s.elastic.co, Beat.beat.k8s.elastic.co, Logstash.logstash.k8s.elastic.co]
  waits:
    # Without pods, the health is red, even if the spec asks for none.
    - >-
      status.health in ['red', 'yellow'] && spec.?count.or(spec.?deployment.?replicas).or(spec.?statefulSet.?replicas).orValue(1) > 0
      ? 'status.health is ' + status.health : ''
    - "status.?availableNodes.orValue(0) < status.expectedNodes ? 'not all pods are available' : ''"

# https://github.com/external-secrets/external-secrets/blob/main/apis/externalsecrets/v1/clusterexternalsecret_types.go
- operator: External Secrets
  kinds: [ClusterExternalSecret.external-secrets.io]
  needs: [Ready]

# https://github.com/external-secrets/external-secrets/blob/main/apis/externalsecrets/v1/externalsecret_types.go
- operator: External Secrets
  kinds: [ExternalSecret.external-secrets.io]
  expects:
    # The version begins with the generation of the last success. With refreshPolicy CreatedOnce, there is no other one.
    - "status.syncedResourceVersion.startsWith(string(metadata.generation) + '-') ? '' : 'the latest change is not synchronised yet'"

# https://github.com/fluxcd/flagger/blob/v1.36.1/pkg/apis/flagger/v1beta1/status.go
- operator: Flagger
  kinds: [Canary.flagger.app]
  waits:
    # The phases Waiting and WaitingPromotion wait for an approval.
    - "status.phase in ['Promoting', 'Finalising'] ? 'status.phase is ' + status.phase : ''"

# https://github.com/kubernetes-sigs/gateway-api/blob/v1.7.1/apis/v1/gateway_types.go
- operator: Gateway API
  kinds: [Gateway.gateway.networking.k8s.io, ListenerSet.gateway.networking.k8s.io]
  waits:
    - >-
      status.conditions.filter(c, c.type == 'ResolvedRefs' && c.status == 'False')
      .map(c, 'ResolvedRefs is False: ' + c.?message.orValue(''))
    - >-
      status.listeners.map(l, l.conditions.filter(c, c.type in ['Accepted', 'Programmed', 'ResolvedRefs'] && c.status == 'False')
      .map(c, c.type + ' of listener ' + l.name + ' is False: ' + c.?message.orValue('')))

# https://github.com/kubernetes-sigs/gateway-api/blob/v1.7.1/apis/v1/policy_types.go
- operator: Gateway API
  kinds: ["*Policy.gateway.networking.k8s.io"]
  expects:
    # The controller of each gateway writes an entry of its own, and may leave it when no route uses the policy.
    - >-
      status.ancestors.filter(a, size(a.?conditions.orValue([])) == 0 || a.conditions.all(c, has(c.observedGeneration) && c.observedGeneration < metadata.?generation.orValue(0)))
      .map(a, 'a gateway has not seen the latest change')
  waits:
    - >-
      status.ancestors.map(a, a.?conditions.orValue([]).filter(c, c.type in ['Accepted', 'ResolvedRefs'] && c.status != 'True')
      .filter(c, !has(c.observedGeneration) || c.observedGeneration >= metadata.?generation.orValue(0))
      .map(c, c.type + ' is ' + c.status + ': ' + c.?message.orValue('')))

# https://github.com/kubernetes-sigs/gateway-api/blob/v1.7.1/apis/v1/shared_types.go
- operator: Gateway API
  kinds: ["*Route.gateway.networking.k8s.io"]
  waits:
    # Controllers may leave the entry of a former parent behind, so only current conditions count.
    # Programmed is not in the standard for routes. Kong sets it.
    - >-
      status.parents.map(p, p.?conditions.orValue([])
      .filter(c, c.type in ['Accepted', 'Programmed', 'ResolvedRefs'] && c.status != 'True')
      .filter(c, !has(c.observedGeneration) || c.observedGeneration >= metadata.?generation.orValue(0))
      .map(c, c.type + ' is ' + c.status + ': ' + c.?message.orValue('')))
  expects:
    - >-
      size(status.parents) > 0 && status.parents.all(p, p.conditions.all(c, c.observedGeneration < metadata.generation))
      ? 'no gateway has seen the latest change' : ''

# https://github.com/argoproj-labs/gitops-promoter/blob/main/api/v1alpha1/promotionstrategy_types.go
- operator: GitOps Promoter
  kinds: [PromotionStrategy.promoter.argoproj.io, ChangeTransferPolicy.promoter.argoproj.io]
  waits:
    # Early versions have no conditions.
    - &promoterReady "status.conditions.exists(c, c.type == 'Ready') ? '' : 'Ready is not set yet'"
    # Promotions are normal operation, and can take days.
    - "size(status.environments) == 0 ? 'no environment has a status yet' : ''"
    - >-
      (has(status.environments) ? status.environments : [status]).filter(e, e.?proposed.?dry.?sha.orValue('') == '')
      .map(e, 'a proposed branch has no hydrated commit yet')

# https://github.com/argoproj-labs/gitops-promoter/blob/main/api/v1alpha1/gitcommitstatus_types.go
- operator: GitOps Promoter
  kinds: ["*.promoter.argoproj.io"]
  waits:
    - *promoterReady
    # Pending checks are normal operation.
    - status.environments.filter(e, e.?phase.orValue('') == 'failure').map(e, 'the check has failed for ' + e.branch)
    - "size(status.applicationsSelected) == 0 ? 'the selector matches no application' : ''"

# https://github.com/grafana/grafana-operator/blob/master/api/v1beta1/grafana_types.go
- operator: Grafana Operator
  kinds: [Grafana.grafana.integreatly.org]
  waits:
    - "status.stage != 'complete' || status.stageStatus != 'success' ? 'the stage ' + status.stage + ' has the status ' + status.stageStatus : ''"

# https://github.com/grafana/grafana-operator/blob/master/api/v1beta1/grafanafolder_types.go
- operator: Grafana Operator
  kinds: [GrafanaDashboard.grafana.integreatly.org, GrafanaDatasource.grafana.integreatly.org, GrafanaFolder.grafana.integreatly.org]
  waits:
    - "status.NoMatchingInstances ? 'no Grafana matches the instanceSelector' : ''"
    - "status.conditions.exists(c, c.type == 'NoMatchingInstance' && c.status == 'True') ? 'no ready Grafana matches the instanceSelector' : ''"
    - >-
      status.conditions.filter(c, c.type in ['DashboardSynchronized', 'DatasourceSynchronized', 'FolderSynchronized'] && c.status == 'False')
      .map(c, c.type + ' is False: ' + c.?message.orValue(''))
    # If the content or the folder is missing, the operator may not try to synchronise. It can leave these conditions behind.
    - >-
      status.conditions.filter(c, c.type in ['InvalidSpec', 'NoMatchingFolder'] && c.status == 'True')
      .filter(c, !has(c.observedGeneration) || c.observedGeneration >= metadata.?generation.orValue(0))
      .map(c, c.type + ' is True: ' + c.?message.orValue(''))
    # In early versions, a folder only reports a hash.
    - "!has(status.hash) && !has(status.lastResync) && !has(status.conditions) ? 'it has not been synchronised yet' : ''"

# The condition Ready of a Stage, in https://github.com/akuity/kargo
- operator: Kargo
  kinds: [Stage.kargo.akuity.io]
  ready:
    - status.conditions.filter(c, c.type == 'Ready' && c.?reason.orValue('') == 'NoFreight').map(c, 'it waits for its first promotion')

# https://github.com/kubernetes-sigs/karpenter/blob/v1.15.2/pkg/apis/v1/nodeclaim_status.go
- operator: Karpenter
  kinds: [NodeClaim.karpenter.sh]
  needs: [Ready]

# https://github.com/kedacore/keda/blob/v2.21.1/apis/keda/v1alpha1/condition_types.go
- operator: KEDA
  kinds: [ScaledJob.keda.sh, ScaledObject.keda.sh]
  expects: [*anyStatus]
  needs: [Ready]
  waits:
    - "status.conditions.filter(c, c.type == 'Fallback' && c.status == 'True').map(c, 'Fallback is True: ' + c.?message.orValue(''))"

# VirtualMachineRunStrategy, in https://github.com/kubevirt/kubevirt
- operator: KubeVirt
  kinds: [VirtualMachine.kubevirt.io]
  ready:
    - "spec.?runStrategy.orValue('') in ['Halted', 'Manual'] || !spec.?running.orValue(true) ? 'its manifest does not start it' : ''"

# https://github.com/operator-framework/api/blob/v0.47.1/pkg/operators/v1alpha1/subscription_types.go
- operator: Operator Lifecycle Manager
  kinds: [Subscription.operators.coreos.com]
  alone: true
  waits:
    # ResolutionFailed is about the whole namespace, so it says little about an operator that is installed.
    - >-
      status.conditions.filter(c, c.status == 'True' && (c.type in ['InstallPlanFailed', 'BundleUnpacking', 'BundleUnpackFailed']
      || c.type == 'ResolutionFailed' && !has(status.installedCSV)
      || c.type == 'InstallPlanPending' && c.?reason.orValue('') != 'RequiresApproval')).map(c, c.type + ' is True: ' + c.?message.orValue(''))
    # An unhealthy catalog only matters until a version is chosen.
    - "!has(status.currentCSV) ? 'no version of the operator is chosen yet' : ''"

# The condition Available, in https://github.com/prometheus-operator/prometheus-operator
- operator: Prometheus Operator
  kinds: [Alertmanager.monitoring.coreos.com, Prometheus.monitoring.coreos.com, PrometheusAgent.monitoring.coreos.com,
    ThanosRuler.monitoring.coreos.com]
  # Before the rollout begins, the operator reports the old pods as available for the new generation.
  expects: [*anyStatus]

# The conditions of a cluster, in https://github.com/rabbitmq/cluster-operator
- operator: RabbitMQ
  kinds: [RabbitmqCluster.rabbitmq.com]
  waits:
    - >-
      spec.?replicas.orValue(1) == 0 ? [] :
      status.conditions.filter(c, c.type in ['AllReplicasReady', 'ClusterAvailable', 'ReconcileSuccess'] && c.status != 'True')
      .map(c, c.type + ' is ' + c.status + ': ' + c.?message.orValue(''))

# https://pkg.go.dev/github.com/kubernetes-csi/external-snapshotter/client/v8@v8.7.0/apis/volumesnapshot/v1#VolumeSnapshotStatus
- operator: Volume snapshots
  kinds: [VolumeSnapshot.snapshot.storage.k8s.io, VolumeSnapshotContent.snapshot.storage.k8s.io]
  waits:
    - "status.?readyToUse.orValue(false) ? '' : 'status.readyToUse is not true: ' + status.?error.?message.orValue('')"
