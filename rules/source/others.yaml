# What the router knows about the alerts of other projects, mostly those of kube-prometheus-stack. `router` is the same as for our alerts
# (README.md). Several entries may name an alert, but only one of them may have more than `explained_by`.
- alerts: [AlertmanagerClusterFailedToSendAlerts]
  router:
    kinds: [about_delivery]
- alerts: [AlertmanagerFailedToSendAlerts]
  router:
    kinds: [about_delivery]
- alerts: [InfoInhibitor]
  router:
    kinds: [for_nobody]
- alerts: [KubeAggregatedAPIDown]
  router:
    kinds: [about_pods]
    waits_for_cause: [{for: 9m}]
- alerts: [KubeDaemonSetMisScheduled]
  router:
    kinds: [about_pods]
- alerts: [KubeDaemonSetNotScheduled]
  router:
    kinds: [about_pods]
    waits_for_cause: [{for: 5m}]
- alerts: [KubeDaemonSetRolloutStuck]
  router:
    kinds: [about_pods]
# This and the others about pods wait as long as the alerts that say more about their app, and may be a scrape and an evaluation ahead.
- alerts: [KubeDeploymentReplicasMismatch]
  router:
    kinds: [about_pods]
    waits_for_cause: [{for: 3m}]
- alerts: [KubeNodeNotReady]
  router:
    kinds: [about_node]
- alerts: [KubeNodeUnreachable]
  router:
    kinds: [about_node]
- alerts: [KubePodCrashLooping]
  router:
    kinds: [about_any_program]
    waits_for_cause: [{for: 2m}]
- alerts: [KubePodNotReady]
  router:
    kinds: [about_any_program, about_pods]
    waits_for_cause: [{for: 2m}]
- alerts: [KubeStatefulSetReplicasMismatch]
  router:
    kinds: [about_any_program, about_pods]
    waits_for_cause: [{for: 3m}]
- alerts: [NodeSystemdServiceFailed]
  router:
    kinds: [about_any_program]
- alerts: [TargetDown]
  router:
    kinds: [about_any_program, about_pods]
    waits_for_cause: [{for: 5m}]

# Those that Grafana makes by itself.
- {alerts: [TestAlert], router: {kinds: [test_of_grafana]}}
- {alerts: [DatasourceError], router: {kinds: [query_fails]}}
- {alerts: [DatasourceNoData], router: {kinds: [query_finds_nothing]}}

# This one is the router's own.
- alerts: [SenderSilent]
  router:
    explained_by:
      - {alerts: [ExporterDown, QuorumNoTolerance], cause_is_a_node: true, same_start: true}
- alerts: [KubeNodeNotReady, KubeNodeUnreachable]
  router:
    explained_by:
      # One sick node is one message, whoever reports it.
      - {alerts: [QuorumNoTolerance, VoterDown, GhostMember, ExporterDown], same_node: true}
      - {alerts: [ApiServerDown, NodeNotReady, KubeNodeDown], same_node: true}
- alerts: [KubeNodeReadinessFlapping, KubeletPlegDurationHigh, KubeletPodStartUpLatencyHigh]
  router:
    explained_by:
      - alerts: &sick_node [QuorumNoTolerance, VoterDown, GhostMember, ApiServerDown, NodeNotReady, KubeNodeDown, KubeNodeNotReady,
          KubeNodeUnreachable]
        same_node: true
- alerts: [KubeNodeUnreachable]
  router:
    explained_by:
      - {alerts: [KubeNodeNotReady], same_node: true}
- alerts: [KubeDaemonSetRolloutStuck, KubeDaemonSetMisScheduled, KubeDaemonSetNotScheduled, KubeAPIInstanceUnreachable,
    KubeletInstanceUnreachable]
  router:
    explained_by:
      # These name no node, and fire for as long as any is down.
      - alerts: *sick_node
        cause_is_a_node: true
- alerts: [TargetDown]
  router:
    explained_by:
      - alerts: *sick_node
        if: ['job=~"apiserver|kubelet|kube-(proxy|scheduler|controller-manager)|.*node-exporter|.*gjallarhorn-exporter(-quorum)?"']
        cause_is_a_node: true
      - {alerts: [ExporterDown], same: [job]}
      - {alerts: [ExporterDown], if: [job=~".*gjallarhorn-exporter(|-quorum)"], cause_is_a_node: true}
- alerts: [KubePodNotReady, KubeDeploymentReplicasMismatch, KubeStatefulSetReplicasMismatch, KubeDeploymentRolloutStuck,
    KubeDaemonSetRolloutStuck, KubePdbNotEnoughHealthyPods, KubeAggregatedAPI*, KubeClientErrors, KubeCPUOvercommit, KubeMemoryOvercommit]
  router:
    explained_by:
      # These may be about its pods. One that begins much later has another cause.
      - alerts: &node_without_pods [QuorumNoTolerance, VoterDown, GhostMember, ApiServerDown, NodeNotReady, KubeNodeDown, KubeNodeNotReady,
          KubeNodeUnreachable, KubeNodeDrained, KubeNodeEvicting, HostDiskFull]
        cause_is_a_node: true
        same_start: true
- alerts: [TargetDown]
  router:
    explained_by:
      - alerts: *node_without_pods
        if: [namespace!=""]
        cause_is_a_node: true
        same_start: true
      # The chart's pod for backups is named by its cluster.
      - alerts: *sick_node
        if: [job="gjallarhorn-exporter-backup"]
        cause_is_a_node: true
        same_start: true
- alerts: [KubeAPI*, KubeAggregatedAPI*, KubeClientErrors, KubeletDown, KubeletInstanceUnreachable, KubeSchedulerDown,
    KubeControllerManagerDown, KubeStateMetricsListErrors, KubeStateMetricsWatchErrors, PrometheusOperator*Errors,
    PrometheusKubernetesListWatchFailures]
  router:
    explained_by:
      # What needs the API of Kubernetes.
      - {alerts: [KubernetesDown, QuorumLost, StoreFrozen], same_start: true}
- alerts: [TargetDown]
  router:
    explained_by:
      - alerts: [KubernetesDown, QuorumLost, StoreFrozen]
        if: [job=~"apiserver|kube.*|.*node-exporter|.*gjallarhorn-exporter.*"]
        same_start: true
- alerts: [KubePodCrashLooping, KubePodNotReady]
  router:
    explained_by:
      # One app that does not run is one message. These alerts have different labels for its name, so its namespace must do.
      - {alerts: [AppDown], same: [namespace], same_start: true}
- alerts: [KubePodNotReady]
  router:
    explained_by:
      - {alerts: [KubePodCrashLooping], same: [namespace, pod]}
- alerts: [KubeDeploymentReplicasMismatch, KubeStatefulSetReplicasMismatch, KubeDeploymentRolloutStuck]
  router:
    explained_by:
      - {alerts: [AppDown, AppUpdateFailed, KubePodCrashLooping, KubePodNotReady], same: [namespace], same_start: true}

# Our entries name these too.
- alerts: [KubePersistentVolumeFillingUp, NodeClockNotSynchronising, NodeFilesystemAlmostOutOfFiles, NodeFilesystemAlmostOutOfSpace,
    NodeFilesystemFilesFillingUp, NodeFilesystemSpaceFillingUp]
